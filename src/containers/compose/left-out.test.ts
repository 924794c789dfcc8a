import { expect, test } from '@jest/globals'
import { read } from './compose-fixture.ts'

const compose = `services:
  web: { image: i }
  db: { image: i, profiles: [db] }
  mail: { image: i, profiles: [dev, all] }`

test.each([
  ['db,all', []],
  ['*', []],
  ['dev', ['line 3: left out, since COMPOSE_PROFILES names no profile of theirs: db (db)']],
  [
    'DB',
    [
      'line 1: COMPOSE_PROFILES names DB, and no service has this profile, is it db?',
      'line 3: left out, since COMPOSE_PROFILES names no profile of theirs: db (db), mail (dev or all)',
    ],
  ],
])('services that do not run with the profiles %s are named', (COMPOSE_PROFILES, notes) => {
  expect(read({ '/shop/compose.yaml': compose }, { COMPOSE_PROFILES }).notes).toEqual(
    notes.map((note) => `/shop/compose.yaml, ${note}`),
  )
})

test('a file that docker compose would read by itself is named, unless several are given', () => {
  const any = 'services: { web: { image: i } }'
  const files = { '/shop/compose.yaml': any, '/shop/compose.override.yaml': any, '/shop/b.yaml': any }
  const leftOut = (file: string) => [expect.stringMatching(`^/shop/${file}, line 1: this file is left out`)]
  expect(read(files).notes).toEqual(leftOut('compose.override.yaml'))
  expect(read(files, {}, '/shop/b.yaml').notes).toEqual([])
  expect(read({ ...files, '/shop/.env': 'COMPOSE_FILE=compose.yaml:b.yaml' }).notes).toEqual(leftOut('b.yaml'))
  expect(read(files, { COMPOSE_FILE: 'b.yaml' }).notes).toEqual([])
})

test('a misspelt field is told however deep it stands', () => {
  const { notes } = read({
    '/shop/compose.yaml': `include: [{ path: b.yaml, envfile: a.env }]
services:
  web:
    extends: { service: db, fil: b.yaml }
    env_file: [{ path: a.env, requird: false }]
    networks: { n: { alias: [x] } }
    secrets: [{ source: s, taget: x }]
    ulimits: { nofile: { soft: 1, hrad: 2 } }
    volumes: [{ target: /e, volume: { nocpy: true } }]
networks: { n: { internl: true, ipam: { config: [{ subent: x }] } } }
volumes: { v: { externl: true } }
secrets: { s: { content: x, x-mine: 1, nme: s } }`,
    '/shop/b.yaml': 'services: { db: { image: i } }',
    '/shop/a.env': '',
  })
  expect(
    notes.map((note) => note.replace(/^.*?: (\S+) is left out: no field there is called so/, '$1')).toSorted(),
  ).toEqual([
    'include[0].envfile, is it env_file?',
    'networks.n.internl, is it internal?',
    'networks.n.ipam.config[0].subent, is it subnet?',
    'secrets.s.nme, is it name?',
    'services.web.env_file[0].requird, is it required?',
    'services.web.extends.fil, is it file?',
    'services.web.networks.n.alias, is it aliases?',
    'services.web.secrets[0].taget, is it target?',
    'services.web.ulimits.nofile.hrad, is it hard?',
    'services.web.volumes[0].volume.nocpy, is it nocopy?',
    'volumes.v.externl, is it external?',
  ])
})
