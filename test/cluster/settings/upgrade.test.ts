import { expect, test } from 'vitest'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { listChanges } from '../../../lib/cluster/model/group/suspects/recent-changes.ts'
import type { SettingsSection } from '../../../lib/cluster/wire/settings/schema.ts'
import { Monitor, section } from './support.ts'

test('the renamed section of a proxy replaces that of 0.12.0, without a change', async () => {
  const monitor = new Monitor()
  const look = (name: string, value: string) =>
    monitor.look('reload', { d1: [{ ...section('proxy', { use_backend: value }), name }] })
  await look('configuration of HAProxy', 'a if { … }')
  await look('config of HAProxy', 'a if { hdr(host) a.example }')
  const { settings } = makeCluster(await monitor.look('reload', { d1: 'silent' }))
  expect(settings.readJournal('d1')?.changes).toEqual([])
  expect(settings.of('d1').sections.filter(({ kind }) => kind === 'proxy')).toMatchObject([
    { name: 'config of HAProxy' },
  ])
})

const older = (value: string) => [{ ...section('proxy', { mode: value }), name: 'configuration of HAProxy' }]
const newer = (value: string) => [{ ...section('proxy', { mode: value }), name: 'config of HAProxy' }]

test('a pair with one older agent does not differ, but shows the gap', async () => {
  const { settings } = makeCluster(await new Monitor().look('reload', { d1: older('…'), d2: newer('tcp') }))
  expect(settings.compare(settings.of('d1'), settings.of('d2'))).toMatchObject({
    differences: [],
    gaps: [{ host: 'd1', section: 'config of HAProxy', reason: expect.stringContaining('0.12.0') }],
  })
})

test('a change of such a pair is one change, outlasts the upgrade, and can be undone', async () => {
  const monitor = new Monitor()
  const list = async (d1: SettingsSection[], d2: SettingsSection[]) =>
    listChanges(['d1', 'd2'], 0, makeCluster(await monitor.look('reload', { d1, d2 })))
  const expected = [{ hosts: ['d1', 'd2'], before: 'tcp', after: 'http' }]
  await list(older('tcp'), newer('tcp'))
  expect(await list(older('http'), newer('http'))).toMatchObject(expected)
  expect(await list(newer('http'), newer('http'))).toMatchObject(expected)
  expect(await list(newer('tcp'), newer('tcp'))).toEqual([])
})
