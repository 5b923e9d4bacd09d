import type { Rules } from '@lvs/host/findings'
import { majorRisk, minorRisk } from '#core/rule-defaults.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes.

/** VRRP adverts and their VRIDs. */
export const advertRules = {
  'vrid-twice': {
    ...majorRisk,
    breaks: [],
    explains: ['vrid-taken', 'log-errors:vrid-taken'],
    when: 'two clusters use the same VRID in one network, according to their adverts or to the file of --neighbour',
  },
  'no-adverts': {
    ...minorRisk,
    shows: 'holder',
    when: 'with --listen: no multicast advert for the VIP arrives within three intervals',
  },
} as const satisfies Rules
