/** What our checks pass to the plugin library. */

import { exitCodes } from '@lvs/plugin'
import { type Result, renderLine, type Suite } from '@lvs/plugin/runner'
import { advise, quote } from '@lvs/plugin/text'
import { explainCommand, programService } from '#core/program.ts'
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

export function unknownCheck(name: string, names: readonly string[], noun = 'check'): Result {
  const advice: string = advise(name, names, 'lvs-checks --help lists them')
  return reportUnknown(`unknown ${noun} ${quote(name)}, ${advice}`)
}

/** The result if the program itself cannot continue, outside of any check. */
export function reportUnknown(text: string): Result {
  return { exitCode: exitCodes.UNKNOWN, stdout: renderLine(programService, 'UNKNOWN', text) }
}
