import { type HttpGiven, httpOptions } from '../../lib/checks/shared/requests/http/options.ts'
import { type TcpGiven, tcpOptions } from '../../lib/checks/shared/requests/tcp/options.ts'
import { check } from '../../lib/checks/vip-service/check.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { commonOptions } from '../../lib/plugin/options/common.ts'
import { parseOptions } from '../../lib/plugin/options/parse.ts'
import type { Result } from '../../lib/plugin/output/print.ts'
import { run } from '../../lib/plugin/run/run.ts'
import { type Output, parseOutput } from './output.ts'

/** The options of check_vip_service from these words. */
export function httpGiven(...argv: readonly string[]): HttpGiven {
  const parsed = parseOptions({ ...commonOptions, ...httpOptions }, argv, 'hostname')
  if (!parsed.ok) throw new Error(parsed.problem)
  return parsed.values
}

/** The same with --tcp, which is not one of the words. */
export function tcpGiven(...argv: readonly string[]): TcpGiven {
  const parsed = parseOptions({ ...commonOptions, ...tcpOptions }, argv, 'hostname')
  if (!parsed.ok) throw new Error(parsed.problem)
  return parsed.values
}

type Environment = Readonly<Record<string, string>>

/** Runs the check with its real probes, in this process. */
export function startVipService(argv: readonly string[], variables: Environment = {}): Promise<Result> {
  const environment = (name: string) => {
    const value = variables[name]
    return value === undefined ? realProbes.environment(name) : success(value)
  }
  const probes = { ...realProbes, environment }
  return run(check, argv, new AbortController().signal, { probes, colour: false })
}

/** The same, with its plugin output read as a monitoring daemon does. */
export async function runVipService(
  argv: readonly string[],
  variables?: Environment,
): Promise<Result & Output> {
  const result = await startVipService(argv, variables)
  return { ...result, ...parseOutput(result.stdout) }
}
