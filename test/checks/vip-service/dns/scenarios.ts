import type { DnsAnswer, DnsAttempt, DnsFacts } from '../../../../lib/checks/shared/requests/dns/facts.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { vip } from '../attempts.ts'

const endpoint: string = `${vip}:53`

function respond(answer: Partial<DnsAnswer> = {}, more: Partial<DnsAttempt> = {}): DnsAttempt {
  const usual = { rcode: 'NOERROR', isAuthoritative: true, isTruncated: false, unread: 0, found: [] }
  return {
    endpoint,
    totalMs: 100,
    answer: { ...usual, shown: ['192.0.2.80'], records: 1, ...answer },
    ...more,
  }
}

const nothing = { shown: [], records: 0 }
const error = (rcode: string): DnsAttempt => respond({ ...nothing, rcode })
const refusal = failure('refused', 'connection refused')
const truncated = (more: Partial<DnsAttempt>): DnsAttempt => respond({ ...nothing, isTruncated: true }, more)
const stale: DnsAttempt = respond({ found: [false], shown: ['192.0.2.79'], unexpected: '192.0.2.79' })
const fresh: DnsAttempt = respond({ found: [true] })
const at = (last: number, attempt: DnsAttempt): DnsAttempt => ({ ...attempt, endpoint: `192.0.2.${last}:53` })

function ask(
  attempts: readonly DnsAttempt[],
  words: string,
  state: Scenario['state'],
  expected: Pick<Scenario, 'rules' | 'names' | 'hints'> = {},
  more: Partial<DnsFacts> = {},
): Scenario {
  const argv: string[] = `--dns -H ${vip} -l www.example.com ${words}`.trim().split(' ')
  const question = { name: 'www.example.com', type: 'A' }
  return { argv, facts: { question, vip: attempts, realServers: [], ...more }, state, ...expected }
}

const wrongCode = { rules: ['dns-error'] }
const wrongRecords = { rules: ['dns-answer'] }

export const dnsScenarios: Scenarios = {
  'DNS: the expected address': ask([fresh], '-a 192.0.2.80', 'OK', {
    names: ['www.example.com A', '192.0.2.80'],
  }),
  'DNS: another address': ask([stale], '-a 192.0.2.80', 'CRITICAL', {
    ...wrongRecords,
    names: ['192.0.2.79', '192.0.2.80'],
  }),
  'DNS: one of two addresses is enough': ask(
    [respond({ found: [true, false] })],
    '-a 192.0.2.80,192.0.2.81',
    'OK',
  ),
  'DNS: one of two addresses is missing, -L': ask(
    [respond({ found: [true, false] })],
    '-a 192.0.2.80,192.0.2.81 -L',
    'CRITICAL',
    { ...wrongRecords, names: ["expected '192.0.2.81'"] },
  ),
  'DNS: one address too many, -L': ask(
    [respond({ found: [true], shown: ['192.0.2.80', '192.0.2.79'], records: 2, unexpected: '192.0.2.79' })],
    '-a 192.0.2.80 -L',
    'CRITICAL',
    wrongRecords,
  ),
  'DNS: no record': ask([respond(nothing)], '', 'CRITICAL', wrongRecords),
  'DNS: no record, as keepalived accepts it': ask([respond(nothing)], '--rcode NOERROR', 'OK'),
  'DNS: not authoritative': ask(
    [respond({ isAuthoritative: false })],
    '--expect-authority',
    'CRITICAL',
    wrongRecords,
  ),
  'DNS: too many records to find the expected one': ask(
    [respond({ found: [false], records: 100, unread: 50 })],
    '-a 192.0.2.81',
    'UNKNOWN',
    { rules: ['cannot-ask'] },
  ),
  'DNS: SERVFAIL': ask([error('SERVFAIL')], '--any-answer', 'CRITICAL', { ...wrongCode, hints: ['log'] }),
  'DNS: REFUSED': ask([error('REFUSED')], '', 'CRITICAL', { ...wrongCode, hints: ['allows'] }),
  'DNS: REFUSED shows that a name server runs': ask([error('REFUSED')], '--any-answer', 'OK'),
  'DNS: NXDOMAIN': ask([error('NXDOMAIN')], '', 'CRITICAL', wrongCode),
  'DNS: NXDOMAIN is expected': ask([error('NXDOMAIN')], '-n', 'OK'),
  'DNS: the name exists, but must not': ask([respond()], '-n', 'CRITICAL', {
    ...wrongCode,
    names: ['NXDOMAIN'],
  }),
  'DNS: too large for UDP, and no TCP': ask([truncated({ tcpTrouble: refusal })], '', 'CRITICAL', {
    rules: ['dns-truncated'],
  }),
  'DNS: too large for UDP, and this host forbids TCP': ask(
    [truncated({ tcpTrouble: failure('denied', 'this host forbids the connection') })],
    '',
    'UNKNOWN',
    { rules: ['cannot-ask'] },
  ),
  'DNS: truncated over TCP': ask([truncated({})], '--transport tcp', 'CRITICAL', {
    rules: ['dns-truncated'],
  }),
  'DNS: truncated, as keepalived accepts it': ask([truncated({})], '--rcode NOERROR', 'OK'),
  'DNS: one real server has an old zone': ask(
    [fresh, stale, fresh, stale],
    '-a 192.0.2.80',
    'CRITICAL',
    { rules: ['vip-failed'], names: ['2 of 4', '192.0.2.12:53', '192.0.2.79'] },
    { realServers: [at(11, fresh), at(12, stale)] },
  ),
  'DNS: over UDP and TCP': ask(
    [fresh, fresh],
    '--transport both',
    'OK',
    { names: ['UDP and TCP'] },
    { realServers: [at(11, fresh)], overTcp: { vip: [fresh, fresh], realServers: [at(11, fresh)] } },
  ),
  'DNS: only TCP fails': ask(
    [fresh],
    '--transport both',
    'CRITICAL',
    { rules: ['refused'], names: ['over TCP'] },
    { overTcp: { vip: [{ endpoint, trouble: refusal }], realServers: [] } },
  ),
}
