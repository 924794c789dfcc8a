// What is promised of `docker` as a process: it is not the container.

import { expect } from '@jest/globals'
import { type CommandBench, promise } from './bench.ts'

const WRONG_VALUES = [
  ...['--stop-timeout 5s', '--health-interval 5', '-m 1x', '--cpus two', '--pids-limit many', '--add-host db'],
  ...['-w here', '-v /srv:srv', '-v /srv:/srv:rx', '-v /srv:', '-p 80:80/http'],
  ...['-m 512', '--memory-reservation 2048', '-v srv/www:/srv'],
  ...[
    '-v ~/srv:/srv',
    '-p localhost:8081:80',
    '--env=',
    '-e =a',
    '--dns=',
    '--ulimit nofile',
    '--mount type=bind,src=/srv',
  ],
]

const WRONG_WORDS = [
  ...['--pid yes', '--ipc yes', '--expose 80:80', '--tmpfs tmp', '--sysctl somaxconn=1', '--label='],
  ...['--security-opt unconfined', '--cap-add NETADMIN', '--cap-drop NET_ADMIN,SYS_TIME', '--stop-signal TERMINATE'],
  ...['-v a1:/', '--mount dst=srv', '--mount src=/srv,dst=/srv', '--mount type=bind,dst=/srv'],
]

const AT_ODDS = [
  ...['-v /srv:/a -v /opt:/a', '-v /srv:/a/ --tmpfs /a', '-v /srv:/a --mount type=tmpfs,dst=/a'],
  ...['--pid container:nobody', '--ipc container:nobody', '--net bridge --net host'],
  ...['--memory-swap 1g', '-m 1g --memory-swap 512m', '-m 64m --memory-reservation 1g'],
  ...['--no-healthcheck --health-cmd true', '--log-driver journald --log-opt max-size=1m'],
]

export function clientPromises(bench: () => CommandBench): void {
  promise('a client hands SIGTERM on to its container', bench, async (on) => {
    const client = await on.docker('run --rm --init --name web IMAGE sleep 100')
    await on.runs('web')
    await client.signal('TERM')
    expect(await client.exit).toMatchObject({ kind: 'exited', code: 143 })
    await on.all('1 inspect web')
  })

  promise('a client that is killed leaves its container running, which has the name still', bench, async (on) => {
    const client = await on.docker('run --rm --name web IMAGE sleep 100')
    await on.runs('web')
    await client.signal('KILL')
    expect(await client.exit).toMatchObject({ kind: 'killed', signal: 'KILL' })
    await on.all(
      '0 exec web true',
      '125 run --rm --name web IMAGE true',
      '0 rm -f web',
      '0 run --rm --name web IMAGE true',
    )
  })

  promise('`docker start -a` ends with its container, and `docker start` at once', bench, async (on) => {
    await on.all('0 create --name web IMAGE sleep 100', '0 start web', '0 kill web')
    await on.all('125 create -d IMAGE true', '0 create --name job IMAGE false', '1 start -i job')
    const client = await on.docker('start -a web')
    await on.runs('web')
    await on.all('0 kill --signal=KILL web')
    expect(await client.exit).toMatchObject({ kind: 'exited', code: 137 })
  })

  promise('`docker wait` ends well, however the container does', bench, async (on) => {
    await on.all('0 run -d --name web IMAGE sleep 100')
    const client = await on.docker('wait web')
    await on.all('0 kill web')
    expect(await client.exit).toMatchObject({ kind: 'exited', code: 0 })
  })

  promise('a word that the engine does not know is refused, and so are flags that are at odds', bench, async (on) => {
    await on.all(
      '0 create --rm --pid host --ipc shareable --expose 80-82/udp --tmpfs /tmp:size=1m IMAGE true',
      '0 create --rm --cap-add net_admin --cap-add CAP_SYS_TIME --cap-drop all --stop-signal SIGRTMIN+3 IMAGE true',
      '0 create --rm --sysctl net.core.somaxconn=1024 --security-opt no-new-privileges --stop-signal 3 IMAGE true',
      '0 create --rm -v /srv:/a -v /srv:/a --mount type=bind,source=/tmp,target=/b,readonly IMAGE true',
      '0 create --rm -m 1g --memory-swap 1024m --memory-reservation 0.5g --log-opt max-size=1m IMAGE true',
      '0 create --rm --memory-swap -1 --memory-reservation 1g IMAGE true',
      '0 --debug --log-level=error ps',
    )
    for (const wrong of [...WRONG_WORDS, ...AT_ODDS]) await on.all(`125 run --rm ${wrong} IMAGE true`)
    for (const policy of ['unless_stopped', 'Always', 'always:3', 'on-failure:often']) {
      await on.all(`125 run --restart ${policy} IMAGE true`)
    }
    await on.all('125 --rm run IMAGE true')
  })

  promise('flags are read as they are meant, and others refused', bench, async (on) => {
    await on.all('0 run --rm -eA=b -e C --label=x -l y --dns 192.0.2.1 --net=host -v /srv:/srv:ro IMAGE true')
    await on.all('0 run --rm=true --no-healthcheck --log-driver none -w / -u 0 --read-only IMAGE true')
    await on.all(
      '125 run --no-such-flag IMAGE true',
      '125 run -p 80:x IMAGE true',
      '125 run --rm --restart=always IMAGE true',
    )
    await on.all('0 run --rm --stop-timeout 5 --health-cmd true --health-interval 1m30s -v a1:/a:ro,nocopy IMAGE true')
    await on.all('0 create --rm -m 0.5GB --shm-size 1024 --cpus .5 --add-host db:192.0.2.1 IMAGE true')
    await on.all('0 run --rm --name= -v :/srv --ulimit nofile=1024:2048 --mount type=tmpfs,dst=/a --dns ::1 IMAGE true')
    for (const wrong of WRONG_VALUES) await on.all(`125 run --rm ${wrong} IMAGE true`)
    await on.all('125 stop -t 5s web', '125 rm --no-such-flag web')
    await on.all('125 run --rm nginx: true', '125 run --rm /nginx true', '125 run --rm Nginx true', '1 pull a:b:c')
    await on.all('0 create --name web IMAGE true', '1 logs web > /dev/null', '1 pull IMAGE && echo')
    await on.all('1 run -it IMAGE true', '0 run --rm -t IMAGE true')
    await on.all('0 container run --rm IMAGE true', '0 -l error run --rm IMAGE true')
  })
}
