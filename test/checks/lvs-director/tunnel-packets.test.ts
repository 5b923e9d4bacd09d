import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/lvs-director/check.ts'
import { judge } from '../../support/scenario.ts'
import { filtered, tunnelled } from './filters.ts'

test.each([
  [{ type: 'gre' }, '-p gre', 'CRITICAL'],
  [{ type: 'gre' }, '-p ipencap', 'OK'],
  [{ type: 'gue', port: 6080 }, '-p udp -m udp --dport 6080', 'CRITICAL'],
  [{ type: 'gue', port: 6080 }, '-p ipencap', 'OK'],
] as const)('with the tunnel %j, a rule that drops %s is %s', async (tunnel, match, state) => {
  const servers = tunnelled.servers.map(server => ({ ...server, tunnel }))
  const facts = filtered({ services: [{ ...tunnelled, servers }] }, `filter -A OUTPUT ${match} -j DROP`)
  expect((await judge(check, { facts })).state).toBe(state)
})
