import { bytesOf, formatEndpoint, isInSubnet, parseNetwork } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import {
  BoundedBytes,
  type DnsQuestion,
  type DnsRecord,
  type DnsResponse,
  identifyResponse,
  readResponse,
  type Target,
  writeQuery,
} from '@lvs/host/requests'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { quote, shorten } from '@lvs/plugin/text'
import type { ServiceTarget } from '../facts.ts'
import { factsWithoutRequests, probeService } from '../gather.ts'
import { withoutTls } from '../options.ts'
import { findQuestion, readOptionalModel } from '../real-servers/gather.ts'
import type { DnsAnswer, DnsAttempt, DnsFacts } from './facts.ts'
import { queryName } from './option-types.ts'
import { type DnsGiven, nameServerOf, needsRecords } from './options.ts'

/** Sends the DNS query through the VIP, from one or many source ports, and to each real server. */
export async function gatherDns(options: DnsGiven, probes: Probes, deadline: Deadline): Promise<DnsFacts> {
  const model = await readOptionalModel(options, probes, deadline)
  if (!model.ok) return factsWithoutRequests(model)
  const protocol = options.transport === 'tcp' ? 'TCP' : 'UDP'
  const service: ServiceTarget = { ...nameServerOf(options), protocol, model: model.value }
  const chosen = await chooseQuestion(options, service)
  if (!chosen.ok) return factsWithoutRequests(chosen)
  const query: Query = { question: chosen.value, options, probes }
  const askOver = (protocol: ServiceTarget['protocol']) =>
    probeService(withoutTls(options), { ...service, protocol }, probes, deadline, (target, until) =>
      (protocol === 'TCP' ? queryOverTcp : queryWithFallbacks)(query, target, until),
    )
  const [facts, overTcp] = await Promise.all([
    askOver(protocol),
    options.transport === 'both' ? askOver('TCP') : undefined,
  ])
  return { ...facts, question: query.question, overTcp }
}

async function chooseQuestion(options: DnsGiven, service: ServiceTarget): Promise<Outcome<DnsQuestion>> {
  const { query, type } = options
  if (query !== undefined) {
    const reverse: string | undefined = findReverseName(query)
    return success({ name: reverse ?? query, type: type ?? (reverse === undefined ? 'A' : 'PTR') })
  }
  const found = await findQuestion('dns', options, service)
  if (!found.ok) return found
  const name: string | undefined = queryName.parse(found.value.name)
  if (name !== undefined) return success({ name, type: type ?? found.value.type })
  return failure('missing', `${quote(found.value.name)} of the DNS_CHECK is not a DNS name`, [
    fix('Fix the name in keepalived.conf, or use -l NAME'),
  ])
}

/** Returns the reverse DNS name of an address, or undefined if the text is not an address. */
function findReverseName(text: string): string | undefined {
  const bytes: number[] | undefined = bytesOf(text)?.reverse()
  if (bytes === undefined) return undefined
  if (bytes.length === 4) return `${bytes.join('.')}.in-addr.arpa`
  return `${bytes.flatMap(byte => [byte & 15, byte >> 4].map(digit => digit.toString(16))).join('.')}.ip6.arpa`
}

interface Query {
  readonly question: DnsQuestion
  readonly options: DnsGiven
  readonly probes: Probes
}

/** The EDNS size that resolvers offer. Such a datagram passes each network unfragmented. */
const ednsBytes: number = 1_232
/** The time for the query with EDNS, before TCP is tried. */
const ednsSeconds: number = 1.5
const idCount: number = 65_536
const wrongId: string = 'the answer has another id than the query'

/**
 * Queries as a resolver does. It begins without EDNS, which every server understands.
 * For a truncated response, it tries EDNS and then TCP.
 */
async function queryWithFallbacks(query: Query, target: Target, deadline: Deadline): Promise<DnsAttempt> {
  const first: DnsAttempt = await queryOverUdp(query, target, deadline)
  // `answeredFrom` is set for a response from a wrong source, which clients ignore.
  const isIncomplete = first.answer?.isTruncated && first.answeredFrom === undefined
  if (!isIncomplete || !needsRecords(query.options)) return first
  const same: Target = { ...target, host: first.connection?.address ?? target.host }
  const larger: DnsAttempt = await queryOverUdp(query, same, withinSeconds(ednsSeconds, deadline), ednsBytes)
  const isWhole = larger.answer?.isTruncated === false && larger.answer.rcode === first.answer?.rcode
  const second: DnsAttempt = isWhole ? larger : await queryOverTcp(query, same, deadline)
  if (second.trouble !== undefined) return { ...first, tcpTrouble: second.trouble }
  const { endpoint, lost, totalMs = 0, lostMs = 0 } = first
  return {
    ...second,
    endpoint,
    lost,
    totalMs: totalMs + (second.totalMs ?? 0),
    lostMs: lostMs + (second.lostMs ?? 0) || undefined,
  }
}

