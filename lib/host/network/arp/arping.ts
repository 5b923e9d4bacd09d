import { parseMac } from './mac.ts'
import { type ArpAnswer, type ArpRound, makeRound } from './round.ts'

/** The implementations of arping. They do the same, but their options differ. `old-iputils` ignores `-s 0.0.0.0`. */
export type ArpingKind = 'iputils' | 'old-iputils' | 'habets' | 'busybox'

/** Recognizes an arping by what `arping -h` prints, on stdout or stderr; undefined for any other program. */
export function parseArpingHelp(help: string): Exclude<ArpingKind, 'old-iputils'> | undefined {
  if (/Thomas Habets/i.test(help)) return 'habets'
  if (/^BusyBox v/m.test(help)) return 'busybox'
  return /^[ \t]+-D\s.*duplicate address detection/im.test(help) ? 'iputils' : undefined
}

/** The first release of iputils that obeys `-s 0.0.0.0`. */
const firstIputilsWithZeroSource = 20190324

/**
 * Parses `arping -V`: `arping utility, iputils-s20180629`, `arping from iputils 20240117`.
 * A build without a date counts as old, because the options of the old one are safe with each release.
 */
export function parseIputilsVersion(version: string): ArpingKind | undefined {
  const [line, date = '0'] = /\biputils\b(?:[- ]s{0,2}(\d{8})\b)?/.exec(version) ?? []
  if (line === undefined) return undefined
  return Number(date) >= firstIputilsWithZeroSource ? 'iputils' : 'old-iputils'
}

/** The address to ask for, the interface, and the number of ARP requests. */
export interface ArpingRequest {
  readonly address: string
  readonly interface: string
  readonly count: number
  /**
   * Sends from 0.0.0.0, like a host without an address. A host that holds the address itself must do so: a request from
   * its own address would announce that address to the whole network.
   */
  readonly quiet: boolean
  /** An address of this host to send from, unless `quiet`. By default, the kernel chooses it. */
  readonly sender?: string
}

/** True if arping ends at the first response. BusyBox and old iputils send from 0.0.0.0 only with -D, which has this effect. */
export function endsAtFirstAnswer(kind: ArpingKind, { quiet }: ArpingRequest): boolean {
  return quiet && (kind === 'busybox' || kind === 'old-iputils')
}

/** Returns the arguments of arping. Each request is a broadcast, so that a second host with the address responds too. */
export function arpingArguments(kind: ArpingKind, request: ArpingRequest): string[] {
  const { address, quiet } = request
  const count = ['-c', String(request.count)]
  if (kind === 'habets') return [...count, ...(quiet ? ['-0'] : []), '-i', request.interface, address]
  const sender = quiet ? '0.0.0.0' : request.sender
  const from = endsAtFirstAnswer(kind, request) ? ['-D'] : sender === undefined ? [] : ['-s', sender]
  return ['-b', ...count, ...from, '-I', request.interface, address]
}

/**
 * Parses the output of any of the three arping programs; undefined if it does not show that requests were sent. iputils also
 * prints requests that it receives from the address. They count as responses: their sender claims the address.
 */
export function parseArping(stdout: string): ArpRound | undefined {
  const [, probes, packets] = /^(?:Sent (\d{1,9}) probe|(\d{1,9}) packets transmitted)/m.exec(stdout) ?? []
  const number = probes ?? packets
  if (number === undefined && !/^ARPING /m.test(stdout)) return undefined
  const round = makeRound(readAnswers(stdout), number === undefined ? undefined : Number(number))
  const [, responses, received] =
    /^(?:Received (\d{1,9}) response|\d{1,9} packets transmitted, (\d{1,9}) packets)/m.exec(stdout) ?? []
  // Without a total, or with a higher one, the output is cut or has responses in an unknown form.
  return round.replies >= Number(responses ?? received) ? round : { ...round, gap: 'output' }
}

/**
 * True if the first line shows that the requests came from the very address that they query.
 * Other hosts with that address do not respond to those.
 */
export function hasAnnounced(stdout: string): boolean {
  return /^ARPING (\S{1,50}) from \1 /m.test(stdout)
}

/**
 * Parses lines such as `Unicast reply from 192.0.2.10 [00:00:5E:00:53:01]  0.553ms` and
 * `42 bytes from 00:00:5e:00:53:01 (192.0.2.10): index=0 time=8.650 usec`.
 */
function readAnswers(stdout: string): ArpAnswer[] {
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
