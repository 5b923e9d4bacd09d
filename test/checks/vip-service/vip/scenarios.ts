import type { HttpAttempt, OwnVip } from '../../../../lib/checks/vip-service/facts.ts'
import { look } from '../../../../lib/core/action.ts'
import type { FirstHop } from '../../../../lib/probe/host/first-hop.ts'
import type { TlsFacts } from '../../../../lib/probe/net/connection-facts.ts'
import { failure } from '../../../../lib/probe/outcome.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { firstHops } from '../../vip-ping/first-hops.ts'
import { page, refused, secured, status, trouble, vip } from '../attempts.ts'

type Expected = Pick<Scenario, 'argv' | 'rules' | 'names' | 'hints'>

const endpoint = `${vip}:80`
const missing = status(404, 'Not Found')
const slow = page({ totalMs: 1_500 })
const unresolved: HttpAttempt = {
  endpoint,
  hops: [],
  trouble: failure('unresolved', 'the name has no address', [look('Check the name', 'getent hosts x')]),
}
const times = (number: number, attempt: HttpAttempt) => Array.from({ length: number }, () => attempt)

/** Several connections through the VIP. */
function connect(
  attempts: readonly HttpAttempt[],
  state: Scenario['state'],
  expected: Expected = {},
): Scenario {
  const { argv = [], ...more } = expected
  return { argv: ['-H', vip, ...argv], facts: { vip: attempts, realServers: [] }, state, ...more }
}

const connections: Scenarios = {
  'all connections are served': connect(times(4, page()), 'OK', {
    names: [endpoint, '4 connections', '0.100 s'],
  }),
  'a quarter of the connections is refused': connect([refused, ...times(3, page())], 'CRITICAL', {
    rules: ['connections-failed'],
    names: [endpoint, '1 of 4', '25 %', '20 %', 'connection refused'],
    hints: ['--realserver'],
  }),
  'a tenth of the connections is refused': connect([refused, ...times(9, page())], 'WARNING', {
    rules: ['connections-failed'],
    names: ['10 %'],
  }),
  'a large share of 404 is only a warning': connect([missing, missing, missing, page()], 'WARNING', {
    rules: ['connections-failed'],
    names: ['75 %', '404 Not Found'],
  }),
  'the failing share is accepted': connect([refused, ...times(9, page())], 'OK', {
    argv: ['--failed-warning', '10', '--failed-critical', '30'],
    names: ['10 %'],
  }),
  'different problems, the most frequent first': connect([missing, refused, refused, page()], 'CRITICAL', {
    rules: ['connections-failed'],
    names: ['2 x connection refused, 1 x 404 Not Found'],
  }),
  'all connections are refused': connect([refused, refused], 'CRITICAL', {
    rules: ['connections-failed'],
    names: ['100 %'],
    hints: ['check_lvs_director --firewall'],
  }),
  'one connection could not be tried': connect([unresolved, ...times(3, page())], 'UNKNOWN', {
    rules: ['cannot-ask'],
    names: ['1 connection'],
    hints: ['getent hosts x'],
  }),
  'one connection could not be tried, one is refused': connect([unresolved, refused, page()], 'CRITICAL', {
    rules: ['connections-failed', 'cannot-ask'],
    names: ['1 of 2', '50 %'],
  }),
  'no connection could be tried': connect(times(3, unresolved), 'UNKNOWN', { rules: ['cannot-ask'] }),
  '--state decides which connections have failed': connect([refused, ...times(3, page())], 'OK', {
    argv: ['--state', 'refused=ok'],
    names: ['4 connections'],
  }),
}

/** One or more connections through the VIP, and one to each real server: 192.0.2.11, .12, … */
function compare(
  through: readonly HttpAttempt[],
  direct: readonly HttpAttempt[],
  state: Scenario['state'],
  expected: Expected = {},
): Scenario {
  const realServers = direct.map((attempt, at) => ({ ...attempt, endpoint: `192.0.2.${11 + at}:80` }))
  const argv = ['-H', vip, '-w', '1', ...realServers.flatMap(({ endpoint: name }) => ['--realserver', name])]
  return { argv, facts: { vip: through, realServers }, state, ...expected }
}

const [one, two] = ['192.0.2.11:80', '192.0.2.12:80']
const failed = { rules: ['vip-failed'] }

