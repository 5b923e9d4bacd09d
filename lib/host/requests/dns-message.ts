/**
 * Encodes DNS queries and decodes the responses, with limits on the number and size of the records.
 * The header counts the questions at offset 4, the answers at 6, the authority records at 8, and the additional ones at 10.
 */

import { type Answer, decode, encode, RECURSION_DESIRED, type RecordType } from 'dns-packet'
import { decodeBytes } from '#data/bytes.ts'

/** The name and the type of record that a query asks for. */
export interface DnsQuestion {
  /** Without the last dot, except for the root. */
  readonly name: string
  readonly type: string
}

/** One record of a DNS response, with its data as text. */
export interface DnsRecord {
  readonly type: string
  /** The data as in a zone file, but without quotes and last dots: `10 mail.example.com`. */
  readonly data: string
}

/** The part of a response that a client uses. */
export interface DnsResponse {
  readonly rcode: string
  readonly isAuthoritative: boolean
  /** The records did not fit into a datagram. */
  readonly isTruncated: boolean
  /** The records of the name in the question, and of the names that it is an alias for. */
  readonly records: readonly DnsRecord[]
  /** The server has followed each alias to its end. Without recursion, it may leave another zone to the client. */
  readonly isFinal?: boolean
  /** The number of further records that exceed the limits below. */
  readonly unread: number
}

const headerBytes: number = 12
const soaType: number = 6
/**
 * Limits for decoding.
 * The name of each record may lead through thousands of pointers, and its data may be a list of thousands of types.
 */
const maxRecords: number = 100
const maxBytes: number = 16_384

/** The names of the response codes, in the order of their numbers. */
const rcodes = 'NOERROR FORMERR SERVFAIL NXDOMAIN NOTIMP REFUSED YXDOMAIN YXRRSET NXRRSET NOTAUTH NOTZONE'

/** Encodes a query. With `udpBytes`, it offers EDNS and accepts responses of this size. */
export function writeQuery({ name, type }: DnsQuestion, id: number, udpBytes?: number): Buffer {
  const edns = { type: 'OPT', name: '.', udpPayloadSize: udpBytes, options: [] } as unknown as Answer
  return encode({
    type: 'query',
    id,
    flags: RECURSION_DESIRED,
    questions: [{ name, type: type as RecordType }],
    additionals: udpBytes === undefined ? [] : [edns],
  })
}

/**
 * Returns the id of a message that answers this question, or the reason why it does not.
 * The records are not read, so this costs little.
 */
export function identifyResponse(message: Buffer, { name, type }: DnsQuestion): number | string {
  const foreign: string = 'the answer is not a DNS response'
  if (message.length < headerBytes || message.readUInt16BE(4) > 1) return foreign
  try {
    const { id = 0, flag_qr, flags = 0, questions: [asked] = [] } = decode(keepRecords(message, 0))
    // 0x7800 is the opcode, which is 0 for a standard query.
    if (!flag_qr || (flags & 0x7800) !== 0) return foreign
    // A server that rejects a query need not repeat it.
    if (asked === undefined)
      return ['NOERROR', 'NXDOMAIN'].includes(rcodeOf(flags)) ? 'the answer does not repeat the question' : id
    const isSame: boolean = isSameName(asked.name, name) && asked.type === type && asked.class === 'IN'
    return isSame ? id : 'the answer is for another question'
  } catch {
    return foreign
  }
}

