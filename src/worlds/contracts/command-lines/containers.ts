// What an engine promises of containers: their names, their ports, and how they end.

import { expect } from '@jest/globals'
import { type CommandBench, promise } from './bench.ts'

export function containerPromises(bench: () => CommandBench): void {
  promise('`docker run` ends as what runs in the container', bench, async (on) => {
    await on.all('0 run --rm IMAGE true', '1 run --rm IMAGE false')
    await on.all('0 run IMAGE sleep 0.1', '0 run --rm --entrypoint /bin/true IMAGE x')
    expect(await on.script('docker run --rm --entrypoint "sh -c" IMAGE true')).toBe(127)
  })

  promise('also where that ends as soon as it has begun', bench, async (on) => {
    const scripts = [
      [`docker run ${on.machine.image} sh -c 'exit 3'`, 3],
      [`docker run --rm ${on.machine.image} sh -c '[ a = b ] || exit 4'`, 4],
      [`docker create --name web ${on.machine.image} sh -c 'exit 5' && docker start -a web`, 5],
    ] as const
    for (const [script, code] of scripts) expect([script, await on.script(script)]).toEqual([script, code])
  })

  promise("a container has the variables that it is given, and none of its client's", bench, async (on) => {
    const { image } = on.machine
    const scripts = [
      [`export A=1 B=2; docker run --rm -e A=3 -e B ${image} sh -c 'exit $((A + B))'`, 5],
      [`export A=1; docker run --rm ${image} sh -c 'exit \${A:-6}'`, 6],
      [
        `docker run -d --name web -e A=3 ${image} sleep 100; export A=1; docker exec -e B=4 web sh -c 'exit $((A + B))'`,
        7,
      ],
    ] as const
    for (const [script, code] of scripts) expect([script, await on.script(script)]).toEqual([script, code])
  })

  promise('a name that is taken is refused, until its container is gone', bench, async (on) => {
    await on.all('0 run --name web IMAGE true', '125 run --name web IMAGE true', '125 run --rm --name web IMAGE true')
    await on.says('run --name web IMAGE true', /Conflict.*"\/web" is already in use/)
    await on.all('1 create --name web IMAGE true', '0 rm web', '0 run --name web IMAGE true')
  })

  promise('`--rm` takes a container away before its client ends', bench, async (on) => {
    await on.all('0 run --rm --name web IMAGE true', '1 inspect web', '0 run --rm --name web IMAGE true')
    await on.all('0 run -d --rm --name web IMAGE sleep 100', '0 rm -f web', '1 inspect web')
  })

  promise('a port that is published is taken, and who wants it too does not start', bench, async (on) => {
    await on.all('0 run -d --name web -p 8081:80 IMAGE sleep 100', '125 run --name other -p 8081:8080 IMAGE true')
    await on.says('run --rm -p 8081:80 IMAGE true', /port is already allocated/)
    await on.all('0 inspect other', '125 run --rm --name third --publish=8081:80/tcp IMAGE true', '1 inspect third')
    await on.all(
      '0 run --rm -p 8082:80 IMAGE true',
      '0 run --rm -p 8081:80/udp IMAGE true',
      '0 run --rm -p 80 IMAGE true',
    )
    await on.all('0 kill web', '0 start other', '0 wait other', '0 start web')
  })

  promise('a container that does not mind being asked to stop is killed when its time is over', bench, async (on) => {
    const client = await on.docker('run --name web IMAGE sleep 100')
    await on.runs('web')
    await on.all('0 stop -t 1 web', '0 stop web', '1 kill web', '1 exec web true', '0 inspect web')
    expect(await client.exit).toMatchObject({ kind: 'exited', code: 137 })
  })

  promise('one that does ends with a code of its own', bench, async (on) => {
    const client = await on.docker('run --init --name web IMAGE sleep 100')
    await on.runs('web')
    await on.all('0 stop --time=60 web')
    expect(await client.exit).toMatchObject({ kind: 'exited', code: 143 })
  })

  promise('one with `--rm` outlasts `docker restart`, and so does its client', bench, async (on) => {
    const client = await on.docker('run --rm --name web IMAGE sleep 100')
    await on.runs('web')
    await on.all('0 restart -t 0 web', '0 exec web true')
    await on.all('0 top web -ef', '0 kill web')
    expect(await client.exit).toMatchObject({ kind: 'exited', code: 137 })
    await on.all('1 inspect web')
  })

  promise('one that its policy is about to start again is neither removed nor pruned', bench, async (on) => {
    expect(await on.script('docker run -d --name web --restart always IMAGE false; sleep 1')).toBe(0)
    await on.all('1 rm web', '0 container prune -f', '0 stop web', '0 rm web')
  })

  promise('a shell stays while its input is open', bench, async (on) => {
    await on.all('0 run -di --name a1 IMAGE sh', '0 run -dt --name a2 IMAGE cat', '0 run -d --name a3 IMAGE sh')
    await on.all('0 run --rm -i IMAGE sh', '0 wait a3', '0 exec a1 true', '0 exec a2 true')
  })

  promise('what is not there can be neither started nor stopped', bench, async (on) => {
    await on.all('1 start web', '1 start -a web', '1 stop web', '1 kill web', '1 rm web', '1 wait web', '1 logs web')
    await on.all('1 exec web true', '1 inspect web', '1 rmi web')
    await on.says('stop web', /No such container: web/)
  })

  promise('one that runs is taken away by force only', bench, async (on) => {
    await on.all('0 run -d --name web IMAGE sleep 100', '1 rm web', '0 rm -f -v web', '1 rm web')
  })

  promise('what a container needs of others has to be there', bench, async (on) => {
    await on.all('125 run --rm --volumes-from data IMAGE true', '125 run --rm --link data:db IMAGE true')
    await on.all('0 run -v /data --name data IMAGE true', '0 run --rm --volumes-from data IMAGE true')
    await on.all('125 run --rm --net shop IMAGE true', '0 network create shop', '1 network create shop')
    await on.all('0 run --rm --net shop IMAGE true', '0 network rm shop')
  })

  promise('what it is linked to has to run, but in a network of their own', bench, async (on) => {
    await on.all('0 run -d --name db IMAGE sleep 100', '0 run --rm --link db:sql --pid container:db IMAGE true')
    await on.all('125 run --rm --net host --link db IMAGE true', '0 kill db', '0 wait db')
    await on.all('125 run --rm --link db:sql IMAGE true', '125 run --rm --pid container:db IMAGE true')
    await on.all('0 network create shop', '0 run --rm --net shop --link db --link nobody:sql IMAGE true')
  })

  promise('one in the network of another has no name, address or port of its own', bench, async (on) => {
    await on.all('0 run -d --name web IMAGE sleep 100', '0 run --rm --net container:web IMAGE true')
    for (const own of ['-p 80:80', '-P', '--expose 80', '-h me', '--dns 192.0.2.1', '--add-host a:192.0.2.1']) {
      await on.all(`125 run --rm --net container:web ${own} IMAGE true`)
    }
  })
}
