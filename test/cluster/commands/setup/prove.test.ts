import { expect, test } from 'vitest'
import { failure } from '../../../../lib/checks/probe/outcome.ts'
import type { LastResult } from '../../../../lib/cluster/commands/setup/verify/verify-agents.ts'
import {
  type AgentToVerify,
  awaitResults,
  verifyAgents,
} from '../../../../lib/cluster/commands/setup/verify/verify-agents.ts'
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
  const agents: AgentToVerify[] = ['good', 'old', 'silent', 'lost', 'former'].map(name => ({
    name,
    address: name,
    mayLackService: name === 'former' || name === 'silent',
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
  const { failures } = await verifyAgents(
    {
      format: 'nagios',
      source: '/missing.cfg',
      site: '/shop.yaml',
      agents: [{ name: 'lvs1', address: '192.0.2.1', mayLackService: false }],
      seconds: 1,
    },
    { ...deafProbes, store },
    new AbortController().signal,
  )
  expect(failures).toEqual(['lvs1: cannot remove its earlier result: read-only'])
})
