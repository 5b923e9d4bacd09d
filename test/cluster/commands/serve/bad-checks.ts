/** A check that misbehaves as its option --do says. This file is also the thread in which it runs. */

import { isMainThread, workerData } from 'node:worker_threads'
import { type Check, defineMode } from '../../../../lib/checks/runtime/check.ts'
import { defineCheck } from '../../../../lib/checks/runtime/suite.ts'
import { serveThread } from '../../../../lib/cluster/commands/serve/runner/thread.ts'
import { pause } from '../../../../lib/host/probes/pause.ts'
import { flag, single } from '../../../../lib/plugin/options/option.ts'
import { text } from '../../../../lib/plugin/options/option-types.ts'
import { state } from '../../../../lib/plugin/result/finding.ts'
import { keepBusy } from '../../../support/busy.ts'

const mode = defineMode({
  options: {
    do: single(text('WHAT', 'hang'), { help: '' }),
    light: flag({ help: '' }),
    urgent: flag({ help: '' }),
  },
  examples: [],
  isLight: ({ light }) => light,
  isUrgent: ({ urgent }) => urgent,
  async gather(options, probes, deadline) {
    const [what, argument = ''] = options.do?.split('=') ?? []
    if (what === 'hang') {
      void probes.command('sh', ['-c', `echo $$ >${argument}; exec sleep 100`], deadline)
      for (;;);
    }
    if (what === 'grow') for (const kept = []; ; ) kept.push(Array(100_000).fill(0.5))
    if (what === 'throw') await new Promise(() => setImmediate(() => JSON.parse('{')))
    if (what === 'wait') await pause(Number(argument), deadline)
    if (what === 'steps') for (const ms of [50, 50]) await pause(ms, deadline)
    if (what === 'match') return JSON.stringify(await probes.match(/(a+)+$/, `${'a'.repeat(99)}b`, 1_000))
    if (what === 'quick') return JSON.stringify(await probes.match(/hel+o/, 'hello', 1_000))
    return deadline.signal.aborted ? 'no answer' : 'done'
  },
  judge: facts => state(facts === 'no answer' ? 'CRITICAL' : 'OK', facts),
})

const check: Check = defineCheck({
  name: 'bad',
  service: 'BAD',
  summary: '',
  rules: {},
  modes: [mode],
})
export const registry = { bad: async () => check }

if (!isMainThread) {
  keepBusy(workerData?.startMs ?? 0)
  serveThread(registry)
}
