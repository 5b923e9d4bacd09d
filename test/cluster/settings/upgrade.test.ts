import { expect, test } from 'vitest'
import { makeCluster } from '../../../lib/cluster/model/cluster.ts'
import { Monitor, section } from './support.ts'

test('the renamed section of a proxy is no change against that of 0.12.0', async () => {
  const monitor = new Monitor()
  const look = (name: string, value: string) =>
    monitor.look('reload', { d1: [{ ...section('proxy', { use_backend: value }), name }] })
  await look('configuration of HAProxy', 'a if { … }')
  await look('config of HAProxy', 'a if { hdr(host) a.example }')
  const { settings } = makeCluster(await monitor.look('reload', { d1: 'silent' }))
  expect(settings.readJournal('d1')?.changes).toEqual([])
})

const older = (value: string) => [{ ...section('proxy', { mode: value }), name: 'configuration of HAProxy' }]
const newer = (value: string) => [{ ...section('proxy', { mode: value }), name: 'config of HAProxy' }]

test('a pair with one older agent does not differ, but shows the gap', async () => {
  const { settings } = makeCluster(await new Monitor().look('reload', { d1: older('…'), d2: newer('tcp') }))
  expect(settings.compare(settings.of('d1'), settings.of('d2'))).toMatchObject({
    differences: [],
    gaps: expect.arrayContaining([expect.objectContaining({ host: 'd1', section: 'config of HAProxy' })]),
  })
})
