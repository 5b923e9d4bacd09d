import type { Scenarios } from '../../../support/scenario.ts'
import { page, refused, vip } from '../attempts.ts'

import { compare, endpoint, failed, missing, one, slow, times, two, unresolved } from '../connections.ts'

export const realServerScenarios: Scenarios = {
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
