// What an engine promises of its networks, volumes and images, and of the commands that prune them.

import { expect } from '@jest/globals'
import { type CommandBench, promise } from './bench.ts'

export function objectPromises(bench: () => CommandBench): void {
  promise(
    'a container that runs is connected to a network once, and keeps it from being removed',
    bench,
    async (on) => {
      await on.all('0 run -d --name web IMAGE sleep 100', '1 network connect shop web', '0 network create shop')
      await on.all(
        '1 network connect shop nobody',
        '0 network connect --alias a shop web',
        '1 network connect shop web',
      )
      await on.all('1 network rm shop', '0 network disconnect -f shop web', '1 network disconnect shop web')
      await on.all('0 run -d --name other --net host IMAGE sleep 100', '1 network connect shop other')
      await on.all('0 create --name third IMAGE true', '0 network connect none-such third', '1 start third')
    },
  )

  promise('networks, volumes and images are removed by each name that is given', bench, async (on) => {
    await on.all('0 network create --ipam-opt a=b shop', '0 network create two', '1 network rm shop nothing two')
    await on.all('1 network inspect shop', '1 network inspect two', '1 network rm bridge')
    await on.all('0 inspect bridge', '1 inspect --type volume bridge', '0 run --rm --net name=bridge IMAGE true')
    await on.all(
      '0 run --mount src=v1,dst=/a --name old IMAGE true',
      '0 volume create v2',
      '1 volume rm -f v1',
      '0 rm old',
    )
    await on.all('0 volume rm v1 v2', '1 volume inspect v2', '0 volume rm -f v2')
    await on.all('0 tag IMAGE own', '0 tag IMAGE own2', '0 rmi own own2', '1 image inspect own2', '0 rmi -f own2')
  })

  promise('an image is made of a container, and files are copied, where there is one', bench, async (on) => {
    await on.all('1 commit web own', '1 cp web:/etc/passwd /tmp/passwd', '0 create --name web IMAGE true')
    await on.all('0 cp -L web:/etc/passwd /tmp/passwd', '0 cp /etc/passwd web:/tmp/a', '1 cp /etc/passwd /tmp/passwd')
    await on.all('0 commit -m first web own', '0 rmi own')
  })

  promise('a command with too few or too many arguments is refused, as is one that there is not', bench, async (on) => {
    await on.all('0 run -d --name web IMAGE sleep 100', '1 exec web', '1 ps web', '1 inspect', '1 cp web:/etc/passwd')
    await on.all('1 tag IMAGE', '1 tag IMAGE Own', '125 tag -f IMAGE own', '1 build -t own', '1 kill -s QUITT web')
    await on.all('1 network create', '1 network create a1 b1', '1 volume create /srv/a', '1 volume rm')
    await on.all('1 network craete a1', '1 volume craete a1', '1 system clean', '1 prune', '0 network')
  })

  promise('nothing is pruned without `-f`, unless the question is answered', bench, async (on) => {
    await on.all('0 run --name old IMAGE true', '0 container prune', '0 system prune', '0 inspect old')
    for (const answers of ['yes', 'echo y', "printf 'y\\n'"]) {
      expect([answers, await on.script(`${answers} | docker container prune`)]).toEqual([answers, 0])
      await on.all('0 run --name old IMAGE true')
    }
  })

  promise('filters say what is pruned', bench, async (on) => {
    await on.all('0 run --name old -l keep=yes IMAGE true', '0 network create shop')
    await on.all('0 system prune -f --filter until=24h', '0 network inspect shop')
    await on.all('0 container prune -f --filter label=other', '0 container prune -f --filter label!=keep')
    await on.all('1 container prune -f --filter until=7d', '1 container prune -f --filter status=exited')
    await on.all('125 container prune -af', '1 container prune -f old', '0 inspect old')
    await on.all('0 container prune -f --filter label=keep=yes', '0 run --name old IMAGE true')
    expect(await on.script('sleep 2; docker container prune -f --filter until=1s')).toBe(0)
    await on.all('1 inspect old')
  })

  promise('a network is pruned while no container runs in it', bench, async (on) => {
    await on.all('0 network create shop', '0 run -d --name web --net shop IMAGE sleep 100', '0 system prune -f')
    await on.all('0 network inspect shop', '0 kill web', '0 wait web', '0 network prune -f', '1 start web')
    await on.all('0 network create shop', '0 system prune -f', '125 run --rm --net shop IMAGE true')
  })

  promise('volumes and images are pruned when that is asked for, and no container has them', bench, async (on) => {
    await on.all('0 volume create v2', '0 run -d --name web -v v1:/a IMAGE sleep 100', '0 commit web own')
    await on.all('0 system prune -f', '0 volume inspect v2', '0 image inspect own')
    await on.all('0 volume prune -f', '0 image prune -af', '1 volume inspect v2', '1 image inspect own')
    await on.all('0 volume inspect v1', '0 image inspect IMAGE')
  })
}
