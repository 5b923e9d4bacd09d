import { expect, test } from 'vitest'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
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
