// What is promised of the scripts that unit files have in them.

import { expect } from '@jest/globals'
import { type CommandBench, promise } from './bench.ts'

const SCRIPTS: readonly (readonly [script: string, code: number | string])[] = [
  ['true', 0],
  ['exit 7', 7],
  ['', 0],
  ['exit 7; while true; do sleep 1 done', 2],
  ['if [ -f /a ] then exit 3; fi', 2],
  ['for i in 1 2; do; exit 3; done', 2],
  ['sleep 1 &; exit 3', 2],
  ['true &&', 2],
  ['exit 3; echo "a', 2],
  ['for i in 1 2; exit 3; done', 2],
  ['[-d / ] || exit 3', 3],
  ['NAME = web', 127],
  ['[ a = a', 2],
  ['A=; [ $A = yes ]', 2],
  ['A=; [ yes != $A ]', 2],
  ['A=; [ "$A" -eq 0 ]', 2],
  ['A=; [ ! $A = yes ]', 1],
  ['A=; [ ! $A -gt 3 ]', 2],
  ['A=; [ -n $A ] && [ -z $A ] && [ "$A" != a ] && [[ $A -eq 0 ]] && [ " 3" -gt -1 ]', 0],
  ['set -u; : $NOBODY_SETS_THIS; exit 3', 127],
  ['set -o nounset; A=; : "$@" $A ${B:-} ${C+c} $IFS $PATH; exit 3', 3],
  ['set -u; printf -v A a; : $A; exit 3', 3],
  ['A=; : ${A?}; : ${A:?is needed}; exit 3', 127],
  ['A=3; exit ${A:?}', 3],
  ['true do; exit 3', 3],
  ['false || exit 3; exit 4', 3],
  ['true && false', 1],
  ['false; true', 0],
  ['! false', 0],
  ['false | true', 0],
  ['A=b; [ "$A" = b ] && exit 5', 5],
  ['if [ -z "$NOBODY_SETS_THIS" ]; then exit 6; else exit 8; fi', 6],
  ['for i in 1 2 3; do [ $i = 2 ] && exit $i; done', 2],
  ['for i in 1 2 3; do true && break; done; exit 9', 9],
  ['until true; do sleep 1; done; { false; }', 1],
  ['exec sleep 0.1; exit 5', 0],
  ["sh -c 'exit 11'", 11],
  ['/usr/bin/env A=b sh -c "exit 12" >/dev/null 2>&1', 12],
  ['docker inspect nobody >/dev/null 2>&1 || docker run --rm IMAGE false', 1],
  ['docker ps -a | grep -q nobody || exit 13', 13],
  ['docker create --name there IMAGE true; docker ps | grep -q there || docker ps -a | grep there && exit 14', 14],
  ['sleep 0.1 & wait; exit 16', 16],
  ['false; [ "$?" = 1 ] && exit 15', 15],
  ['docker run --name data IMAGE true; docker rm $(docker ps -aq --filter name=data) && docker inspect data', 1],
  ['(exit 3); exit 4', 4],
  ['! { exit 3; }; exit 4', 3],
  ['[ a = b -o a = a ] && test 1 -eq 1 -a 2 -eq 3', 1],
  ['A=`echo a b`; [ "$A" = "a b" ] && echo a | grep -q b', 1],
  ['n=0; until false; do n=$((n+1)); [ $n -ge 3 ] && exit $n; done', 3],
  ['n=0; until false; do n=$(expr $n + 1); [ $n -eq 3 ] && exit $n; done', 3],
  ['exit $(expr 2 = 1)$(expr 2 = 2)', 1],
  ['set -e; n=$(expr 1 - 1); exit 5', 1],
  ['n=1; A=$(echo $((n+=1))); exit $A$n', 21],
  ['for i in $(seq 5); do :; done; exit $i', 5],
  ['for i in $(seq 1 1000); do if [ a = b ] || [ a = a ]; then A=$i; fi; done; [ $A = 1000 ]', 0],
  ["timeout 0.2 sh -c 'until false; do sleep 0.1; done'", 124],
  ['timeout 60 false', 1],
  ["stdbuf -oL -e 0 taskset -c 0-999 chrt -b 0 sh -c 'exit 3'", 3],
  // who holds the lock on a file
  ["flock /run/a -c 'exit 3' || flock -n /run/a sh -c 'exit 4'", 4],
  ['flock /run/a flock -xn /run/a true', 1],
  ['flock /run/a flock --nonblock -E 5 /run/a true', 5],
  ['flock /run/a flock -w 0.2 --conflict-exit-code=6 /run/a true', 6],
  ['flock /run/a flock -n /run/b true', 0],
  ['flock -s /run/a flock -sn /run/a true', 0],
  ['flock --shared /run/a flock -n /run/a true', 1],
  ['flock /run/a timeout 0.2 flock /run/a true', 124],
  ["flock /run/a sleep 0.5 & sleep 0.1; flock /run/a -c 'exit 7'", 7],
  // with -e a failure ends it, unless the script looks at it
  ['set -e; false; exit 3', 1],
  ["sh -ec 'true && false; exit 3'", 1],
  ["bash -euo pipefail -c 'for i in 1 2; do false; done; exit 3'", 1],
  ['set -o errexit; false && true; ! true; if false; then :; fi; (false; true) || :; exit 6', 6],
  ['set -e; set +e; false; exit 6', 6],
  ['set -e; A=$(false); exit 6', 1],
  ["bash -o pipefail -c '(exit 3) | true'", 3],
  ["bash -o pipefail -c 'echo a | grep b | wc -l'", 1],
  // what it sets, and for how long
  ['A=1; (A=2); A=3 true; echo | A=4; exit $A', 1],
  ['A=1; unset A; B=; exit ${A:-2}${B:-3}', 23],
  [
    'A=web@1.x.service; B=${A%.service}; : ${C:=4}; [ $B = web@1.x -a ${A%%.*} = web@1 -a ${A##*.} = service ] && exit $C',
    4,
  ],
  ['A=1; exit ${B:-"2"}${A:+$A}${B:+9}', 21],
  ["bash -c 'i=0; while ((i < 3)); do ((i++)); done; let i+=2; A=1; A+=$i; exit $A'", 15],
  ["bash -c 'sleep 100 >/dev/null 2>&1 & A=$!; (sleep 0.5; exit 3) & wait -n; B=$?; kill $A; exit $B'", 3],
  ['kill $$; exit 3', 'TERM'],
  ['exit $((1 + 2 * 3 - 7 % 4 + 9 / 2))', 8],
  ["sh -c 'shift; exit $1$#' name 1 2 3", 22],
  ['set -- "a b" c; n=0; for each in "$@"; do n=$((n+1)); done; exit $n', 2],
  ['if (exit 5); then :; else exit; fi', 5],
  ['echo 3 4 5 | { read a b; [ "$b" = "4 5" ] && exit $a; }', 3],
  ['while read line; do :; done </etc/passwd; exit 4', 4],
  ["bash -c 'for i in {1..7}; do :; done; [[ -n $NOBODY || $i == 7 ]] && exit $i'", 7],
  ['case web-1 in db*|web) exit 1;; "web-?") exit 2;; web-[0-9]) exit 3;; *) exit 4;; esac', 3],
  ['case a in b) exit 1;; esac', 0],
  ['f() { for i in 1 2; do return $1; done; }; f 3 || f 4; exit $(($? + 1))', 5],
  ['set -e; f() { false; true; }; f && exit 3', 3],
  ['n=0; again() { n=$((n+1)); [ $n = 500 ] || again; }; again; [ $n = 500 ]', 0],
  // jobs and traps
  ['(sleep 0.1; exit 3) & wait $!', 3],
  ['sleep 100 & kill $!; wait $!', 143],
  ['(exec sleep 0.1); exit 4', 4],
  ["trap 'exit $(($? + 1))' EXIT; false", 2],
  ["trap 'true' EXIT; exit 3", 3],
  ["trap 'exit 9' EXIT; trap - EXIT; false", 1],
]

