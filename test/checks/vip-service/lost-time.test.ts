import { expect, test } from 'vitest'
import {
  describeServer,
  judgeAnswer,
  judgeTime,
} from '../../../lib/checks/shared/requests/connection/judge.ts'
import type { ServiceOptions } from '../../../lib/checks/shared/requests/options.ts'

const limits = { timeout: 10, warning: { start: 0, end: 2, inside: false } } as unknown as ServiceOptions

test('an answer of unknown speed has a reason, which the sentence about many connections quotes', () => {
  const time = judgeTime(
    describeServer('192.0.2.10:80', {}),
    'it answers',
    { totalMs: 100, lostMs: 4_000 },
    limits,
  )
  expect(judgeAnswer(time, [time], { slow: 'too slow' })).toMatchObject({
    finding: { state: 'UNKNOWN' },
    reason: 'the host of the check is overloaded',
  })
})
