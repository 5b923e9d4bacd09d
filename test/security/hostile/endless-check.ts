/** A check that computes forever after it has read a large file: in gather, after a program, or in judge. */

import { defineMode } from '../../../lib/checks/runtime/check.ts'
import { mainOf } from '../../../lib/checks/runtime/main.ts'
import { defineCheck } from '../../../lib/checks/runtime/suite.ts'
import { state } from '../../../lib/plugin/result/finding.ts'

const hangIn = (place: string) => process.env.HANG === place && /(a+)+$/.test(`${'a'.repeat(99)}b`)

const mode = defineMode({
  options: {},
  examples: [],
  async gather(_, probes, deadline) {
    await probes.readFileStart(process.execPath, 100_000)
    hangIn('gather')
    await probes.command('true', [], deadline)
    hangIn('later')
  },
  judge: () => state('OK', `it hangs: ${hangIn('judge')}`),
})

void mainOf(
  defineCheck({
    name: 'check_endless',
    service: 'ENDLESS',
    summary: '',
    rules: {},
    modes: [mode],
  }),
)
