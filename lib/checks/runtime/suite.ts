/** What our checks pass to the plugin library. */

import type { Suite } from '@lvs/plugin/runner'
import { explainCommand } from '#core/program.ts'
import type { Probes } from '#probe/probes.ts'
import { version } from '#version.ts'
import { annotate } from './annotate.ts'
import type { Check } from './check.ts'
import { supervise } from './supervise.ts'
import { synonyms } from './synonyms.ts'
import { describeTarget } from './target.ts'

const suite: Suite = {
  explainCommand,
  subject: 'cluster',
  synonyms,
  metricPrefix: 'lvs_check',
  describeTarget,
  openIniFiles: async (probes: Probes) => (await import('./ini-files.ts')).openIniFiles(probes),
  supervise,
  annotate,
}

/** Makes a check of this suite. */
export function defineCheck(check: Omit<Check, 'version' | 'suite'>): Check {
  return { ...check, version, suite }
}
