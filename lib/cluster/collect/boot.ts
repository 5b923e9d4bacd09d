import { fix } from '@lvs/host/findings'
import { failure, type Outcome } from '@lvs/host/probes'
import { type PlanHost, systemOf, wordsOf } from '@lvs/objects/plan'
import { agentCommands, bootWords } from '#load/options/agent-commands.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { addBoundServices } from '#load/plan/local-calls.ts'
import { nameOf } from '#load/plan/plan-layout.ts'
import { type ParsedBootAnswer, readBootAnswer } from '#wire/boot.ts'
import type { AskedCluster } from './agents.ts'
import { callAgent } from './transport.ts'

/** Asks a host what it would restore after a reboot. */
export async function askAboutBoot(
  host: PlanHost,
  { directors, plan: planned, asking: context }: AskedCluster,
): Promise<Outcome<ParsedBootAnswer>> {
  const { site, options } = context
  // Without a site file, the sockets of the directors show their services.
  const plan: ClusterPlan = options.site === undefined ? addBoundServices(planned, directors, site) : planned
  const local = plan.hosts.find(({ name }) => name === host.name)?.local
  // A service with `command` is one that the agent runs. A large cluster plans those of a real server on demand.
  const own = (plan.planLater?.(host.name) ?? plan.services).flatMap(service =>
    service.host === host.name && service.command ? (service.call ?? []) : [],
  )
  if (own.length === 0)
    return failure('missing', 'the cluster has no check for its agent', [
      fix('Name its services in a site file', 'lvs-checks docs site-file'),
    ])
  const calls: string[][] = []
  for (const call of [...own, ...(local === undefined ? [] : [local.call])]) {
    const check = await context.checks[call.check]?.()
    if (check !== undefined) calls.push([call.check, ...wordsOf(call, check)])
  }
  const remote = { name: nameOf(host), address: host.address, family: systemOf(host.name, site) }
  const request = { command: agentCommands.boot, words: (seconds: number) => bootWords(calls, seconds) }
  const heard = await callAgent(remote, request, readBootAnswer, context)
  return heard.ok ? heard.value : heard
}
