import { expect, test } from '@jest/globals'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import { doubtsOfUnit } from './doubts.ts'

const said = (command: string) => doubtsOfUnit('web@.service', parseTypedUnitFile(`[Service]\nExecStart=${command}\n`))

test.each([
  ['/usr/bin/docker run --rm nginx -p 80:80', '-p 80:80'],
  ['/usr/bin/docker run nginx --name web --publish=127.0.0.1:80:80/tcp', '--publish=127.0.0.1:80:80/tcp'],
  ['/usr/bin/docker container run -p 80:80 nginx --rm', '--rm'],
  ['/usr/bin/docker create nginx -v www:/srv', '-v www:/srv'],
  ["/bin/sh -c 'docker rm web; exec docker run nginx -e MODE=live'", '-e MODE=live'],
  ['/usr/bin/docker run nginx --net host', '--net host'],
])('in %j a flag stands behind the image', (command, flag) =>
  expect(said(command)).toEqual([`${flag} goes to the program of nginx: for docker it is expected before the image`]),
)

test.each([
  '/usr/bin/docker run --rm -p 80:80 -v www:/srv nginx',
  '/usr/bin/docker run memcached -p 11211 -v',
  '/usr/bin/docker run etcd --name %H --rmdir',
  '/usr/bin/docker run docker run --rm nginx',
  '/usr/bin/docker run $OPTIONS -p 80:80 nginx',
  '/usr/bin/docker compose run web --rm',
  '/usr/bin/docker run --no-such-flag nginx --rm',
])('nothing is said of %j', (command) => expect(said(command)).toEqual([]))
