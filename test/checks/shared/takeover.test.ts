import { expect, test } from 'vitest'
import { isStandbyOfAll, trackTakeover } from '../../../lib/checks/shared/takeover/gather.ts'
import type { Interface } from '../../../lib/host/network/parse/interface.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import type { Process } from '../../../lib/host/system/parse/processes.ts'
import { modelOf } from '../../cluster/description/support.ts'
import { askWhatIf, judgeAgain } from '../../lab/runner/answers.ts'
import { readRecording } from '../../lab/runner/recordings.ts'
import { makeStateDirectory } from '../../support/probes.ts'

const vip: string = '192.0.2.10'

/** Each step is a run, a minute after the last one: M is the MASTER and S the standby, + has the part and - lacks it. */
async function play(steps: string, files = new Map<string, string>()): Promise<string | undefined> {
  const probes = { store: makeStateDirectory(files) } as Probes
  let [now, pid, by, seen] = [0, 1, 'notify /bin/a', undefined as string | undefined]
  for (const step of steps.split(' ')) {
    if (step === 'restart') pid++
    else if (step === 'edit') by = 'notify /bin/b'
    else if (step === 'soon') now -= 55_000
    else {
      now += 60_000
      const keepalived = { pid, started: 0 } as Process
      const part = { name: 'table', by, isStandby: step[0] === 'S', works: step[1] === '+', keepalived }
      seen = (await trackTakeover('', [part], now, probes)).table?.seen
    }
  }
  return seen
}

test.each([
  ['a first run', 'S-', 'never'],
  ['a failover has set it up', 'S- M+ S-', 'at a failover'],
  ['the script is slow to remove it', 'S- M+ S+ soon S+ S-', 'at a failover'],
  ['the evidence survives a restart', 'S- M+ restart S-', 'at a failover'],
  ['the evidence survives a crash on the MASTER', 'S- M+ M- S-', 'at a failover'],
  ['only its removal was seen', 'M+ S-', 'never'],
  ['somebody has repaired the new MASTER', 'S- M- M+ S-', 'never'],
  ['a later failover has failed', 'S- M+ S- M- S-', 'never'],
  ['another script', 'S- M+ S- edit S-', 'never'],
  ['it has worked on the standby', 'S+ S- S-', 'on the standby'],
  ['it has stayed on a former MASTER', 'S- M+ S+ S+ S-', 'on the standby'],
  ['a repair just before a failover', 'S+ S- M+ S-', 'never'],
  ['a restart of keepalived', 'S+ restart S-', 'never'],
])('%s: %s', async (_, steps, seen) => {
  expect(await play(steps)).toBe(seen)
})

test('the file of the first release with evidence still counts', async () => {
  const files = new Map([['takeover-3249508807', '[{"last":"master","proven":120000}]']])
  expect(await play('S-', files)).toBe('at a failover')
})

test.each([
  ['dummy0', true],
  ['eth0', false],
])('with the VIP on %s, a director is a standby: %s', (holder, isStandby) => {
  const { instances } = modelOf(
    `vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 1\nvirtual_ipaddress {\n${vip}\n}\n}\n`,
  )
  const interfaces = ['eth0', 'dummy0'].map(
    name => ({ name, addresses: name === holder ? [{ address: vip }] : [] }) as unknown as Interface,
  )
  expect(isStandbyOfAll(instances, interfaces)).toBe(isStandby)
})

test.each([
  ['dr-redirect-on-standby', 'check_lvs_director'],
  ['dr-table-on-master', 'check_ipvs_drift'],
])('the standby of %s is only OK for %s with the declaration', async (shape, check) => {
  const { answers = [] } = readRecording(`shapes/${shape}/healthy`)
  const [call] = answers.filter(({ by, user }) => by === `lvs2: ${check}` && user === 'root')
  if (call === undefined) throw new Error(`${shape} lacks the call`)
  expect((await judgeAgain(call)).text).toMatch(/^[A-Z ]+ OK/)
  expect((await judgeAgain({ ...call, words: [check] })).text).toMatch(
    /^[A-Z ]+ WARNING.*--state takeover-unproven=ok/s,
  )
})

test.each([
  ['dr-table-on-master', 'Only a failover shows whether notify_master'],
  ['dr-redirect-on-standby', 'may remove that rule'],
])('what-if cannot tell for %s, until the user has tested a failover', async (shape, reason) => {
  const look: string = readRecording(`shapes/${shape}/healthy`).looks.ssh ?? ''
  const saved = JSON.parse(look)
  const tested: string = JSON.stringify({ ...saved, snapshot: { ...saved.snapshot, failoverTested: [vip] } })
  const ask = (text: string): Promise<string> => askWhatIf(text, ['--fail', 'lvs1'])
  expect(await ask(look)).toMatch(new RegExp(`^cannot tell.*\nbecause: .*${reason}.*\n.*failover-tested`))
  expect(await ask(tested)).toMatch(/^(safe|degraded)/)
})
