import { describe, expect, test } from '@jest/globals'
import { FlagsInvalid } from '../../docker-flags.ts'
import type { Order } from '../programs/running.ts'
import { parsePublish } from './publish.ts'
import { runRequest } from './run-request.ts'

const ORDER: Order = { argv: [], environment: {}, unit: 'a.service', isDaemon: true }
const read = (line: string) => runRequest(line.split(' '), ORDER)

describe('what `docker run` is asked for', () => {
  test.each<readonly [line: string, image: string, argv: string]>([
    ['--rm --name web nginx', 'nginx', ''],
    ['-d -p 80:80 -v /a:/b --cap-add=NET_ADMIN --memory 1g nginx:1 serve --port 80', 'nginx:1', 'serve --port 80'],
    ['-dp 80:80 -eA=b --log-opt a=b nginx --name x -p 90:90', 'nginx', '--name x -p 90:90'],
    ['--entrypoint /bin/sh nginx -c true', 'nginx', '/bin/sh -c true'],
    ['--rm -- nginx', 'nginx', ''],
  ])('%s', (line, image, argv) => {
    const { container } = read(line)
    expect([container.image, container.argv.join(' ')]).toEqual([image, argv])
  })

  test.each<readonly [line: string, says: string]>([
    ['--rm', 'requires at least 1 argument'],
    ['--no-such nginx', 'unknown flag: --no-such'],
    ['-x nginx', "unknown shorthand flag: 'x' in -x"],
    ['--name', 'flag needs an argument: --name'],
    ['--restart sometimes nginx', "invalid restart policy: unknown policy 'sometimes'"],
    ['--rm --restart always nginx', 'conflicting options: cannot specify both --restart and --rm'],
    ['Shop/Front', 'invalid reference format: repository name (Shop/Front) must be lowercase'],
    ['-p 80:http nginx', 'invalid containerPort: http'],
  ])('%s is refused', (line, says) => {
    expect(() => read(line)).toThrow(new FlagsInvalid(says))
  })

  test('a container has the restart policy, the health check and the others that it was given', () => {
    const { container } = read(
      '--restart=on-failure:3 --health-cmd true --health-interval 1m30s --link db:sql --volumes-from data nginx',
    )
    expect(container).toMatchObject({
      restart: { kind: 'on-failure', times: 3 },
      healthMs: 90_000,
      needs: ['data', 'db'],
    })
  })
})

describe('published ports', () => {
  const ANY = '0.0.0.0'

  test.each<
    readonly [
      string,
      readonly (readonly [address: string, port: number | undefined, inside: number, protocol: string])[],
    ]
  >([
    ['80', [[ANY, undefined, 80, 'tcp']]],
    ['80:8080', [[ANY, 80, 8080, 'tcp']]],
    ['53:53/udp', [[ANY, 53, 53, 'udp']]],
    ['127.0.0.1:80:8080', [['127.0.0.1', 80, 8080, 'tcp']]],
    ['127.0.0.1::8080', [['127.0.0.1', undefined, 8080, 'tcp']]],
    [':80:8080', [[ANY, 80, 8080, 'tcp']]],
    ['[::1]:80:8080', [['[::1]', 80, 8080, 'tcp']]],
    [
      '80-81:90-91',
      [
        [ANY, 80, 90, 'tcp'],
        [ANY, 81, 91, 'tcp'],
      ],
    ],
    ['published=80,target=8080', [[ANY, 80, 8080, 'tcp']]],
  ])('%s', (text, expected) => {
    expect(parsePublish(text).map(({ address, inside, port, protocol }) => [address, port, inside, protocol])).toEqual(
      expected,
    )
  })

  test.each(['', 'a', '80:', '80:80:80:80', '80-82:90-91', '99999:80'])('%j is refused', (text) => {
    expect(() => parsePublish(text)).toThrow(FlagsInvalid)
  })
})