/** Decodes a message that `identifyResponse` has accepted. undefined if it is damaged. */
export function readResponse(message: Buffer, question: DnsQuestion): DnsResponse | undefined {
  try {
    const {
      flags = 0,
      flag_aa: isAuthoritative,
      flag_tc: isTruncated,
      flag_ra,
    } = decode(keepRecords(message, 0))
    const header = { rcode: rcodeOf(flags), isAuthoritative, isTruncated }
    if (isTruncated) return { ...header, records: [], unread: 0 }
    const [start = 0, ...ends] = findEnds(message)
    if ((ends.at(-1) ?? start) > message.length) return undefined
    const total: number = message.readUInt16BE(6)
    const read: number[] = ends.slice(0, Math.min(total, maxRecords)).filter(end => end <= maxBytes)
    const { answers = [] } = decode(keepRecords(message, read.length))
    // The library ignores the length field of most records, so compare where it has ended.
    if (decode.bytes !== (read.at(-1) ?? start)) return undefined
    const authorities: number[] = [start, ...ends].slice(total, total + message.readUInt16BE(8))
    const types: number[] = authorities.map(at => message.readUInt16BE(skipName(message, at)))
    // RFC 2308, 2.2: the SOA of a zone says that the last name has no such record.
    const isFinal: boolean = types.includes(soaType) || flag_ra
    return { ...header, isFinal, records: selectRecords(answers, question), unread: total - read.length }
  } catch {
    return undefined
  }
}

function rcodeOf(flags: number): string {
  return rcodes.split(' ')[flags & 15] ?? `RCODE${flags & 15}`
}

function isSameName(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase()
}

/** Returns a copy of the message whose header announces only the first `count` records. */
function keepRecords(message: Buffer, count: number): Buffer {
  const copy: Buffer = Buffer.from(message.subarray(0, count === 0 ? 512 : maxBytes)).fill(0, 6, headerBytes)
  copy.writeUInt16BE(count, 6)
  return copy
}

/** Returns the offsets at which the question and each record of all sections end. Throws if one of them is missing. */
function findEnds(message: Buffer): number[] {
  let end: number = message.readUInt16BE(4) === 0 ? headerBytes : skipName(message, headerBytes) + 4
  const ends: number[] = [end]
  const total: number = message.readUInt16BE(6) + message.readUInt16BE(8) + message.readUInt16BE(10)
  while (ends.length <= total) {
    const lengthAt: number = skipName(message, end) + 8
    end = lengthAt + 2 + message.readUInt16BE(lengthAt)
    ends.push(end)
  }
  return ends
}

function skipName(message: Buffer, start: number): number {
  for (let at: number = start; ; ) {
    const length: number = message.readUInt8(at)
    if (length === 0) return at + 1
    if (length >= 0xc0) return at + 2
    at += length + 1
  }
}

/** Selects the records that answer the question, following CNAMEs. Clients ignore records for other names, and of other types. */
function selectRecords(answers: readonly Answer[], question: DnsQuestion): DnsRecord[] {
  const byName = Map.groupBy(answers, ({ name }) => name.toLowerCase())
  const names = new Set<string>([question.name.toLowerCase()])
  const records: DnsRecord[] = []
  for (const name of names) {
    for (const answer of byName.get(name) ?? []) {
      if (answer.type === 'CNAME') names.add(answer.data.toLowerCase())
      if (question.type === 'ANY' || answer.type === question.type || answer.type === 'CNAME')
        records.push({ type: answer.type, data: formatData(answer) })
    }
  }
  return records
}

function formatData(answer: Answer): string {
  if (answer.type === 'OPT') return ''
  if (answer.type === 'TXT') return decodeBytes(Buffer.concat(answer.data as Buffer[]).toString('latin1'))
  if (answer.type === 'CAA') return `${answer.data.flags} ${answer.data.tag} ${answer.data.value}`
  if (answer.type === 'DNSKEY')
    return `${answer.data.flags} 3 ${answer.data.algorithm} ${answer.data.key.toString('base64')}`
  const { data } = answer
  // The library lists the fields in the order of the record.
  const fields: unknown[] = typeof data === 'string' || Buffer.isBuffer(data) ? [data] : Object.values(data)
  const encoding = answer.type === 'RRSIG' ? 'base64' : 'hex'
  return fields
    .flat()
    .map(field => (Buffer.isBuffer(field) ? field.toString(encoding) : String(field)))
    .join(' ')
}
