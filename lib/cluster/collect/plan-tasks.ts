/**
 * Turns the plan of a cluster into tasks: the checks that run on the monitoring host, and the ping and agent query of each host.
 */

import { type CheckCall, type Checks, commandOf, protocolOf, systemOf, valuesOf } from '@lvs/objects/plan'
import { formatSiteKey } from '@lvs/objects/site'
import { splitWords } from '@lvs/plugin/text'
import { type CheckRun, runCheck } from '#agent/run-check.ts'
import type { ClusterHost, ClusterPlan } from '#load/plan/cluster-plan.ts'
import { nameOf } from '#load/plan/plan-layout.ts'
import { hasTrait } from '#rules/rule-index.ts'
import type { Layout } from '#wire/layout.ts'
import type { Report } from '#wire/report.ts'
import { type AgentContext, type AgentResults, askHost } from './agents.ts'

type Scope = Pick<Report, 'host' | 'peer' | 'port' | 'protocol'>

/** The number of the attempt. Attempt 2 repeats the work instead of reusing the result. */
type AttemptNumber = 1 | 2

export interface Task {
  /** undefined for a check of --call. */
  readonly about?: Scope
  run(attempt?: AttemptNumber): Promise<AgentResults>
  /** Sends one more request to each real server of a service. */
  readonly sample?: (() => Promise<CheckRun['report']>) | undefined
}

interface Tasks {
  /** The checks of services and files, which run in this process. */
  readonly here: readonly Task[]
  readonly checks: Checks
  /**
   * Pings a host and queries its agent. Each costs a process.
   * The second attempt on a host with an agent only queries the agent.
   */
  runTask(host: ClusterHost, attempt?: AttemptNumber): Promise<AgentResults>
}

const overUdp = { protocol: 'UDP' } as const

/**
 * Builds the tasks of a plan, but starts none. A service with `command` runs on the agent of its host, any other in this process.
 * `context.once` runs each command line only once for each attempt, also if the run makes a second plan.
 */
export async function listTasks(plan: ClusterPlan, layout: Layout, context: AgentContext): Promise<Tasks> {
  const { options } = context
  const loading = Object.entries(context.checks).map(async ([name, load]) => [name, await load()] as const)
  const checks: Checks = new Map(await Promise.all(loading))
  const runOnce = (words: readonly string[], subject?: string, attempt: AttemptNumber = 1) =>
    context.once([words, attempt], async (): Promise<CheckRun> => {
      // Keep only the report and the transport: the facts of thousands of connections must not stay in memory.
      const { report, options } = await runCheck(words, context, subject)
      return {
        report: { ...report, time: context.deadline.today() },
        options: { transport: options?.transport },
      }
    })
  const runCall = (call: CheckCall, about: Scope, attempt?: AttemptNumber) =>
    runOnce(commandOf(call, checks), formatSiteKey({ ...about, port: about.port }), attempt)
  const runHere = async (call: CheckCall, about: Scope, attempt?: AttemptNumber): Promise<AgentResults> => ({
    reports: [{ ...about, ...(await runCall(call, about, attempt)).report }],
  })
  const servicesOf = Map.groupBy(plan.services, ({ host }) => host)
  const runTask = async (host: ClusterHost, attempt: AttemptNumber = 1) => {
    // A redundant host is a VIP that ignores ping, or an unreachable real server. Its host check would add nothing.
    if (host.isRedundant) return { reports: [] }
    const name = nameOf(host)
    // A large cluster plans the services of a real server on demand.
    const services = plan.planLater?.(host.name) ?? servicesOf.get(host.name) ?? []
    const calls = services.flatMap(({ call, command }) => (call && command ? [commandOf(call, checks)] : []))
    const hostCheck = host.kind === 'director' ? askIfUp(host.call) : host.call
    // A host without checks for an agent only gets its host check. Only that of a VIP is repeated: a failover may change it.
    if (calls.length === 0) return runHere(hostCheck, { host: name }, host.kind === 'VIP' ? attempt : 1)
    const pinged = runCall(hostCheck, { host: name })
    // The query of the agent gives up early if the host check gets no response at all.
    const silent = pinged.then(({ report }) =>
      report.problems.some(({ rule }) => hasTrait(rule, 'silent host')),
    )
    const family = systemOf(host.name, context.site)
    const localCall = host.local && commandOf(host.local.call, checks)
    const agent = { ...host, name, family, calls, localCall, isSilent: silent }
    const ofAgent = await askHost(agent, attempt, context)
    return { ...ofAgent, reports: [...ofAgent.reports, { host: name, ...(await pinged).report }] }
  }
  const planned = plan.hosts.flatMap(host =>
    (servicesOf.get(host.name) ?? []).flatMap(({ call, command, peer }): Task[] => {
      // Skip the service for the agent itself (no `call`), the checks that an agent runs, and pings, which runTask() sends.
      if (call === undefined || command !== undefined || call.check === 'check_vip_ping') return []
      const port = call.check === 'check_vip_service' ? Number(call.options.port) : undefined
      const about = { host: nameOf(host), peer, port, ...(protocolOf(call) === 'UDP' && overUdp) }
      const sample = async (): Promise<CheckRun['report']> => {
        const words = commandOf({ ...call, options: { ...call.options, connections: '1' } }, checks)
        return (await runCheck(words, context, formatSiteKey(about))).report
      }
      return [
        {
          about,
          run: attempt => runHere(call, about, attempt),
          sample: port === undefined ? undefined : sample,
        },
      ]
    }),
  )
  const ofCallOption = options.call.map(line => ({
    run: async (attempt?: AttemptNumber) => {
      const words = splitWords(line)
      const { report, options } = await runOnce(words, undefined, attempt)
      const isUdp = words.includes('--udp') || (words.includes('--dns') && options?.transport !== 'tcp')
      return { reports: [{ ...locate(report, layout), ...(isUdp && overUdp), ...report }] }
    },
  }))
  return { here: [...planned, ...ofCallOption], checks, runTask }
}

/**
 * Adapts the host check of a director so that its port only shows whether the host is up.
 * If the port is closed, the query of the agent reports that.
 */
function askIfUp({ options: all, ...call }: CheckCall): CheckCall {
  const state = [...valuesOf(all.state), 'port-closed=ok']
  return { ...call, options: { ...all, state, 'ping-first': true } }
}

/**
 * Returns the host that a check of --call is about, from its target such as `192.0.2.10 80`.
 * That is a director, a real server or a VIP. Any other target, and check_vip_conflict on a VIP, counts for the monitoring host.
 */
function locate({ check, target }: CheckRun['report'], layout: Layout): Pick<Report, 'host' | 'port'> {
  const [address = '', ...rest] = target.split(' ')
  const hosts = [...layout.directors, ...layout.realServers]
  const host = hosts.find(({ addresses }) => addresses.includes(address))
  if (host !== undefined) return { host: host.name }
  if (check === 'check_vip_conflict' || !layout.vips.includes(address)) return { host: 'the monitoring host' }
  const port = rest.find(word => /^\d+$/.test(word))
  return { host: address, port: port === undefined ? undefined : Number(port) }
}
