import { expect, test, vi } from 'vitest'
import { readRecordings } from '../../checks/readers/recording.ts'
import { replay } from '../../checks/readers/replay.ts'
import { simulateClock } from '../../support/simulated-clock.ts'
import { takeSample } from '../../support/sweep.ts'
import { assertResult, type Situation, situations } from './situations.ts'

simulateClock()

const recordings = readRecordings('vm')

/** The recordings lack these sources, so the results must hold without them. Remove both patterns with the next recording. */
const notRecorded =
  /^readFile \/proc\/(?:self\/status|uptime|net\/snmp6?|sys\/kernel\/hostname|sys\/net\/ipv4\/(?:conf\/[\w.]+\/accept_local|vs\/run_estimation))$/
/** Without /proc/self/status, check_ipvs_drift does not know that it is root. */
const withoutRoot = /not checked: the options of the sync daemon/g

test.each(takeSample(Object.entries<Situation>(situations), 6))(
  "Debian's kernel: %s",
  async (title, situation) => {
    const recording = recordings.get(title) ?? {}
    // The ages of processes and of lines in the journal depend on it.
    vi.setSystemTime(Number(recording.now?.[0]))
    // A recording does not contain the conversation of a health check.
    const call = situation.call.replace('check_ipvs_drift', '$& --no-health-checks')
    const { stdout, unknown } = await replay(call, recording)
    const unexpected = unknown.filter(question => !notRecorded.test(question))
    expect(unexpected, 'record again: npm run oracle -- qemu --record').toEqual([])
    assertResult(situation, stdout.replace(withoutRoot, ''))
  },
)
