/** The scenarios show that such a standby is quiet. Here, its facts lose what excuses it. */
import { expect, test } from 'vitest'
import type { Interface } from '../../../lib/checks/parsers/host/interface.ts'
import { findStandbyScript } from '../../../lib/checks/shared/standby-script.ts'
import { modelOf } from '../../cluster/description/support.ts'
import { askWhatIf, judgeAgain } from '../../lab/runner/answers.ts'
import { readRecording } from '../../lab/runner/recordings.ts'
import { type Edit, known } from '../lvs-director/edits.ts'

const vip: string = '192.0.2.10'

async function judgeStandby(shape: string, ...edits: readonly Edit[]): Promise<string> {
  const call = readRecording(`shapes/${shape}/healthy`).answers?.find(
    ({ by, user }) => by === 'lvs2: check_lvs_director' && user === 'root',
  )
  if (call === undefined) throw new Error(`${shape} lacks the call`)
  for (const edit of edits) edit((call.facts as { local: Parameters<Edit>[0] }).local)
  return (await judgeAgain(call)).text
}

const removeScript: Edit = facts => {
  for (const { candidate } of known(facts.expected).instances) delete candidate?.notify
}
const addVip: Edit = facts => {
  const holding = { address: vip, interface: 'eth0', prefix: 32, quiet: false, dadFailed: false }
  known(facts.network).holdings.push(holding)
}
const emptyTable: Edit = facts => void Object.assign(known(facts.ipvs), { services: 0, destinations: 0 })

test.each([
  ['a REDIRECT rule', 'dr-redirect-on-standby', [], 'not to IPVS'],
  ['an empty table', 'dr-redirect-on-standby', [emptyTable], 'the IPVS table is empty, expected'],
  ['an include of /dev/null', 'dr-table-on-master', [], 'not a regular non-executable file'],
])('%s is a problem without the script, and on the MASTER', async (_, shape, edits, problem) => {
  expect(await judgeStandby(shape, ...edits)).not.toContain(problem)
  expect(await judgeStandby(shape, ...edits, removeScript)).toContain(problem)
  expect(await judgeStandby(shape, ...edits, addVip)).toContain(problem)
})

test.each([
  ['notify_master /bin/fill', 'dummy0', '/bin/fill'],
  ['notify_master /bin/fill', 'eth0', undefined],
  ['notify_backup /bin/fill', 'dummy0', undefined],
])('with %s and the VIP on %s, the awaited script is %s', (line, holder, program) => {
  const { instances } = modelOf(
    `vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 1\n${line}\nvirtual_ipaddress {\n${vip}\n}\n}\n`,
  )
  const interfaces = ['eth0', 'dummy0'].map(
    name => ({ name, addresses: name === holder ? [{ address: vip }] : [] }) as unknown as Interface,
  )
  expect(findStandbyScript(instances, interfaces)?.program).toBe(program)
})

test.each([
  ['dr-table-on-master', 'Only a failover shows whether notify_master'],
  ['dr-redirect-on-standby', 'may remove that rule'],
])('what-if cannot tell for %s, until the user has tested a failover', async (shape, reason) => {
  const look: string = readRecording(`shapes/${shape}/healthy`).looks.ssh ?? ''
  const saved = JSON.parse(look)
  const tested: string = JSON.stringify({ ...saved, look: { ...saved.look, failoverTested: [vip] } })
  const ask = (text: string): Promise<string> => askWhatIf(text, ['--fail', 'lvs1'])
  expect(await ask(look)).toMatch(new RegExp(`^cannot tell.*\nbecause: .*${reason}.*\n.*failover-tested`))
  expect(await ask(tested)).toMatch(/^(safe|degraded)/)
})
