import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/ipvs-drift/check.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { metricsOf } from '../../../lib/plugin/result/finding.ts'
import { judge } from '../../support/scenario.ts'
import { asRoot, procOfWeb, withGlobal } from './settings.ts'
import { first, onDirector, onHost, real, virtual, web } from './situations.ts'
import { table, withTwin } from './sorry-servers.ts'

const having = (own: string, ofServer = '') =>
  virtual('192.0.2.10 80', own, real('192.0.2.11 80', ofServer), real('192.0.2.12 80'))
const asUser = (config: string, proc = procOfWeb) => onHost({ config, files: { '/proc/net/ip_vs': proc } })
const withTunnels = procOfWeb.replaceAll('Route ', 'Tunnel')
const noIpvsadm = { 'ipvsadm -Sn': failure('missing', 'ipvsadm is not installed') }

test.each([
  ['a plain file', asUser(web), []],
  ['IPIP', asUser(having('lb_kind TUN'), withTunnels), []],
  ['GRE', asUser(having('lb_kind TUN type gre'), withTunnels), ['tunnel types']],
  ['a flag and a threshold', asUser(having('flag-1', 'uthreshold 9')), ['thresholds and scheduler flags']],
  ['timeouts', asUser(withGlobal('lvs_timeouts tcp 60')), ['lvs_timeouts']],
  ['a sync daemon', asUser(withGlobal('lvs_sync_daemon eth0')), ['the options of the sync daemon']],
  ['root without ipvsadm, and a plain file', asRoot(web, noIpvsadm), []],
  [
    'root, and ipvsadm fails',
    asRoot(web, { 'ipvsadm -Ln --thresholds': { exitCode: 2 } }),
    ['the settings that only ipvsadm shows'],
  ],
  ['root without ipvsadm, and a flag', asRoot(having('flag-1'), noIpvsadm), ['scheduler flags']],
])('%s: the result is OK, and names what the check cannot read', async (_, situation, subjects) => {
  const { state, unchecked = [] } = await judge(check, situation)
  expect(state).toBe('OK')
  expect(unchecked.map(({ subject }) => subject)).toEqual(subjects)
  for (const { actions } of unchecked) expect(actions).toHaveLength(1)
})

test('without health checks, the role of a twin is not checked', async () => {
  const { state, unchecked } = await judge(check, onDirector(withTwin(), table(first)))
  expect(state).toBe('WARNING')
  expect(unchecked).toMatchObject([{ subject: 'whether 192.0.2.10:80 TCP uses its sorry server' }])
})

test.each([
  ['a sorry server is not up', onDirector(withTwin(['quorum 2']), table(first)), 'real_servers_up', 0],
  ['root also gets the connections', asRoot(web), 'active_connections', 4],
])('performance data: %s', async (_, situation, label, value) => {
  expect(metricsOf(await judge(check, situation))).toContainEqual(expect.objectContaining({ label, value }))
})
