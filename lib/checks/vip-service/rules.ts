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
  status: { state: 'CRITICAL', when: 'the status is 5xx (4xx: WARNING), or -e expects another one' },
  content: { state: 'CRITICAL', when: 'an expected text is missing from the page or its headers' },
  'cannot-ask': {
    state: 'UNKNOWN',
    when: 'this host could not ask: the name has no address, or a route, a file or a permission is missing',
  },
} as const satisfies Rules

/** All rules of check_vip_service. */
export const serviceRules = {
  ...serverRules,
  content: {
    state: 'CRITICAL',
    when: 'the page or its headers do not match -s, -d, -r, -R or --not-string',
  },
  'certificate-expires': {
    state: 'range',
    when: 'the certificate expires sooner than -C allows (with --tcp: -D)',
  },
  redirect: { state: 'CRITICAL', when: 'a redirect cannot be followed, or -f does not allow it' },
  size: { state: 'WARNING', when: 'the page is smaller or larger than -m allows' },
  'document-age': { state: 'CRITICAL', when: 'the page is older than -M allows, or its age is unknown' },
  mismatch: {
    state: 'WARNING',
    when: 'with --tcp: the answer does not contain the text of -e (-M sets the state)',
  },
  slow: { state: 'range', when: 'the answer takes longer than -w or -c allows' },
  'connections-failed': { state: 'range', when: 'some of the --connections fail' },
  'realserver-failed': {
    state: 'WARNING',
    when: 'the VIP answers, but a real server does not answer directly',
  },
  'asked-itself': {
    state: 'UNKNOWN',
    when: 'this host has the VIP itself, so its own connections do not show what clients get',
    reads: ['connections', 'ip address', 'ip_vs table'],
  },
  'own-network': ownNetworkRule,
  'vip-failed': {
    state: 'CRITICAL',
    when: 'connections through the VIP fail; the real servers were asked directly as well',
  },
} as const satisfies Rules
