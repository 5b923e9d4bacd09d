import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { connectionRules } from './connection/rules.ts'
import { databaseRules } from './database/rules.ts'
import { dnsRules } from './dns/rules.ts'
import { exchangeRules } from './handshake/rules.ts'
import { httpRules } from './http/rules.ts'
import { realServerRules } from './real-servers/rules.ts'
import { tcpRules } from './tcp/rules.ts'
import { tlsRules } from './tls/rules.ts'
import { udpRules } from './udp/rules.ts'
import { vipRules } from './vip/rules.ts'

export const serviceRules = {
  ...connectionRules,
  ...httpRules,
  ...tcpRules,
  ...exchangeRules,
  ...databaseRules,
  ...udpRules,
  ...dnsRules,
  ...tlsRules,
  ...vipRules,
  ...realServerRules,
} as const satisfies Rules

const ofAllModes = { ...connectionRules, ...vipRules, ...realServerRules }

/** The rules that each mode can report. */
export const rulesOfModes = {
  http: { ...ofAllModes, ...httpRules, ...tlsRules },
  tcp: { ...ofAllModes, ...tcpRules, ...exchangeRules, ...databaseRules, ...tlsRules },
  dns: { ...ofAllModes, ...udpRules, ...dnsRules },
  udp: { ...ofAllModes, ...udpRules, ...tcpRules },
} satisfies Record<string, Rules>

export const report = makeReporter(serviceRules)

/**
 * True if the rule means that clients get no usable response.
 * With other rules they still get one, as with a certificate that expires soon.
 */
export function withholdsAnswer(rule: string | undefined): boolean {
  const rules: Rules = serviceRules
  return rules[rule ?? '']?.clients === 'all fail'
}

/** What one connection to any server can show. check_lvs_realserver has these rules too, with its own links and options. */
export const serverRules = {
  ...connectionRules,
  refused: { ...connectionRules.refused, stateOption: undefined },
  'certificate-untrusted': tlsRules['certificate-untrusted'],
  status: httpRules.status,
  content: { ...httpRules.content, when: 'an expected text is missing from the page or its headers' },
} as const satisfies Rules
