import { type CheckCall, type Checks, checkOf, modeOf, optionWordsOf, type Plan } from '@lvs/objects/plan'
import { type Site, UserError } from '@lvs/objects/site'
import { commonOptions, validateCommon } from '@lvs/plugin/runner'
import { advise, quote } from '@lvs/plugin/text'
import { parseCommand } from '#load/options/command.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { listAgentHosts } from './agents.ts'

/** A plan, perhaps with the services for the whole cluster and for check_lvs_failover, which are not among its `services`. */
type CalledPlan = Plan & Pick<ClusterPlan, 'whole' | 'failover'>

/**
 * Finds mistakes in the site file: settings that the plan cannot fulfil (`mismatches`), unknown names, and bad options.
 * @throws UserError for the first one
 */
export function validatePlan(plan: CalledPlan, { options, systems, ssh, nrpe }: Site, checks: Checks): void {
  const [mismatch] = plan.mismatches
  if (mismatch !== undefined) throw mismatch.refusal
  const agents: readonly string[] = listAgentHosts(plan)
  for (const [setting, byHost = {}] of Object.entries({
    systems,
    'ssh.ports': ssh.ports,
    'nrpe.ports': nrpe.ports,
  })) {
    const unknownHost = Object.keys(byHost).find(name => !agents.includes(name))
    if (unknownHost !== undefined)
      throw new UserError(`${setting}: unknown host ${quote(unknownHost)}, ${advise(unknownHost, agents)}`)
  }
  const unknown = Object.keys(options).find(name => !checks.has(name))
  if (unknown !== undefined)
    throw new UserError(`options: unknown check ${unknown}, ${advise(unknown, [...checks.keys()])}`)
  validateCalls(plan, checks)
}

/**
 * Parses the options of every call as its check would.
 * @throws UserError that names the host, the service and the option
 */
export function validateCalls({ hosts, services, whole, failover }: CalledPlan, checks: Checks): void {
  for (const { name, call } of hosts) validateCall(`host check of ${name}`, call, checks)
  for (const { name, host, call } of [...services, whole ?? [], failover ?? []].flat())
    if (call !== undefined) validateCall(`${name} on ${host}`, call, checks)
}

/** What to write in the site file to get each mode of check_vip_service. */
const modeAdvice: Readonly<Record<string, string>> = {
  http: 'HTTP: write check: http or check: https',
  tcp: 'a plain connection: write check: tcp',
  dns: 'DNS: write check: dns',
  udp: 'a datagram: write check: udp',
}

function validateCall(subject: string, call: CheckCall, checks: Checks): void {
  const check = checkOf(call, checks)
  const mode = modeOf(check, call.mode)
  const table = { ...commonOptions, ...mode.options }
  const unknown = Object.keys(call.options).find(name => !Object.hasOwn(table, name))
  if (unknown !== undefined) {
    const fitting = check.modes.find(({ options }) => Object.hasOwn(options, unknown))
    const needed = call.check === 'check_vip_service' ? modeAdvice[fitting?.flag ?? ''] : undefined
    const problem =
      needed !== undefined
        ? `the option ${unknown} needs ${needed} for this service`
        : `${call.check} has no option ${unknown}, ${advise(unknown, Object.keys(table))}`
    throw new UserError(`${subject}: ${problem}`)
  }
  const parsed = parseCommand(table, optionWordsOf(call, check), mode.positional)
  const problem = parsed.ok
    ? (validateCommon(parsed.values) ?? mode.validate?.(parsed.values))
    : parsed.problem
  if (problem !== undefined) throw new UserError(`${subject}: ${problem}`)
}
