import { explainLongName, parseAddress, parseNetwork } from '@lvs/host/addresses'
import type { OptionValueType } from '@lvs/plugin'

/** A name without its last dot, the root, or an address. */
export const queryName: OptionValueType<string> = {
  placeholder: 'NAME',
  expected: 'a DNS name such as www.example.com, or an address',
  example: 'www.example.com',
  parse: text => {
    if (text === '.') return text
    const address = text.includes('%') ? undefined : parseAddress(text)
    if (address !== undefined) return address.text
    const name: string = text.replace(/\.$/, '')
    return name.length <= 253 && name.split('.').every(label => /^[\w*/+=-]{1,63}$/.test(label))
      ? name
      : undefined
  },
  advise: text => (/[^\0-\x7f]/.test(text) ? 'write an international name with xn--' : explainLongName(text)),
}

/** One word of a list, in any case. */
function keyword(placeholder: string, what: string, words: string): OptionValueType<string> {
  return {
    placeholder,
    expected: `${what}: ${words}`,
    example: words.slice(0, words.indexOf(',')),
    parse: text => words.split(', ').find(word => word === text.toUpperCase()),
  }
}

/** The value of an option that names a type of DNS record. */
export const recordType: OptionValueType<string> = keyword(
  'TYPE',
  'a type of record',
  'A, AAAA, ANY, CAA, CNAME, DNAME, DNSKEY, DS, HINFO, MX, NAPTR, NS, NSEC, PTR, RP, RRSIG, SOA, SRV, SSHFP, TLSA, TXT',
)

export const responseCode: OptionValueType<string> = keyword(
  'CODE',
  'a response code',
  'NOERROR, NXDOMAIN, REFUSED, SERVFAIL, FORMERR, NOTIMP, NOTAUTH',
)

/** The value of -a: an address, a network, or words. A list of addresses is rejected here, so that it is split as in check_dns. */
export const recordData: OptionValueType<string> = {
  placeholder: 'TEXT',
  expected: 'an address, a network, a name or a text',
  example: '192.0.2.80',
  parse: text => {
    const parts: string[] = text.split(/, ?/)
    const isList: boolean = parts.length > 1 && parts.every(part => parseNetwork(part) || part.endsWith('.'))
    return text.trim() === '' || text.includes('\0') || isList ? undefined : text
  },
  whyNeverTriggers: text => (parseNetwork(text)?.prefix === 0 ? `${text} contains every address` : undefined),
}
