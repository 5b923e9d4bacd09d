import { makeReporter } from '../../core/finding.ts'
import type { Rules } from '../../core/rule.ts'
import { ownNetworkRule } from '../vip-ping/rules.ts'

/** What one connection to any server can show: check_lvs_realserver has these rules too. */
export const serverRules = {
  'no-answer': { state: 'CRITICAL', when: 'the server did not answer before the deadline' },
  refused: { state: 'CRITICAL', when: 'the server refused the connection or the TLS handshake' },
  unreachable: { state: 'CRITICAL', when: 'a router or this host reports that the server is unreachable' },
  'broken-off': {
    state: 'CRITICAL',
    when: 'the server closed the connection before the answer was complete',
  },
  malformed: { state: 'CRITICAL', when: 'the answer belongs to another protocol, or it is damaged' },
  'certificate-untrusted': {
    state: 'CRITICAL',
    when: 'the certificate is not valid for this server: wrong name, unknown issuer or wrong date',
  },
  status: {
    state: 'CRITICAL',
    cases: { 'for 4xx': 'WARNING' },
    when: 'the status is 5xx (4xx: WARNING), or -e expects another one',
  },
  content: { state: 'CRITICAL', when: 'an expected text is missing from the page or its headers' },
  'cannot-ask': {
    state: 'UNKNOWN',
    when: 'this host could not ask: the name has no address, or a route, a file or a permission is missing',
  },
} as const satisfies Rules

const noService = { shows: 'service', breaks: [], clients: 'all fail' } as const
const wrongAnswer = { shows: 'content', breaks: [], clients: 'all fail' } as const

/** All rules of check_vip_service. */
export const serviceRules = {
  ...serverRules,
  'no-answer': { ...serverRules['no-answer'], ...noService },
  refused: { ...serverRules.refused, ...noService, stateOption: '-r' },
  unreachable: { ...serverRules.unreachable, ...noService },
  'broken-off': { ...serverRules['broken-off'], ...noService },
  malformed: { ...serverRules.malformed, ...wrongAnswer },
  'certificate-untrusted': { ...serverRules['certificate-untrusted'], ...wrongAnswer },
  status: { ...serverRules.status, ...wrongAnswer },
  content: {
    ...wrongAnswer,
    state: 'CRITICAL',
    cases: { 'if a part of the page was not searched': 'UNKNOWN' },
    when: 'the page or its headers do not match -s, -d, -r, -R or --not-string',
  },
  'certificate-expires': {
    state: 'range',
    when: 'the certificate expires sooner than -C allows (with --tcp: -D)',
    breaks: [],
  },
  redirect: {
    ...wrongAnswer,
    state: 'CRITICAL',
    stateOption: '-f',
    when: 'a redirect cannot be followed, or -f does not allow it',
  },
  size: { ...wrongAnswer, state: 'WARNING', when: 'the page is smaller or larger than -m allows' },
  'document-age': {
    ...wrongAnswer,
    state: 'CRITICAL',
    when: 'the page is older than -M allows, or its age is unknown',
  },
  mismatch: {
    ...wrongAnswer,
    state: 'WARNING',
    stateOption: '-M',
    when: 'with --tcp: the answer does not contain the text of -e (-M sets the state)',
  },
  slow: {
    ...noService,
    clients: 'slow',
    state: 'range',
    when: 'the answer takes longer than -w or -c allows',
  },
  'connections-failed': {
    ...noService,
    clients: 'some fail',
    state: 'range',
    when: 'some of the --connections fail',
  },
  'realserver-failed': {
    state: 'WARNING',
    when: 'the VIP answers, but a real server does not answer directly',
    shows: 'program',
    breaks: [],
  },
  'asked-itself': {
    state: 'UNKNOWN',
    when: 'this host has the VIP itself, so its own connections do not show what clients get',
    reads: ['connections', 'ip address', 'ip_vs table'],
  },
  'own-network': ownNetworkRule,
  'vip-failed': {
    ...noService,
    state: 'CRITICAL',
    cases: { 'if the connections only cause a warning': 'WARNING' },
    when: 'connections through the VIP fail; the real servers were asked directly as well',
    variants: {
      // Some real servers fail if they are asked directly, too.
      'real-servers': {
        shows: 'service',
        breaks: [],
        explains: [
          ...['real-server-missing', 'real-server-inhibited', 'real-server-restless', 'clients-unanswered'],
          ...['realserver-failed', 'vip-failed', 'connections-failed'],
          ...['no-answer', 'refused', 'unreachable', 'broken-off', 'slow'],
        ],
      },
    },
  },
} as const satisfies Rules

export const report = makeReporter(serviceRules)
