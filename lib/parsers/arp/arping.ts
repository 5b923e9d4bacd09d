import { parseMac } from './mac.ts'
import { type Answer, makeRound, type Round } from './round.ts'

/** Three programs are called arping. They do the same, but their options differ. */
export type ArpingKind = 'iputils' | 'habets' | 'busybox'

/** Recognizes an arping by what `arping -h` prints, on stdout or stderr; undefined for any other program. */
export function identifyArping(help: string): ArpingKind | undefined {
  if (/Thomas Habets/i.test(help)) return 'habets'
  if (/^BusyBox v/m.test(help)) return 'busybox'
  return /^[ \t]+-D\s.*duplicate address detection/im.test(help) ? 'iputils' : undefined
}

export interface ArpingRequest {
  readonly address: string
  readonly interface: string
  readonly count: number
  /**
   * Sends from 0.0.0.0, like a host without an address. A host that holds the address itself must do so: a request from
   * its own address would announce that address to the whole network.
   */
  readonly quiet: boolean
}

/** The arguments of arping. Each request is a broadcast, so that a second host with the address answers too. */
export function arpingArguments(kind: ArpingKind, request: ArpingRequest): string[] {
  const { address, quiet } = request
  const count = ['-c', String(request.count)]
  if (kind === 'habets') return [...count, ...(quiet ? ['-0'] : []), '-i', request.interface, address]
  // BusyBox sends from 0.0.0.0 only with -D, which ends at the first answer.
  const sender = quiet ? (kind === 'busybox' ? ['-D'] : ['-s', '0.0.0.0']) : []
  return ['-b', ...count, ...sender, '-I', request.interface, address]
}

/**
 * Reads the output of any of the three; undefined if it does not show that requests were sent. iputils also prints
 * requests that it receives from the address. They count as answers: their sender claims the address.
 */
export function parseArping(stdout: string): Round | undefined {
  const [, probes, packets] = /^(?:Sent (\d{1,9}) probe|(\d{1,9}) packets transmitted)/m.exec(stdout) ?? []
  const number = probes ?? packets
  if (number === undefined && !/^ARPING /m.test(stdout)) return undefined
  return makeRound(readAnswers(stdout), number === undefined ? undefined : Number(number))
}

/** `Unicast reply from 192.0.2.10 [00:00:5E:00:53:01]  0.553ms`, `42 bytes from 00:00:5e:00:53:01 (192.0.2.10): index=0 time=8.650 usec`. */
function readAnswers(stdout: string): Answer[] {
  return stdout.split('\n').flatMap(line => {
    const [, iputils, habets] =
      /^(?:(?:Uni|Broad)cast re(?:ply|quest) from \S{1,50} \[([0-9a-f:]{17})\]|\d{1,9} bytes from ([0-9a-f:]{17}) \()/i.exec(
        line,
      ) ?? []
    const mac = parseMac(iputils ?? habets ?? '')
    return mac === undefined ? [] : [{ mac, time: readTime(line) }]
  })
}

const milliseconds: Readonly<Record<string, number>> = { usec: 0.001, msec: 1, ms: 1, sec: 1000 }

function readTime(line: string): number | undefined {
  const [, number = '', unit = ''] = /[ =](\d{1,9}\.\d{1,6}) ?(usec|msec|ms|sec)\b/.exec(line) ?? []
  const factor = milliseconds[unit]
  return factor === undefined ? undefined : Math.round(Number(number) * factor * 1e6) / 1e6
}
