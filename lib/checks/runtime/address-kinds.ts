/** The kinds of options that name hosts, addresses and interfaces. */

import {
  type Endpoint,
  explainLongName,
  formatEndpoint,
  guessHost,
  parseAddress,
  parseEndpoint,
  parseHost,
  toAsciiName,
} from '@lvs/host/addresses'
import type { OptionValueType } from '@lvs/plugin'

/** Suggests what to write if an option got a URL, a login, a list, or an address with its prefix length instead of a host. */
export function adviseHost(text: string, parse: OptionValueType<unknown>['parse']): string | undefined {
  if (/^[./]|\.conf$/.test(text)) return 'use --config for a file'
  const { host = '', port } = guessHost(text) ?? {}
  const found: string | undefined = [formatEndpoint(host, port), host].find(each => parse(each) !== undefined)
  if (found === undefined) return explainLongName(text)
  return /[,;\s]\S/.test(text.trim()) ? 'use one check for each host' : `use ${found}`
}

export const host: OptionValueType<string> = {
  placeholder: 'HOST',
  expected: 'a host name or an address such as www.example.com, 192.0.2.10 or 2001:db8::10',
  example: '192.0.2.10',
  parse: text => parseHost(toAsciiName(text)),
  advise: text => adviseHost(text, parseHost),
}

function parsePlainAddress(text: string): string | undefined {
  return text.includes('%') ? undefined : parseAddress(text)?.text
}

/** An address without a zone, in its canonical form. A host name is not accepted, because its address may change. */
export const address: OptionValueType<string> = {
  placeholder: 'ADDRESS',
  expected: 'an address such as 192.0.2.10 or 2001:db8::10',
  example: '192.0.2.10',
  parse: parsePlainAddress,
  advise: text => adviseHost(text, parsePlainAddress),
}

/** The name of an interface. It must not look like an option to the programs that get it. */
export const interfaceName: OptionValueType<string> = {
  placeholder: 'INTERFACE',
  expected: 'the name of an interface such as eth0',
  example: 'eth0',
  parse: text => (/^[^\s/:\0-][^\s/:\0]{0,14}$/.test(text) && !/^\.\.?$/.test(text) ? text : undefined),
}

/** An address or a name with an optional port, `192.0.2.11`, `192.0.2.11:8080`, `[2001:db8::11]:8080`. */
export const endpoint: OptionValueType<Endpoint> = {
  placeholder: 'RIP[:PORT]',
  expected: 'an address with an optional port such as 192.0.2.11, 192.0.2.11:8080 or [2001:db8::11]:8080',
  example: '192.0.2.11:8080',
  parse: text => parseEndpoint(toAsciiName(text)),
  advise: text => adviseHost(text, parseEndpoint),
}
