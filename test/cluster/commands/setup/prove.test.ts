import { expect, test } from 'vitest'
import type { LastResult } from '../../../../lib/cluster/commands/setup/verify/clients.ts'
import {
  awaitResults,
  type ServiceToVerify,
  verifyServices,
} from '../../../../lib/cluster/commands/setup/verify/verify-services.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import { deafProbes, makeStateDirectory } from '../../../support/probes.ts'

test('only a new OK proves an agent', async () => {
  const now: number = Math.floor(Date.now() / 1000)
  const good: LastResult = { host: 'good', service: 'Agent', state: 0, time: now + 100, output: 'OK' }
  const all: LastResult[] = [
    good,
    { ...good, service: 'Director', state: 2 },
    { ...good, host: 'old', time: now - 1 },
    { ...good, host: 'silent', state: 3, output: 'no answer' },
  ]
  const agents: ServiceToVerify[] = ['good', 'old', 'silent', 'lost', 'former'].map(name => ({
    host: name,
    service: 'Agent',
    mayBeMissing: name === 'former' || name === 'silent',
  }))
  const { failures } = await awaitResults(
    { read: async () => all, send: async () => undefined },
    agents,
    AbortSignal.abort(),
  )
  expect(failures).toEqual([
    'old: its service Agent was not checked in time',
    'silent: no answer',
    'lost: its service Agent is missing',
  ])
})

test('an earlier result that cannot be removed fails the proof', async () => {
  const store = { ...makeStateDirectory(), remove: async () => failure('denied', 'read-only') }
  const { failures } = await verifyServices(
    {
      format: 'nagios',
      source: '/missing.cfg',
      site: '/shop.yaml',
      services: [{ host: 'lvs1', service: 'Agent', address: '192.0.2.1' }],
      interval: 1,
    },
    { ...deafProbes, store },
    new AbortController().signal,
  )
  expect(failures).toEqual(['lvs1: cannot remove its earlier result: read-only'])
})

test('a problem may settle, and its check is not forced again', async () => {
  let reads = 0
  const sent: string[] = []
  const read = async (): Promise<LastResult[]> => [
    { host: 'vip', service: 'Pool', state: ++reads < 3 ? 3 : 0, time: Date.now(), output: '' },
  ]
  const { results, failures } = await awaitResults(
    { read, send: async command => void sent.push(command) },
    [{ host: 'vip', service: 'Pool' }],
    new AbortController().signal,
    60,
  )
  expect(results.map(({ state }) => state)).toEqual([0])
  expect([failures, sent]).toEqual([[], []])
})
