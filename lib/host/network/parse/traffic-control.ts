/** A queueing discipline, as `tc qdisc show` prints it. The JSON of tc is incomplete in many versions. */
export interface Qdisc {
  readonly kind: string
  readonly device: string
  /** `root`, or the class above it: `1:10`. */
  readonly parent: string
  /** `1:` */
  readonly handle: string
  readonly options: string
}

export function parseQdiscs(text: string): Qdisc[] {
  const lines = text.matchAll(/^qdisc (\S+) (\S+) dev (\S+) (?:root|parent (\S+))(.*)$/gm)
  return Array.from(lines, ([, kind = '', handle = '', device = '', parent = 'root', options = '']) => ({
    kind,
    handle,
    device,
    parent,
    options,
  }))
}

/** What a queue, a class or a filter does to packets on purpose. */
export interface Shaping {
  /** Seconds. */
  readonly delay?: number
  /** The share of packets that it drops or damages, from 0 to 1. */
  readonly loss?: number
  /** Bytes per second. */
  readonly rate?: number
}

const factors: Readonly<Record<string, number>> = { u: 1e-6, m: 1e-3, '': 1, K: 1e3, M: 1e6, G: 1e9 }

/** Parses options such as `limit 1000 delay 200ms loss 5% rate 10Kbit`. */
export function parseShaping(options: string): Shaping {
  const read = (pattern: RegExp, divisor = 1) => {
    const [, number, prefix = ''] = pattern.exec(options) ?? []
    return number === undefined ? undefined : (Number(number) * (factors[prefix] ?? 1)) / divisor
  }
  return {
    delay: read(/ delay ([\d.]+)([um]?)s/),
    loss: / limit 0p/.test(options) ? 1 : read(/ (?:loss|corrupt) ([\d.]+)%/, 100),
    rate: read(/ ceil ([\d.]+)([KMG]?)bit/, 8) ?? read(/ (?:rate|maxrate|bandwidth) ([\d.]+)([KMG]?)bit/, 8),
  }
}
