// What the network of one container goes through, as the words of nft and tc. Pure text.

/** Whom a cut is from: their addresses, both families; undefined: everybody. */
export type Addresses = readonly string[] | undefined

export type Direction = 'both' | 'to' | 'from'

export type Drop =
  | { readonly id: number; readonly kind: 'cut'; readonly peer: Addresses; readonly direction: Direction }
  | { readonly id: number; readonly kind: 'lose'; readonly share: number }

/** How packets leave: absent is as ever. */
export interface Leaving {
  readonly delayMs?: number | undefined
  readonly kbits?: number | undefined
}

/** Ours among others' in a network: a handle that nobody picks by chance. */
const OURS = '5ea0'
const MILLION = 1_000_000
/** A packet of Ethernet, and a bit. */
const LEAST_BURST = 2_000

/**
 * Takes packets at the devices, where the sender is not told: TCP waits as it does when a cable is cut. Before Linux 5.17 only the
 * protocol can take what leaves, and tells: who sends a datagram then gets an error.
 */
export type Hook = 'device' | 'protocol'

export const familyOf = (hook: Hook): string => (hook === 'device' ? 'netdev' : 'inet')

/** The commands of nft that put these rules in the place of all earlier ones. */
export function ruleset(table: string, hook: Hook, devices: readonly string[], drops: readonly Drop[]): string {
  const name = `${familyOf(hook)} ${table}`
  const chains =
    hook === 'device' ? [SINK, ...devices.flatMap((device, n) => atDevice(device, n, drops))] : atProtocol(drops)
  const counters = drops.map(({ id }) => `counter ${counterOf(id)} { }`)
  return [`table ${name}`, `delete table ${name}`, `table ${name} {`, ...counters, ...chains, '}'].join('\n')
}

export const counterOf = (id: number): string => `dropped${id}`

function atDevice(device: string, n: number, drops: readonly Drop[]): readonly string[] {
  const chain = (hook: string, rules: readonly string[]): readonly string[] => [
    `chain ${hook}${n} { type filter hook ${hook} device "${device}" priority 0;`,
    ...rules,
    '}',
  ]
  return [...chain('ingress', rulesOf(drops, 'from', 'drop')), ...chain('egress', rulesOf(drops, 'to', 'fwd to "lo"'))]
}

/**
 * Whose packet is dropped as it leaves learns of a full queue, and tries again at once. So it is led to the loopback device, and ends
 * there: what belongs there has no address of Ethernet.
 */
const SINK = 'chain sink { type filter hook ingress device "lo" priority 0; ether daddr != 00:00:00:00:00:00 drop; }'

const atProtocol = (drops: readonly Drop[]): readonly string[] => [
  ...[
    'chain arriving { type filter hook prerouting priority -300;',
    'iifname "lo" accept',
    ...rulesOf(drops, 'from', 'drop'),
    '}',
  ],
  ...[
    'chain leaving { type filter hook postrouting priority 300;',
    'oifname "lo" accept',
    ...rulesOf(drops, 'to', 'drop'),
    '}',
  ],
]

function rulesOf(drops: readonly Drop[], way: 'to' | 'from', verdict: string): readonly string[] {
  return drops.flatMap((drop) => {
    const end = `counter name "${counterOf(drop.id)}" ${verdict}`
    const any = 'meta protocol { ip, ip6 }' // the addresses of devices are still found, so that all is as before at the end
    if (drop.kind === 'lose') {
      const lost = Math.round(drop.share * MILLION) // nft compares with no number that cannot be drawn
      return [lost < MILLION ? `${any} numgen random mod ${MILLION} < ${lost} ${end}` : `${any} ${end}`]
    }
    if (drop.direction !== 'both' && drop.direction !== way) return []
    if (drop.peer === undefined) return [`${any} ${end}`]
    const side = way === 'to' ? 'daddr' : 'saddr'
    const v6 = drop.peer.filter((address) => address.includes(':'))
    const v4 = drop.peer.filter((address) => !address.includes(':'))
    return [
      ...(v4.length > 0 ? [`ip ${side} { ${v4.join(', ')} } ${end}`] : []),
      ...(v6.length > 0 ? [`ip6 ${side} { ${v6.join(', ')} } ${end}`] : []),
    ]
  })
}

/** How much may leave at once, in bytes: what the rate gives in 10 ms, which is how often an old kernel looks. */
export const burstOf = (kbits: number): number => Math.max(LEAST_BURST, Math.ceil((kbits * 10) / 8))

/** Takes our queue away from a device, and nobody else's. */
export const asEver = (device: string): string => `tc qdisc del dev ${device} root handle ${OURS}: 2>/dev/null`

/** The commands of tc for one device. They fail where somebody has a queue of his own there. */
export function leaving(device: string, { delayMs, kbits }: Leaving): readonly string[] {
  const add = `tc qdisc add dev ${device}`
  const rate = kbits === undefined ? [] : [`tbf rate ${kbits}kbit burst ${burstOf(kbits)} latency 1s`]
  const delay = delayMs === undefined ? [] : [`netem delay ${delayMs}ms limit 100000`]
  const [first, second] = [...rate, ...delay]
  return [
    ...(first === undefined ? [] : [`${add} root handle ${OURS}: ${first}`]),
    ...(second === undefined ? [] : [`${add} parent ${OURS}:1 ${second}`]),
  ]
}

/** Takes back all that is here, in whichever network this runs. */
export const undoAll = (table: string): string =>
  [
    ...['netdev', 'inet'].map((family) => `nft delete table ${family} ${table} 2>/dev/null`),
    `for it in /sys/class/net/*; do ${asEver('${it##*/}')}; done`,
  ].join('; ')
