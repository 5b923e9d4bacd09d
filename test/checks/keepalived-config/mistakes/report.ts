import type { ConfigFiles } from '../../../../lib/host/keepalived-conf/sources.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import type { State } from '../../../../lib/plugin/result/state.ts'
import { configFiles, mainPath, probesOf } from '../../../support/keepalived-config.ts'
import type { Scenario } from '../../../support/scenario.ts'

/**
 * A keepalived.conf with mistakes that are visible without looking at the host (--copy).
 * @param rules of everything that is wrong, worst first
 * @param names values that the first problem names
 */
type Report = (
  config: string | Buffer | ConfigFiles,
  rules: string | readonly string[],
  ...names: readonly string[]
) => Scenario

const reportWith =
  (state: State): Report =>
  (config, rules, ...names) => {
    const files = typeof config === 'string' || Buffer.isBuffer(config) ? configFiles(config) : config
    return {
      argv: ['--copy'],
      probes: probesOf({ configs: { [mainPath]: success(files) } }),
      state,
      rules: [rules].flat(),
      names,
    }
  }

export const critical = reportWith('CRITICAL')
export const warning = reportWith('WARNING')
export const unknown = reportWith('UNKNOWN')
export const ok = reportWith('OK')
/** The rules are those of the advice. */
export const advice = ok

/** The same configuration, read by another version of keepalived. */
export function readBy(version: string, scenario: Scenario): Scenario {
  return { ...scenario, argv: ['--copy', '--keepalived-version', version] }
}