const realServers: Scenarios = {
  'seven of nine real servers fail, and one cannot be asked': compare(
    [refused, page()],
    [...times(7, refused), page(), unresolved],
    'CRITICAL',
    { rules: ['vip-failed', 'cannot-ask'], names: ['7 of 8', 'and 2 more'] },
  ),
  'a real server is slow, and so are some connections': compare(
    [slow, page()],
    [slow, page()],
    'WARNING',
    failed,
  ),
  'the VIP and both real servers answer': compare([page()], [page(), page()], 'OK', { names: [endpoint] }),
  'the VIP and its only real server answer': compare([page()], [page()], 'OK'),
  'one of three real servers fails': compare([page()], [page(), refused, page()], 'WARNING', {
    rules: ['realserver-failed'],
    names: [endpoint, '1 of 3', two, 'connection refused'],
    hints: [two, 'ipvsadm -Ln'],
  }),
  'both real servers fail, the VIP answers': compare([page()], [refused, missing], 'WARNING', {
    rules: ['realserver-failed'],
    names: [one, 'connection refused', two, '404 Not Found'],
  }),
  'one real server is slow': compare([page()], [page(), slow], 'WARNING', {
    rules: ['realserver-failed'],
    names: [two, '1.500 s'],
  }),
  'both real servers answer, the VIP does not': compare([refused], [page(), page()], 'CRITICAL', {
    ...failed,
    names: [endpoint, 'connection refused'],
    hints: ['check_lvs_director --firewall'],
  }),
  'the only real server answers, the VIP does not': compare([refused], [page()], 'CRITICAL', failed),
  'both real servers answer, every connection to the VIP is refused': compare(
    [refused, refused],
    [page(), page()],
    'CRITICAL',
    { ...failed, names: ['2 of 2'], hints: ['check_lvs_director'] },
  ),
  'the VIP fails, and one of three real servers': compare([refused], [page(), refused, page()], 'CRITICAL', {
    ...failed,
    names: [endpoint, '1 of 3', two],
    hints: [two],
  }),
  'the VIP and both real servers fail': compare([refused], [refused, refused], 'CRITICAL', {
    ...failed,
    names: [endpoint, one, two],
    hints: [one, two],
  }),
  'the VIP answers 404, its real server answers': compare([missing], [page()], 'WARNING', {
    ...failed,
    names: ['404 Not Found'],
  }),
  'one real server could not be asked': compare([page()], [page(), unresolved], 'UNKNOWN', {
    rules: ['cannot-ask'],
    names: [two],
    hints: ['getent hosts x'],
  }),
  'no real server could be asked': compare([page()], [unresolved], 'UNKNOWN', {
    rules: ['cannot-ask'],
    names: [one],
  }),
  'no real server could be asked, and the VIP fails': compare([refused], [unresolved], 'CRITICAL', {
    rules: ['vip-failed', 'cannot-ask'],
    names: [endpoint],
  }),
  'the VIP could not be asked': compare([unresolved], [page()], 'UNKNOWN', { rules: ['cannot-ask'] }),
  'one of two connections could not be tried, the real server answers': compare(
    [unresolved, page()],
    [page()],
    'UNKNOWN',
    { rules: ['cannot-ask'], names: ['1 connection'] },
  ),
  'half of the connections fail, and one of two real servers': compare(
    [refused, page()],
    [page(), refused],
    'CRITICAL',
    { ...failed, names: ['1 of 2', two], hints: [two, 'health check'] },
  ),
  'every connection fails, and one of two real servers': compare(
    [refused, refused],
    [page(), refused],
    'CRITICAL',
    { ...failed, hints: ['check_lvs_director'] },
  ),
  'half of the connections fail, both real servers answer': compare(
    [refused, page()],
    [page(), page()],
    'CRITICAL',
    { ...failed, names: ['1 of 2'], hints: [`--vip ${vip} -p 80`, 'check_ipvs_drift'] },
  ),
  'half of the connections are refused, which a slow real server does not explain': compare(
    [refused, page()],
    [page(), slow],
    'CRITICAL',
    failed,
  ),
}

/** This host has the VIP itself. */
function onHolder(scenario: Scenario, own: Partial<OwnVip>): Scenario {
  const master: OwnVip = { address: vip, interface: 'eth0', quiet: false, ordinary: false, ipvs: 'nothing' }
  return { ...scenario, facts: { ...(scenario.facts as object), own: { ...master, ...own } } }
}

const onLo = { interface: 'lo', quiet: true }
const itself = { rules: ['asked-itself'], names: [vip, 'eth0'], hints: ['monitoring host'] }

const holders: Scenarios = {
  'on the director with DR: both real servers answer, the VIP does not': onHolder(
    compare([refused], [page(), page()], 'UNKNOWN', itself),
    { ipvs: 'direct' },
  ),
  'on the director, whose IPVS has only firewall marks': onHolder(compare([refused], [], 'UNKNOWN', itself), {
    ipvs: 'marks',
  }),
  'on the director with DR: one of two real servers fails': onHolder(
    compare([refused], [page(), refused], 'UNKNOWN', {
      ...itself,
      rules: ['asked-itself', 'realserver-failed'],
    }),
    { ipvs: 'direct' },
  ),
  'on the director with DR: both real servers fail': onHolder(
    compare([refused], [refused, refused], 'CRITICAL', failed),
    { ipvs: 'direct' },
  ),
  'on the director with NAT: its connections reach the real servers': onHolder(
    compare([page()], [page()], 'OK'),
    { ipvs: 'NAT' },
  ),
  'on a real server: its own service answers': onHolder(
    compare([page()], [], 'UNKNOWN', { rules: ['asked-itself'], names: [vip, 'lo'] }),
    onLo,
  ),
  'on a host with HAProxy instead of IPVS, which answers': onHolder(compare([page()], [page()], 'OK'), {}),
  'on a host with HAProxy, which does not run': onHolder(
    compare([refused], [], 'CRITICAL', { rules: ['refused'] }),
    {},
  ),
  'on a host without IPVS: both real servers answer, the VIP does not': onHolder(
    compare([refused], [page(), page()], 'UNKNOWN', itself),
    {},
  ),
}

