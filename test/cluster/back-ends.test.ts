import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parts } from '../../lib/checks/registry.ts'
import { runStatus } from '../../lib/cluster/commands/status/command.ts'
import { runWhatIf } from '../../lib/cluster/commands/what-if/command.ts'
import { makeCluster } from '../../lib/cluster/model/cluster.ts'
import { readSavedSnapshot } from '../../lib/cluster/wire/saved-snapshot.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { pairRecordings } from '../lab/runner/recorded.ts'
import { ask } from './pager/support.ts'

/** `status --save` wrote these looks at a pair with a real HAProxy. */
const pathOf = (name: string) => `${import.meta.dirname}/../fixtures/proxy/look-${name}.json`

function readSnapshot(name: string) {
  const saved = readSavedSnapshot(readFileSync(pathOf(name), 'utf8'))
  if (!saved.ok) throw new Error(saved.text)
  return saved.value.snapshot
}

async function run(command: typeof runStatus, name: string, ...words: string[]): Promise<string> {
  const program = { checks: parts, probes: realProbes, siteDirectory: '/none', colour: false }
  return (await command(['--from', pathOf(name), ...words], new AbortController().signal, program)).stdout
}

test.each([
  ['both-up', [], 'OK', 'OK'],
  ['app2-down', [], 'OK', 'WARNING'],
  ['app2-down', ['--planned', 'app2'], 'OK', 'OK'],
  ['app2-down', ['--planned', '192.0.2.32'], 'OK', 'OK'],
  ['app2-down', ['--planned', 'app1'], 'OK', 'WARNING'],
  ['both-down', [], 'CRITICAL', 'OK'],
  ['both-down', ['--planned', 'app1', '--planned', 'app2'], 'CRITICAL', 'OK'],
])('at most one service notifies: %s %j', (name, words, ...states) => {
  const snapshot = readSnapshot(name)
  expect(['clients', 'redundancy'].map(about => ask(snapshot, '--about', about, ...words).state)).toEqual(
    states,
  )
})

test('the first line names each backend once, for both directors', async () => {
  expect(await run(runStatus, 'app2-down')).toMatch(
    /Backend app2 \(192.0.2.32:80\) is down on d1 and d2: connection refused for \d+ s. app1 serves all clients\n/,
  )
  expect(await run(runStatus, 'both-down')).toMatch(
    / 192.0.2.10:80 and :443\. d1 and d2 cannot use backends app1 and app2: connection refused\n/,
  )
})

test('the metrics have the backends', async () => {
  const metrics = await run(runStatus, 'app2-down', '--output', 'prometheus')
  const values = [...metrics.matchAll(/^lvs_real_server_up.*host="d1".*:443",real_server="(\w+)".* (\d)$/gm)]
  expect(values.map(([, name, value]) => `${name} ${value}`)).toEqual(['app1 1', 'app2 0'])
})

test('what-if plays the death of each backend', async () => {
  expect(await run(runWhatIf, 'both-up')).toMatch(/^app1 dies +safe .*\napp2 dies +safe /m)
  expect(await run(runWhatIf, 'app2-down')).toMatch(
    /not safe: if app1 dies.*\nbecause: app1 is the last working/,
  )
})

test('what-if --stop prints commands that a shell accepts', async () => {
  expect(await run(runWhatIf, 'both-up', '--stop', 'app2')).toMatch(
    /next +On d1 and d2, .*: echo 'set server web\/app2 state drain' \| socat - \/run\/haproxy\/admin.sock\n/,
  )
  expect(await run(runWhatIf, 'app2-down', '--stop', 'app1')).toMatch(/not safe: if you stop app1/)
})

test('a backend with another address on one director gets no fix, because either address may be intended', () => {
  const [fault] = makeCluster(pairRecordings.open('master-answers-503')).faults
  expect(fault?.cause.actions).toMatchObject([{ kind: 'look', command: expect.stringContaining('-p 9081') }])
})
