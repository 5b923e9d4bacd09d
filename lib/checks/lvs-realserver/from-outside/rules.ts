import type { Rules } from '@lvs/host/findings'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'
import { askedItselfAsHost, hostRules } from '#shared/ping/rules.ts'
import { serverRules } from '#shared/requests/rules.ts'

// Fields of a rule. `shows`: the component whose failure it reports. `breaks`: the components that fail because of it.
// `explains`: the rules that it causes.

const shared = { ...hostRules, ...serverRules } as const

/**
 * The rule properties for a failure of the host.
 * It has no impact yet: a real server that fails its health checks gets no clients.
 */
const ofHost = { basis: 'risk', clients: 'nothing yet', shows: 'reach', breaks: ['host'] } as const
// The same for other failures: slow or duplicate packets, no reply at all, a port that fails, and a wrong response.
const ofPackets = { basis: 'risk', shows: 'reach', breaks: [] } as const
const ofSilence = {
  ...ofHost,
  cases: { 'in check_lvs_cluster, if the agent of the server answers': 'WARNING' },
  variants: { up: ofPackets },
} as const
const ofPort = { basis: 'risk', clients: 'nothing yet', shows: 'program', breaks: ['program'] } as const
const ofAnswer = { basis: 'risk', clients: 'nothing yet', shows: undefined, breaks: ['program'] } as const

/** The rules with -H: those of check_vip_ping and check_vip_service, with the causes and effects of a real server. */
export const remoteRules = {
  ...shared,
  'no-reply': { ...shared['no-reply'], ...ofSilence },
  unreachable: { ...shared.unreachable, ...ofSilence },
  loss: { state: 'range', ...ofHost, when: '40 % of the packets are lost (80 %: CRITICAL)' },
  slow: {
    state: 'range',
    ...ofPackets,
    when: 'the average round trip time is 200 ms or more (500 ms: CRITICAL)',
  },
  duplicates: { ...shared.duplicates, ...ofPackets },
  'no-answer': { ...shared['no-answer'], ...ofPort },
  refused: { ...shared.refused, ...ofPort },
  'broken-off': { ...shared['broken-off'], ...ofPort },
  status: { ...shared.status, ...ofAnswer },
  content: { ...shared.content, ...ofAnswer },
  malformed: { ...shared.malformed, ...ofAnswer },
  'certificate-untrusted': { ...shared['certificate-untrusted'], ...ofAnswer, breaks: [] },
  'asked-itself': askedItselfAsHost,
  'own-network': {
    ...unknownRuleDefaults,
    breaks: ['reach'],
    explains: ['cannot-ask'],
    when: 'this host has no route to the real server',
  },
} as const satisfies Rules
