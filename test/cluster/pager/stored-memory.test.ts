import { expect, test } from 'vitest'
import { check } from '../../../lib/cluster/checks/lvs-cluster.ts'
import { saveAlarmState } from '../../../lib/cluster/save/alarm-state.ts'
import { memoryLabel, previousResults } from '../../../lib/cluster/wire/alarm-state.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { state } from '../../../lib/plugin/result/finding.ts'
import { readCall } from '../../../lib/plugin/run/call.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'
import { healthy } from '../support.ts'
import { ask, withPorts } from './support.ts'

/** The last line of an alarm. Without `files`, the store fails. */
async function alarm(words: readonly string[], files?: Map<string, string>, now = 0) {
  const call = readCall(check, [
    '--site',
    'shop.yaml',
    '--about',
    'clients',
    '--previous',
    'HARD,0,OK,OK,OK,',
    ...words,
  ])
  if ('exitCode' in call) throw new Error(call.stdout)
  const store: Probes['store'] = {
    ...deafProbes.store,
    write: async (name, text) => (files?.set(name, text) ? success(name) : failure('denied', 'full')),
    list: async () => [...(files?.keys() ?? [])].map(name => ({ name, bytes: 1 })),
    remove: async name => void files?.delete(name),
  }
  const finding = await call.mode.judge({ snapshot: withPorts({ 80: 'refused' }) }, call.values)
  return (await call.mode.store?.(finding, call.values, { ...deafProbes, store }, now))?.memory
}

const receipt = 'checked at 1970-01-01 00:00:00.000 UTC'

test('with --memory, the store gets the line, and keeps 20 of them', async () => {
  const files = new Map<string, string>()
  expect(await alarm(['--memory', 'shop'], files)).toBe(receipt)
  expect([...files.values()]).toEqual([await alarm([])])
  for (let now = 1; now < 30; now++) await alarm(['--memory', 'shop'], files, now)
  expect(files.size).toBe(20)
})

test.each([
  ['a released call', [], new Map()],
  ['a zone with two nodes', ['--memory', ''], new Map()],
  ['a full disk', ['--memory', 'shop'], undefined],
])('%s still gets the line', async (_, words, files) => {
  expect(await alarm(words, files)).toMatch(/^for the next check: [\w-]{40}/)
})

test.each([
  ['/var/tmp/lvs-checks-7', '/var/tmp/systemd-private-1a-lvs-checks@nagios.service-b2/tmp', false],
  ['/var/tmp/lvs-checks-7', '/', true],
  ['/var/cache/lvs-checks/user-7', '/var/tmp/systemd-private-1a-lvs-checks@nagios.service-b2/tmp', true],
])('a file in %s, with /var/tmp from %s, gets a receipt: %s', async (directory, source, hasReceipt) => {
  const probes: Probes = {
    ...deafProbes,
    store: { ...makeStateDirectory(), write: async name => success(`${directory}/${name}`) },
    readFile: async () => success(Buffer.from(`61 40 8:1 ${source} /var/tmp rw - ext4 /dev/sda1 rw\n`)),
  }
  const finding = { ...state('CRITICAL', 'down'), memory: `${memoryLabel}abc` }
  const saved = await saveAlarmState(finding, { memory: 'shop', about: 'clients' } as never, probes, 0)
  expect(saved.memory).toBe(hasReceipt ? receipt : finding.memory)
})

test('only a line of its own is a receipt', () => {
  const read = (output: string) => previousResults.parse(`HARD,1,CRITICAL,OK,OK,${output}`)?.receipt
  expect([receipt, `hint: a\\n${receipt}\\n`, `a name, ${receipt}`].map(read)).toEqual([
    receipt,
    receipt,
    undefined,
  ])
})

test('a numbered service with another store does not stay silent', () => {
  const previous = `HARD,1,CRITICAL,OK,OK,${receipt}`
  expect(ask(healthy, '--about', 'clients', '--alarm', '2', '--previous', previous).state).toBe('UNKNOWN')
})
