// What an engine keeps when the power goes, and what it does when it is back.

import { type CommandBench, promise } from './bench.ts'

export function powerPromises(bench: () => CommandBench): void {
  promise('a container that ran when the power went has its name still, and does not run', bench, async (on) => {
    await on.all('0 run -d --name web -p 8081:80 IMAGE sleep 100')
    await on.machine.powerCut()
    await on.all('1 exec web true', '125 run --name web IMAGE true', '0 run --rm -p 8081:80 IMAGE true', '0 start web')
  })

  promise('it goes with containers that are pruned, and not with images', bench, async (on) => {
    await on.all('0 run -d --name web IMAGE sleep 100')
    await on.machine.powerCut()
    await on.all('0 image prune -f', '125 run --name web IMAGE true')
    await on.all('0 container prune -f', '0 run --rm --name web IMAGE true')
  })

  promise('one that was to be removed is gone', bench, async (on) => {
    await on.all('0 run -d --rm --name web IMAGE sleep 100')
    await on.machine.powerCut()
    await on.all('1 inspect web', '0 run --rm --name web IMAGE true')
  })

  promise('one that is always to run does again, unless it is one that was stopped', bench, async (on) => {
    await on.all('0 run -d --restart=always --name web IMAGE sleep 100')
    await on.all('0 run -d --restart unless-stopped --name other IMAGE sleep 100', '0 stop -t 0 other')
    await on.machine.powerCut()
    await on.runs('web')
    await on.all('1 exec other true', '125 run --name web IMAGE true')
  })

  promise('images and networks stay', bench, async (on) => {
    await on.all('0 pull IMAGE', '0 network create shop')
    await on.machine.powerCut()
    await on.all('0 run --rm --pull never --net shop IMAGE true', '1 network create shop')
  })
}
