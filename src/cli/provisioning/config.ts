// The fields of Butane, Ignition, cloud-config and Container Linux Configs that matter here.

import { z } from 'zod'

/** What is not as expected is the business of Butane, which refuses it. */
const TEXT = z.string().optional().catch(undefined)
/** Their YAML takes yes and on for true. */
const FLAG = z.boolean().or(z.stringbool()).optional().catch(undefined)
/** An entry that is none keeps its place, by which the lines of the others are found. */
const listOf = <T extends z.ZodType>(item: T) => z.array(item.catch(() => item.parse({}))).catch([])

const RESOURCE = z.object({
  inline: TEXT,
  source: TEXT,
  compression: TEXT,
  local: TEXT,
  remote: z.unknown().optional(),
})
const NUMBER = z.number().optional().catch(undefined)
const OWNER = z.object({ name: TEXT, id: NUMBER }).catch({})
const NODE = z.object({ path: TEXT, mode: NUMBER, user: OWNER, group: OWNER })
const DROP_IN = z.object({ name: TEXT, contents: TEXT, content: TEXT, contents_local: TEXT })
const WRITTEN = listOf(z.object({ path: TEXT, content: z.instanceof(Uint8Array).or(TEXT), encoding: TEXT }))
const UNITS = listOf(
  z.object({
    name: TEXT,
    mask: FLAG,
    enabled: FLAG,
    enable: FLAG,
    command: TEXT,
    contents: TEXT,
    content: TEXT,
    dropins: listOf(DROP_IN),
    'drop-ins': listOf(DROP_IN),
    drop_ins: listOf(DROP_IN),
  }),
)
const UPDATE = z.object({ group: TEXT, server: TEXT, 'reboot-strategy': TEXT, reboot_strategy: TEXT }).catch({})

export const CONFIG = z.object({
  variant: TEXT,
  storage: z
    .object({
      files: listOf(NODE.extend({ contents: RESOURCE.catch({}), append: listOf(RESOURCE) })),
      directories: listOf(NODE),
      trees: listOf(z.object({ path: TEXT, local: TEXT })),
      links: listOf(z.object({ path: TEXT, target: TEXT })),
    })
    .catch({ files: [], directories: [], trees: [], links: [] }),
  ignition: z.object({ version: TEXT, config: z.record(z.string(), z.unknown()).catch({}) }).catch({ config: {} }),
  systemd: z.object({ units: UNITS }).catch({ units: [] }),
  write_files: WRITTEN,
  'write-files': WRITTEN,
  coreos: z.object({ units: UNITS, update: UPDATE }).catch({ units: [], update: {} }),
})

export type Config = z.infer<typeof CONFIG>
export type Resource = z.infer<typeof RESOURCE>
