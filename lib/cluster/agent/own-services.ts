/** Handles the services that a director serves itself on a VIP, without IPVS. */

import { listEntrances, listProxiedPorts } from '@lvs/balancers/proxy'
import type { ServiceReadiness } from '@lvs/checks/facts'
import { countConnections, readSockets } from '@lvs/host/network'
import { worst } from '@lvs/plugin'
import { splitWords } from '@lvs/plugin/text'
import { agentCommands } from '#load/options/agent-commands.ts'
import { listBoundServices } from '#load/plan/listeners.ts'
import type { LocalService } from '#wire/answer.ts'
import type { Layout } from '#wire/layout.ts'
import { readAgentCalls, readNrpe } from './nrpe-calls.ts'
import type { CheckRun, Context } from './run-check.ts'

/**
 * Returns the check for the services that this director serves itself: that of its NRPE agent, or else one for the programs
 * that listen on a VIP without virtual servers.
 */
export async function findLocalCall(
  { vips, services }: Pick<Layout, 'vips' | 'services'>,
  { probes, deadline }: Context,
): Promise<string[] | undefined> {
  const [given] = readAgentCalls((await readNrpe(probes)).commands[agentCommands.services]) ?? []
  if (given !== undefined) return splitWords(given)
  const idle = vips.filter(vip => services.every(service => service.vip !== vip))
  const read = idle.length === 0 ? undefined : await readSockets(probes, deadline)
  const listeners = read?.ok ? read.value.sockets.filter(({ protocol }) => protocol === 'TCP') : []
  const keys = listBoundServices(
    idle,
    listeners,
    services.length === 0 ? listProxiedPorts(await listEntrances(probes, deadline)) : [],
  )
  return keys.length === 0 ? undefined : ['check_lvs_realserver', '--local-service', keys.join(',')]
}

/**
 * Removes the problems about untested services from a report. check_lvs_director already reports the unreadable
 * keepalived.conf, and the view shows which services were not tested.
 */
export function withoutUntested(report: CheckRun['report']): CheckRun['report'] {
  const problems = report.problems.filter(({ values }) => values?.role !== 'untested')
  if (problems.length === report.problems.length) return report
  return { ...report, problems, state: worst(['OK', ...problems.map(({ state }) => state)]) }
}

/** Adds the connections that break if the VIP leaves this director. A container or a forwarded port hides them. */
export async function addConnections(
  services: readonly ServiceReadiness[],
  { probes, deadline }: Context,
): Promise<LocalService[]> {
  const isVisible = ({ key, isHeld, socket }: ServiceReadiness) =>
    isHeld && key.startsWith('TCP ') && (socket === 'open' || socket === 'VIP only')
  const ports: number[] = services.filter(isVisible).map(({ key }) => Number(key.split(':').at(-1)))
  const counts = ports.length === 0 ? undefined : await countConnections(ports, probes, deadline)
  if (counts === undefined) return [...services]
  return services.map(service =>
    isVisible(service) ? { ...service, connections: counts.get(service.key) ?? 0 } : service,
  )
}
