/** Snapshots of a pair with settings, before and after a failover. */

import { packSettings } from '../../../lib/cluster/wire/settings/pack.ts'
import type { SettingsSection } from '../../../lib/cluster/wire/settings/schema.ts'
import type { Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import type { Setting } from '../../../lib/host/data/setting.ts'
import { balancing, type Director, pair, stopped, vip } from '../lvs-failover/cluster.ts'
import { lookAt } from '../saved-snapshots.ts'

export const start: number = new Date(2026, 2, 14, 12).getTime()

export function makeSection(
  name: string,
  kind: SettingsSection['kind'],
  ...settings: readonly Setting[]
): SettingsSection {
  return { name, kind, used: packSettings(settings) }
}

export const config: SettingsSection = {
  ...makeSection('keepalived.conf', 'keepalived', { name: 'priority', value: '100', isOwn: true }),
  scripts: 1,
}
export const links = (mtu: string): SettingsSection =>
  makeSection('links', 'link', { name: 'MTU', value: mtu })
export const kernel = (boot: string): SettingsSection =>
  makeSection('kernel', 'program', { name: 'start', value: boot, isOwn: true })
export const table = (method: string, ...servers: readonly string[]): SettingsSection =>
  makeSection(
    'IPVS table',
    'ipvs',
    ...servers.map(value => ({
      name: 'real server',
      value,
      block: [{ name: 'forwarding method', value: method }],
    })),
  )

/** A pair with SNAT. */
export async function see(first: Partial<Director> = {}, second: Partial<Director> = {}): Promise<Snapshot> {
  const snapshot: Snapshot = await lookAt(
    pair(balancing({ method: 'NAT' }), first, second),
    `services: { "${vip}:80": { check: tcp } }\n`,
  )
  const views = ['lvs1', 'lvs2', 'web1', 'web2'].map(host => ({
    ...snapshot.views.find(each => each.host === host),
    host,
    kernel: { settings: {}, services: [] },
    settings: [
      links('1500'),
      kernel('@1'),
      ...(host.startsWith('lvs') ? [config, table('NAT', 'a', 'b')] : []),
    ],
  }))
  const reports = snapshot.reports.map(each =>
    each.host.startsWith('web') ? { ...each, observed: { ...each.observed, usesGatewayVip: false } } : each,
  )
  return { ...snapshot, views, reports }
}

export const master: Partial<Director> = {
  role: 'MASTER',
  instance: { past: { upsets: [], master: { kind: 'failover', since: start + 30_000 } } },
}
export const healthy: Snapshot = await see()
export const afterStop: Snapshot = await see(stopped, master)
