/**
 * Most generated services only read their arguments or one file. To load the whole check_lvs_cluster would double their cost.
 * So a quick script runs the same check with only a part of its code. If a call needs more, the whole check starts it again.
 * That is safe, because a quick script can neither write a file nor ask a host.
 */

import type { Check, CheckEnvironment } from '../../lib/checks/runtime/check.ts'
import { ownProcess } from '../../lib/checks/runtime/main.ts'
import { run } from '../../lib/plugin/run/run.ts'
import { AbortableSignal } from '../../lib/plugin/run/signal.ts'
import { hasGivenUp } from './gap.ts'

export function runQuick(check: Check): void {
  const surroundings: CheckEnvironment = ownProcess()
  void run(check, process.argv.slice(2), new AbortableSignal(), surroundings).then(result =>
    hasGivenUp ? require('lvs-checks') : surroundings.exit?.(result),
  )
}
