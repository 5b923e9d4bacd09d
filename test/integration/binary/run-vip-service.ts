import { expect } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { type Output, parseOutput } from '../../support/output.ts'

/** The verdict of a run: `CRITICAL 2 refused`, or `OK 0`. */
export async function check(
  argv: readonly string[],
  options: Parameters<typeof runBinary>[2] = {},
): Promise<Output & { readonly verdict: string }> {
  const run = await runBinary('check_vip_service', argv, options)
  expect({ stderr: run.stderr, signal: run.signal }).toEqual({ stderr: '', signal: null })
  const output = parseOutput(run.stdout)
  const rules = output.more.flatMap(line => /^more: lvs-checks explain (\S+)/.exec(line)?.[1] ?? [])
  return { ...output, verdict: [output.state, run.exitCode, ...rules].join(' ') }
}