/** In this order, with `web` running and `old` ended. */
const QUESTIONS: readonly (readonly [script: string, code: number])[] = [
  ['docker ps -q -f name=web | grep -q .', 0],
  ['docker ps | grep web | grep -q 0.0.0.0:8081', 0],
  ['docker ps -q -f name=old | grep -q .', 1],
  ["docker ps -aq --filter 'name=^/we$' | grep -q .", 1],
  ['docker ps -q --filter label=role=app | grep -q .', 0],
  ['docker ps -q -f label=role=app -f label=other | grep -q .', 1],
  ["docker ps -a -f exited=1 --format '{{.Names}}' | grep -qx old", 0],
  ["docker ps -a -f before=old --format '{{.Names}}' | grep -qx web", 0],
  ['docker ps -aq -f since=old | grep -q . || docker ps -q -f health=unhealthy | grep -q .', 1],
  ['[ "$(docker ps -aq | head -1)" = "$(docker ps -lq)" ] && docker ps -l | grep -q old', 0],
  ['docker ps -q -f publish=8081 -f network=bridge | grep -q .', 0],
  ['docker ps --no-such-flag || docker images -z', 125],
  ['ID=$(docker run -d IMAGE sleep 100) && docker exec $ID true && docker rm -f $ID && docker inspect $ID', 1],
  ['docker start -a "$(docker create --rm IMAGE false)"', 1],
  ['docker run -d --name job IMAGE false; A=$(docker wait job); docker rm job; exit $((A + 1))', 2],
  ["docker ps -a | awk '{print $NF}' | grep -E '^(we|ol)$' || docker ps -a | grep 'Exited (2)'", 1],
  ["docker inspect $(docker ps -a | grep 'Exited (1)' | cut -d' ' -f1 | grep .)", 0],
  ['A=$(docker run --rm IMAGE false) || exit 7', 7],
  [
    'docker create --name=a1 IMAGE true; docker ps -aq -f name=a1 | while read id; do docker rm $id; done; docker rm a1',
    1,
  ],
  ["docker ps -a --format '{{.Names}}' | grep -qx old", 0],
  ["docker ps -a --format '{{.Names}}' | grep -qw we", 1],
  ['[ -z "$(docker ps -aq -f name=nobody)" ] && [ $(docker ps -aq | wc -l) -eq 2 ]', 0],
  ['[ "$(docker inspect -f "{{.State.Running}}" old)" = true ]', 1],
  ['S=$(docker inspect -f "{{.State.Status}}" nobody 2>/dev/null || echo none); [ $S = running ]', 1],
  ['docker container inspect IMAGE || docker image inspect web || docker inspect --type image web', 1],
  ['docker images -q IMAGE | grep -q . && [ -z "$(docker images -q nobody:1)" ]', 0],
  ['docker network ls | grep -q shop || docker network create --internal shop; docker network inspect shop', 0],
  ['docker volume inspect none || docker volume rm none', 1],
  ['docker create --name third -v data:/data IMAGE true; docker volume ls | grep -q data', 0],
  ['docker rename third fourth && docker inspect fourth && docker rename fourth web', 1],
  ['docker rm $(docker ps -aq -f status=exited) && docker inspect old', 1],
  ['docker ps -aq -f name=nobody | xargs -r docker rm', 0],
  ['docker ps -aq -f name=nobody | xargs docker rm', 123],
  ['docker ps -aq -f name=fourth | xargs -I {} docker rm {} && docker inspect fourth', 1],
  ["docker ps -a | grep web | awk '{print $1}' | xargs -n 1 docker rm -f && docker inspect web", 1],
]

