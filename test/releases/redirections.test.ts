import { expect, test } from 'vitest'
import { setSysctls } from '../../lib/checks/advice/persistent-fixes.ts'
import { addLastingSteps, type Hint } from '../../lib/checks/core/action.ts'
import { toOwnReport } from '../../lib/cluster/agent/summarize.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { state } from '../../lib/plugin/result/finding.ts'
import { recorded } from '../lab/runner/recorded.ts'

const actions: Hint = addLastingSteps([setSysctls([['net.ipv4.ip_forward', 1]])])
const reports = [toOwnReport('d1', state('CRITICAL', 'forwarding is off', { actions }))]
const answer: string = writeAnswer({ ...recorded('reload'), views: [], reports })

test('an older monitoring host gets only the words of a command that writes a file', () => {
  const known: string = JSON.stringify(JSON.parse(answer), (key, value) =>
    key === 'terminalCommand' ? undefined : value,
  )
  expect(known).toMatch(/sysctl -w.*for the next boot/)
  expect(known).not.toContain('>')
})

test("today's monitoring host gets the command", () => {
  expect(readAnswer(answer)?.reports[0]?.problems[0]?.actions?.[1]?.command).toBe(
    "echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/99-zz-net.ipv4.ip_forward.conf",
  )
})
