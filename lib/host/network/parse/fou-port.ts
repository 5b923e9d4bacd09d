import { addressIn, numberIn, readEach } from '#data/json.ts'

/** A UDP port on which the kernel decapsulates packets (FOU or GUE). */
export interface FouPort {
  readonly port: number
  readonly family: 4 | 6
  /** The port expects GUE. Otherwise it expects packets of one protocol, without the header of GUE. */
  readonly isGue: boolean
  /** If set, the port only receives packets for this address. */
  readonly local?: string
}

/** Parses the output of `ip -j fou show`; undefined for any other text. */
export function parseFouPorts(text: string): readonly FouPort[] | undefined {
  return readEach(text, (fields): FouPort | undefined => {
    const port = numberIn(fields.port)
    const isGue: boolean = 'gue' in fields
    if (port === undefined || !(isGue || 'ipproto' in fields)) return undefined
    const local = addressIn(fields.local)
    return { port, family: fields.family === 'inet6' ? 6 : 4, isGue, local }
  })
}