async function queryOverUdp(
  query: Query,
  target: Target,
  deadline: Deadline,
  udpBytes?: number,
): Promise<DnsAttempt> {
  const endpoint: string = formatEndpoint(target.host, target.port)
  // Each datagram has its own id, so a response shows whether the server is slow or a datagram was lost.
  const sent: number[] = []
  const firstId: number = Math.floor(Math.random() * idCount)
  const compose = (turn: number): Buffer => {
    const id: number = (firstId + turn) % idCount
    sent.push(id)
    return writeQuery(query.question, id, udpBytes)
  }
  const identify = (message: Buffer): number | string => {
    const id = identifyResponse(message, query.question)
    if (typeof id === 'string') return id
    return sent.includes(id) ? (id - firstId + idCount) % idCount : wrongId
  }
  const outcome = await query.probes.udpExchange({ target, compose, identify }, deadline)
  if (!outcome.ok) return { endpoint, trouble: outcome, connection: outcome.connection }
  const { answer, ...exchange } = outcome.value
  return readAnswer(query, answer, { endpoint, ...exchange })
}

/** Over TCP, two bytes with its length come before a message. */
const lengthBytes: number = 2
const maxBytes: number = lengthBytes + 65_535

async function queryOverTcp(query: Query, target: Target, deadline: Deadline): Promise<DnsAttempt> {
  const endpoint: string = formatEndpoint(target.host, target.port)
  const id: number = Math.floor(Math.random() * idCount)
  const message: Buffer = writeQuery(query.question, id)
  const send: Buffer = Buffer.concat([Buffer.from([message.length >> 8, message.length & 255]), message])
  const read = new BoundedBytes(maxBytes)
  const findEnd = (): number =>
    read.total < lengthBytes ? maxBytes : lengthBytes + read.bytes.readUInt16BE()
  const watch = (part: Buffer): void => read.add(part)
  const isComplete = (): boolean => read.total >= findEnd()
  const outcome = await query.probes.tcp({ target, send, toEnd: true, maxBytes, watch, isComplete }, deadline)
  if (!outcome.ok) return { endpoint, trouble: outcome, connection: outcome.connection }
  const { connection, totalMs, lostMs, ended } = outcome.value
  const answer: Buffer = read.bytes.subarray(lengthBytes, findEnd())
  if (!isComplete()) {
    // A DNS message begins with the id of its query.
    const isDns: boolean = answer.length < 2 || answer.readUInt16BE() === id
    const text: string = `the answer stops after ${answer.length} of ${findEnd() - lengthBytes} bytes`
    const trouble = isDns
      ? failure(
          ended === 'closed' ? 'closed' : 'timeout',
          read.total < lengthBytes ? 'the answer stops after 1 byte' : text,
        )
      : failure('malformed', 'the answer is not a DNS response')
    return { endpoint, connection, trouble }
  }
  const found = identifyResponse(answer, query.question)
  if (found === id) return readAnswer(query, answer, { endpoint, connection, totalMs, lostMs })
  return { endpoint, connection, trouble: failure('malformed', typeof found === 'string' ? found : wrongId) }
}

function readAnswer({ question, options }: Query, message: Buffer, attempt: DnsAttempt): DnsAttempt {
  const response = readResponse(message, question)
  if (response === undefined)
    return { ...attempt, trouble: failure('malformed', 'the DNS response is damaged') }
  return { ...attempt, answer: compareRecords(response, question, options.answer) }
}

const maxShown: number = 3
const maxShownLength: number = 100

/** Compares the records with -a, and keeps only a few, because a check may get hundreds of large responses. */
export function compareRecords(
  { records, ...response }: DnsResponse,
  question: DnsQuestion,
  expected: readonly string[],
): DnsAnswer {
  const own: DnsRecord[] = records.filter(({ type }) => type === question.type)
  // Aliases only matter if they lead to nothing.
  const relevant: readonly DnsRecord[] = own.length > 0 ? own : records
  const other = own.find(record => !expected.some(text => hasData(record, text)))
  return {
    ...response,
    shown: relevant.slice(0, maxShown).map(({ data }) => shorten(data, maxShownLength)),
    records: relevant.length,
    ...(own.length === 0 && records.length > 0 && question.type !== 'ANY' && { isOnlyAlias: true }),
    found: expected.map(text => records.some(record => hasData(record, text))),
    unexpected: other && expected.length > 0 ? shorten(other.data, maxShownLength) : undefined,
  }
}

/**
 * True if a record matches a value of -a. Whole values are compared:
 * `192.0.2.1` is not `192.0.2.10`, and `example.com` is not `mail.example.com`.
 */
function hasData({ type, data }: DnsRecord, expected: string): boolean {
  if (type === 'TXT') return data.includes(expected.replace(/^"(.+)"$/s, '$1'))
  if (type !== 'A' && type !== 'AAAA') return toWords(data).includes(toWords(expected))
  const subnet = parseNetwork(expected)
  return subnet !== undefined && isInSubnet(data, subnet.network, subnet.prefix)
}

/** Normalizes a text to lower-case words between blanks, without the quotes and trailing dots that dig prints. */
function toWords(text: string): string {
  const words: string[] = text.toLowerCase().replaceAll('"', '').trim().split(/\s+/)
  return ` ${words.map(word => word.replace(/(?<=.)\.$/, '')).join(' ')} `
}
