import type { Rules } from '@lvs/host/findings'
import { makeReporter } from '#core/finding.ts'
import { majorRisk, minorRisk, unknownRuleDefaults } from '#core/rule-defaults.ts'
import { askedItselfAsHost } from '#shared/ping/rules.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.

const silentHost = {
  ...majorRisk,
  shows: 'reach',
  breaks: ['host'],
  traits: ['silent host', 'absence'],
} as const

/** The rules of the host check (-H): what the monitoring host sees of a director. */
export const fromOutsideRules = {
  'host-down': {
    ...silentHost,
    when: 'with -H: the host answers neither ping nor the TCP port',
  },
  'host-silent': {
    ...silentHost,
    when: 'with -H: the host answers ARP, but neither ping nor the TCP port',
  },
  'no-ping-reply': {
    ...minorRisk,
    traits: ['lost packets'],
    when: 'with -H: the host answers on the TCP port but not ping',
  },
  'port-closed': {
    ...minorRisk,
    when: 'with -H: the host answers ping but not on the TCP port',
  },
  'asked-itself': { ...askedItselfAsHost, when: `with -H: ${askedItselfAsHost.when}` },
  'cannot-ask': {
    ...unknownRuleDefaults,
    variants: { 'own-network': { breaks: ['reach'] } },
    when: 'with -H: the name has no address, or this host has no route or cannot run ping',
  },
} as const satisfies Rules

/** Makes a finding of a rule of check_lvs_director with -H. */
export const report = makeReporter(fromOutsideRules)
