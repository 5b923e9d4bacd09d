import { expect } from 'vitest'
import { exitCodes } from '../../../lib/plugin/result/state.ts'
import { type RunOptions, runBinary } from '../../support/binary.ts'
import * as configurations from '../../support/keepalived-config.ts'
import { parseOutput } from '../../support/output.ts'

export async function check(argv: readonly string[], options: RunOptions = {}) {
  const run = await runBinary('check_keepalived_config', argv, options)
  expect(run.stderr).toBe('')
  expect(run.signal).toBeNull()
  const output = parseOutput(run.stdout)
  expect(run.exitCode).toBe(exitCodes[output.state])
  const all = [output.sentence, ...output.more].join('\n')
  const rules = [...all.matchAll(/more: lvs-checks explain (\S+)/g)].map(([, rule]) => rule)
  return { ...output, all, rules }
}

/** The host of these tests may have other interfaces, and may lack the user keepalived_script. */
export function anywhere(text: string): string {
  return text.replace(/^global_defs \{\n/, '$&    dynamic_interfaces\n    script_user root\n')
}
export const goodConfig = anywhere(configurations.goodConfig)
