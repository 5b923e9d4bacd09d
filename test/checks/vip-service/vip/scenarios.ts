import type { LocallyBoundVip } from '../../../../lib/checks/shared/requests/facts.ts'
import type { FirstHop } from '../../../../lib/host/network/probe/first-hop.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { firstHops } from '../../vip-ping/first-hops.ts'
import { page, refused, trouble, vip } from '../attempts.ts'
import { compare, connect, endpoint, failed, missing, times, unresolved } from '../connections.ts'

const connections: Scenarios = {
  'all connections are served': connect(times(4, page()), 'OK', {
    names: [endpoint, '4 connections', '0.100 s'],
  }),
  'a quarter of the connections is refused': connect([refused, ...times(3, page())], 'CRITICAL', {
    rules: ['connections-failed'],
    names: [endpoint, '1 of 4', '25 %', '20 %', 'connection refused'],
    hints: ['--realserver'],
  }),
  'the directors serve the port themselves, and refuse': connect([refused], 'CRITICAL', {
    argv: ['--on-directors'],
    rules: ['refused'],
    hints: [`check_lvs_realserver --local-service ${endpoint}`],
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
  'no threshold accepts that all connections fail': connect([refused, refused], 'CRITICAL', {
    argv: ['--failed-warning', '100', '--failed-critical', '100'],
    rules: ['connections-failed'],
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

/** This host has the VIP itself. */
function onHolder(scenario: Scenario, own: Partial<LocallyBoundVip>): Scenario {
  const master: LocallyBoundVip = {
    address: vip,
    interface: 'eth0',
    quiet: false,
    ordinary: false,
    ipvs: 'nothing',
  }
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
      hints: ['check_lvs_director --firewall'],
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

export const vipScenarios: Scenarios = { ...connections, ...holders, ...hops }