export function shellPromises(bench: () => CommandBench): void {
  promise('a script ends as its last command, or as it says', bench, async (on) => {
    for (const [script, code] of SCRIPTS) expect([script, await on.script(script)]).toEqual([script, code])
  })

  promise('a script finds out what its engine has', bench, async (on) => {
    await on.all('0 run -d --name web -l role=app -p 8081:80 IMAGE sleep 100', '1 run --name old IMAGE false')
    for (const [script, code] of QUESTIONS) expect([script, await on.script(script)]).toEqual([script, code])
  })

  promise('a trap clears up behind a script that is stopped', bench, async (on) => {
    const lines = [
      ["trap 'docker rm -f web; exit 3' TERM", { kind: 'exited', code: 3 }],
      ["trap 'docker rm -f web' EXIT", { kind: 'killed', signal: 'TERM' }],
    ] as const
    for (const [trap, exit] of lines) {
      const script = `${trap}; docker run -d --name web ${on.machine.image} sleep 100; docker wait web & wait`
      const shell = await on.machine.start(['/bin/bash', '-c', script])
      await on.runs('web')
      await shell.signal('TERM')
      expect(await shell.exit).toMatchObject(exit)
      await on.all('1 inspect web')
    }
  })

  promise('a script that goes on for ever ends on SIGTERM', bench, async (on) => {
    for (const script of ['while true; do sleep 1; done', 'while true; do docker inspect web; sleep 1; done']) {
      const shell = await on.machine.start(['/bin/sh', '-c', script])
      await shell.signal('TERM')
      expect(await shell.exit).toMatchObject({ kind: 'killed', signal: 'TERM' })
    }
  })
}
