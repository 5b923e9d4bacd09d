import { shorten } from '@lvs/plugin/text'
import { parseNetwork } from '#core/address.ts'
import { isInSubnet } from '#core/subnet.ts'
import type { DnsQuestion, DnsRecord, DnsResponse } from '#parsers/dns/message.ts'
import type { DnsAnswer } from './facts.ts'

const maxShown: number = 3
const maxShownLength: number = 100

/** Compares the records with -a, and keeps only a few: a check may get hundreds of large answers. */
export function compareRecords(
  { records, ...response }: DnsResponse,
  question: DnsQuestion,
  expected: readonly string[],
): DnsAnswer {
  const own: DnsRecord[] = records.filter(({ type }) => type === question.type)
  // Aliases only matter if they lead to nothing.
  const relevant: readonly DnsRecord[] = own.length > 0 ? own : records
  const other = own.find(each => !expected.some(text => hasData(each, text)))
  return {
    ...response,
    shown: relevant.slice(0, maxShown).map(({ data }) => shorten(data, maxShownLength)),
    records: relevant.length,
    ...(own.length === 0 && records.length > 0 && question.type !== 'ANY' && { isOnlyAlias: true }),
    found: expected.map(text => records.some(each => hasData(each, text))),
    unexpected: other && expected.length > 0 ? shorten(other.data, maxShownLength) : undefined,
  }
}

/** `192.0.2.1` is not `192.0.2.10`, and `example.com` is not `mail.example.com`. */
function hasData({ type, data }: DnsRecord, expected: string): boolean {
  if (type === 'TXT') return data.includes(expected.replace(/^"(.+)"$/s, '$1'))
  if (type !== 'A' && type !== 'AAAA') return toWords(data).includes(toWords(expected))
  const subnet = parseNetwork(expected)
  return subnet !== undefined && isInSubnet(data, subnet.network, subnet.prefix)
}

/** Each word between blanks, without the quotes and last dots that dig prints. */
function toWords(text: string): string {
  const words: string[] = text.toLowerCase().replaceAll('"', '').trim().split(/\s+/)
  return ` ${words.map(word => word.replace(/(?<=.)\.$/, '')).join(' ')} `
}
