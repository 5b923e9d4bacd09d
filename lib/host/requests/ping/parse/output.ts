/**
 * Reads from the output of the system's ping what the npm package `ping` does not: the numbers of packets sent and
 * answered, duplicates, and the reports of routers. It understands iputils (ping/ping_common.c, ping/ping.c,
 * ping/ping6_common.c), busybox (networking/ping.c) and inetutils. Pure, in linear time for any text.
 */

/** An ICMP message that a router or this host reports about the packets. */
export interface PingNotice {
  /** The address of the reporter. */
  readonly from: string
  /** The words of ping: `Destination Host Unreachable`. */
  readonly text: string
  readonly count: number
}

export interface PingOutput {
  /** The address that ping chose for the name; undefined if ping ended before that. */
  readonly address: string | undefined
  /** The number of packets that ping sent, at most `packets`; undefined if ping ended before its summary. */
  readonly sent: number | undefined
  /** How many of them were answered; duplicates do not count. */
  readonly received: number
  /** More answers to packets that were already answered. */
  readonly duplicates: number
  /** Answers with a wrong checksum, a changed byte or a missing part. */
  readonly damaged: number
  /** Why packets did not arrive. */
  readonly notices: readonly PingNotice[]
  /** Advice of routers to use another route. This is not a fault. */
  readonly redirects: readonly PingNotice[]
  /** True if ping sent more packets than it should. Its own totals then include the extra packets. */
  readonly overrun: boolean
  /** The lines with a known format: the parser of the package throws on others. */
  readonly lines: readonly string[]
}

const lineLimit = 400
const lineCountLimit = 50_000
const noticeLimit = 20

const header = /^PING \S{0,255} ?\(([^\s()]{1,100})\)/
const reply =
  /^\d{1,6} bytes from \S{1,200}: (?:icmp_seq|icmp_req|seq)=(\d{1,6}) (?:ttl|hlim)=\d{1,3}(?: time=\d{1,9}(?:\.\d{1,6})? ms)?(?: \([A-Za-z !]{1,30}\)){0,4}$/
/** The header of inetutils, which counts its packets from 0 as busybox does. iputils counts from 1. */
const headerFromZero = /^PING \S{0,255} \(\S{1,100}\): \d{1,6} data bytes/
const notice = /^From (\S{1,100}?):? icmp_(?:seq|req)=\d{1,6} (.{1,200})$/
const noticeOfInetutils = /^\d{1,6} bytes from (\S{1,100}): ([A-Z].{1,200})$/
const statistics = /^--- \S{0,255} ?ping statistics ---$/
const summary = /^(\d{1,9}) packets transmitted, (\d{1,9}) (?:packets )?received,/
const duplicateCount = /, \+?(\d{1,9}) duplicates,/
const corruptCount = /, \+(\d{1,9}) corrupted,/
const roundTrips =
  /^(?:rtt|round-trip) min\/avg\/max(?:\/mdev|\/stddev)? = (?:\d{1,9}\.\d{1,3}\/){2,3}\d{1,9}\.\d{1,3} ms/

/**
 * Parses the standard output of ping. `packets` is how many it should send.
 * With `-w`, iputils continues until this many are answered, and its loss covers all that it sent.
 * Only the first `packets` count here, by their sequence numbers.
 */
export function parsePingOutput(stdout: string, packets: number): PingOutput {
  const notices = new Map<string, PingNotice>()
  const redirects = new Map<string, PingNotice>()
  const answered = new Set<number>()
  const lines: string[] = []
  let address: string | undefined
  let totals: RegExpExecArray | undefined
  let [duplicates, damaged] = [0, 0]
  const first: number = headerFromZero.test(stdout) ? 0 : 1
  for (const line of splitLines(stdout)) {
    const answer = readReply(line, first)
    if (answer !== undefined) {
      if (answer.duplicate) duplicates++
      if (answer.damaged) damaged++
      if (!answer.valid || answer.place < 0 || answer.place >= packets) continue
      answered.add(answer.place)
      if (lines.length < packets * 4) lines.push(line)
      continue
    }
    if (line.startsWith('wrong data byte #')) damaged++
    const report = notice.exec(line) ?? noticeOfInetutils.exec(line)
    if (report !== null)
      note(/^(?:Redirect|Source Quench)/.test(report[2] ?? '') ? redirects : notices, report)
    address ??= header.exec(line)?.[1]
    totals ??= summary.exec(line) ?? undefined
    if ([header, statistics, summary, roundTrips].some(shape => shape.test(line))) lines.push(line)
  }
  const sent = totals === undefined ? undefined : Number(totals[1])
  const overrun = sent !== undefined && sent > packets
  return {
    address,
    sent: sent === undefined ? undefined : Math.min(sent, packets),
    received: totals === undefined || overrun ? answered.size : Math.min(Number(totals[2]), sent ?? 0),
    duplicates: Math.max(duplicates, countIn(duplicateCount, totals)),
    damaged: Math.max(damaged, countIn(corruptCount, totals)),
    notices: [...notices.values()],
    redirects: [...redirects.values()],
    overrun,
    lines,
  }
}

/** Parses one reply. `first` is the number of the first packet, whose `place` is 0. A reply with a wrong checksum is not valid. */
function readReply(line: string, first: number) {
  const found = reply.exec(line)
  if (found === null) return undefined
  const valid = !line.includes('(BAD CHECKSUM')
  return {
    place: Number(found[1]) - (line.includes(': seq=') ? 0 : first),
    duplicate: line.includes('(DUP!)'),
    damaged: !valid || line.includes('(truncated)'),
    valid,
  }
}

/** The lines, except those that are too long to come from ping. */
function splitLines(text: string): string[] {
  return text
    .split('\n', lineCountLimit)
    .filter(line => line.length <= lineLimit)
    .map(line => line.trimEnd())
}

function note(notices: Map<string, PingNotice>, [, from = '', text = '']: RegExpExecArray): void {
  const key = `${from} ${text}`
  const known = notices.get(key)
  if (known === undefined && notices.size >= noticeLimit) return
  notices.set(key, { from, text, count: (known?.count ?? 0) + 1 })
}

function countIn(pattern: RegExp, totals: RegExpExecArray | undefined): number {
  return Number(pattern.exec(totals?.input ?? '')?.[1] ?? 0)
}
