/** The targets for the names in the history, and for the time of `--at`. The files themselves are saved looks. */

import { globSync } from 'node:fs'
import { join } from 'node:path'
import { runStatus } from '../../../lib/cluster/commands/status/command.ts'
import { formatSpan, moment } from '../../../lib/cluster/load/options/time-option.ts'
import { failure } from '../../../lib/host/probes/outcome.ts'
import { makeStateDirectory, probesThatAnswer } from '../../support/probes.ts'
import { root, type Target } from './target.ts'

const names: Target = {
  name: 'names in the history',
  group: 'saved looks',
  seeds: [
    globSync('history.*', { cwd: join(root, 'test/fixtures/releases/0.11.0/stored/store/user-102') })
      .sort()
      .join('\n'),
  ],
  async run(input) {
    const store = makeStateDirectory(new Map(input.split('\n').map(name => [name, '{}'])))
    const probes = { ...probesThatAnswer(failure('missing', 'it does not exist')), store }
    const program = { checks: {}, probes, siteDirectory: '', colour: false }
    for (const words of [['--history'], ['--at', '03:12']]) {
      const { stdout } = await runStatus(words, new AbortController().signal, program)
      if (/(?!\n)\p{Cc}/u.test(stdout)) throw new Error('a control character is shown')
    }
  },
}

const time: Target = {
  name: 'time of --at',
  group: 'saved looks',
  seeds: [
    '3:12',
    'yesterday 11:50 pm',
    '2026-12-28T23:50:07.123+01:00',
    'Mon Dec 28 23:50:07 CET 2026',
    '12-28-2026 23:50',
    '20 min ago',
  ],
  run(input) {
    const span = moment.parse(input)?.(Date.UTC(2026, 11, 29))
    return span && formatSpan(span)
  },
}

export const historyTargets: readonly Target[] = [names, time]