/** The VIP does not answer, and the check has looked at the path of this host. */
function lookFrom(hop: FirstHop, scenario: Scenario): Scenario {
  return { ...scenario, facts: { ...(scenario.facts as object), firstHop: hop } }
}

const silentVip = trouble('timeout', 'no answer within 10 s')
const unreachable = trouble('unreachable', 'no route to host')
const ownFault = { rules: ['own-network'] }

const hops: Scenarios = {
  'the monitoring host has no route': lookFrom(
    firstHops.noRoute,
    compare([unreachable], [page()], 'UNKNOWN', { ...ownFault, hints: [`ip route show match ${vip}`] }),
  ),
  'the monitoring host has a blackhole route': lookFrom(
    firstHops.blackhole,
    compare([unreachable], [], 'UNKNOWN', { ...ownFault, names: ['blackhole'] }),
  ),
  'the monitoring host sends to a wrong router': lookFrom(
    firstHops.wrongRouter,
    compare([silentVip, silentVip], [page(), page()], 'UNKNOWN', {
      ...ownFault,
      names: ['192.0.2.66', 'eth0'],
      hints: [`ip route del ${vip} via 192.0.2.66 dev eth0`],
    }),
  ),
  'the router of the monitoring host is silent, so the real servers are too': lookFrom(
    firstHops.silentRouter,
    compare([unreachable], [unreachable, unreachable], 'UNKNOWN', { ...ownFault, names: ['192.0.2.1 '] }),
  ),
  'the monitoring host has a wrong permanent neighbour entry': lookFrom(
    firstHops.wrongEntry,
    compare([silentVip], [page()], 'UNKNOWN', {
      ...ownFault,
      names: ['00:00:5e:00:53:77', '00:00:5e:00:53:d1'],
      hints: [`ip neigh del ${vip} dev eth0`],
    }),
  ),
  'the route is strange, but nothing proves that it is wrong': lookFrom(
    firstHops.strangeRouter,
    compare([silentVip], [page()], 'CRITICAL', {
      ...failed,
      hints: [`ip route get ${vip}`, 'check_lvs_director --firewall'],
    }),
  ),
  'no director has the VIP': lookFrom(
    firstHops.nobody,
    compare([unreachable], [page(), page()], 'CRITICAL', {
      ...failed,
      names: [`no host on eth0 answers for ${vip}`],
      hints: ['both directors: check_lvs_director'],
    }),
  ),
  'the VIP is near, and it refuses': lookFrom(
    firstHops.near,
    compare([refused], [page(), page()], 'CRITICAL', {
      ...failed,
      hints: ['check_ipvs_drift', 'check_lvs_director --firewall'],
    }),
  ),
}

/** An answer over TLS, with a certificate that expires in so many days. */
const signed = (daysLeft: number) => {
  const connected = secured(daysLeft)
  return page({
    connection: {
      ...connected,
      tls: { ...connected.tls, validTo: `2026-12-${17 + daysLeft}T00:00:00Z` } as TlsFacts,
    },
  })
}
const watched = (scenario: Scenario): Scenario => ({
  ...scenario,
  argv: [...(scenario.argv ?? []), '-C', '30,14'],
})
const expires = { rules: ['certificate-expires'] }

const certificates: Scenarios = {
  'one of two real servers still has the expired certificate, and the VIP led to the other one': watched(
    compare([signed(90)], [signed(90), signed(-3)], 'CRITICAL', {
      ...expires,
      names: [two, 'expired 3 days ago', one],
      hints: ['to 192.0.2.12,'],
    }),
  ),
  'one of two real servers still has the expired certificate, and the VIP led to both': watched(
    compare([signed(-3), signed(90)], [signed(90), signed(-3)], 'CRITICAL', {
      ...expires,
      names: [two, one],
    }),
  ),
  'one of five real servers has a certificate that expires soon': watched(
    compare([signed(90)], [signed(20), ...[1, 2, 3, 4].map(() => signed(90))], 'WARNING', {
      ...expires,
      names: [one, '20 days'],
    }),
  ),
  'both real servers have the expired certificate': watched(
    compare([signed(-3)], [signed(-3), signed(-3)], 'CRITICAL', { ...expires, names: [one, two, '3 days'] }),
  ),
  'half of the connections get the expired certificate': watched(
    connect([signed(-3), signed(90)], 'CRITICAL', {
      rules: ['connections-failed'],
      names: ['1 of 2 certificates', '3 days'],
      hints: ['--realserver'],
    }),
  ),
}

export const serviceScenarios: Scenarios = {
  ...connections,
  ...realServers,
  ...holders,
  ...hops,
  ...certificates,
}
