import { type Answer, encode } from 'dns-packet'
import type { DnsQuestion } from '../../lib/host/requests/dns-message.ts'

export const question: DnsQuestion = { name: 'www.example.com', type: 'ANY' }
const { name } = question
const bytes: Buffer = Buffer.from([1, 2, 3])

/** One record of each kind, and its text. */
export const records: readonly (readonly [Answer, string])[] = [
  [{ name, type: 'A', data: '192.0.2.80' }, '192.0.2.80'],
  [{ name, type: 'AAAA', data: '2001:db8::80' }, '2001:db8::80'],
  [{ name, type: 'CNAME', data: 'web.example.com' }, 'web.example.com'],
  [{ name, type: 'MX', data: { preference: 10, exchange: 'mail.example.com' } }, '10 mail.example.com'],
  [{ name, type: 'TXT', data: ['v=spf1 ', '-all'] }, 'v=spf1 -all'],
  [{ name, type: 'SRV', data: { priority: 1, weight: 2, port: 5060, target: name } }, `1 2 5060 ${name}`],
  [
    {
      name,
      type: 'SOA',
      data: { mname: 'ns', rname: 'admin', serial: 7, refresh: 4, retry: 3, expire: 2, minimum: 1 },
    },
    'ns admin 7 4 3 2 1',
  ],
  [{ name, type: 'CAA', data: { flags: 0, tag: 'issue', value: 'ca.example' } }, '0 issue ca.example'],
  [{ name, type: 'DS', data: { keyTag: 9, algorithm: 13, digestType: 2, digest: bytes } }, '9 13 2 010203'],
  [{ name, type: 'DNSKEY', data: { flags: 257, algorithm: 13, key: bytes } }, '257 3 13 AQID'],
  [{ name, type: 'NSEC', data: { nextDomain: 'x', rrtypes: ['A', 'MX'] } }, 'x A MX'],
  [{ name, type: 'LOC', data: bytes }, '010203'],
]

export function writeResponse(answers: readonly Answer[], flags = 0): Buffer {
  return encode({
    type: 'response',
    id: 7,
    flags,
    questions: [{ name, type: 'ANY' as 'A' }],
    answers: [...answers],
  })
}

/** The offset of the first record. */
export const firstRecord: number = writeResponse([]).length

/** A response with these bytes as its records. */
export function withRecords(count: number, hex: string): Buffer {
  const message: Buffer = Buffer.concat([writeResponse([]), Buffer.from(hex.replaceAll(' ', ''), 'hex')])
  message.writeUInt16BE(count, 6)
  return message
}

export const pointerTo = (offset: number): string => (0xc000 + offset).toString(16)

/** The first record hides a chain of 7,000 pointers. The names of all others lead through it. */
export function writePointerChains(): Buffer {
  const [start, length, others] = [firstRecord + 12, 7_000, 3_000]
  const chain: string = Array.from({ length }, (_, at) => pointerTo(at === 0 ? 12 : start + 2 * at - 2)).join(
    '',
  )
  const end: string = pointerTo(start + 2 * length - 2)
  const alias: string = `${end} 0002 0001 00000000 0002 ${end}`
  return withRecords(
    others + 1,
    `c00c 000a 0001 00000000 ${(2 * length).toString(16)} ${chain}${alias.repeat(others)}`,
  )
}
