/** Renders the commands of NRPE with which check_lvs_cluster asks its agents. */

import { type CheckCall, type Checks, writeCall } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { nrpeCall, nrpeLineBytes, renderNrpe } from '@lvs/objects/write'
import {
  agentCommands,
  agentWords,
  bootWords,
  describeWords,
  readinessWords,
} from '#load/options/agent-commands.ts'
import type { ClusterHost, ClusterPlan, ClusterService } from '#load/plan/cluster-plan.ts'

/** The file of each host's agent, by host. */
export function renderAgentFiles(plan: ClusterPlan, site: Site, checks: Checks): Map<string, string> {
  const hosts = new Map(plan.hosts.map(host => [host.name, host]))
  return renderNrpe(plan, site, checks, (name, own, directory) => [
    ...renderClusterCommands(own, hosts.get(name)?.description, directory, site, checks),
    renderLocal(hosts.get(name)?.local, directory, site, checks),
  ])
}

const historySeconds = 7 * 86_400

/** The commands with which the monitoring host asks for all checks at once. Only a director has a description. */
function renderClusterCommands(
  services: readonly ClusterService[],
  description: ClusterHost['description'],
  directory: string | undefined,
  site: Site,
  checks: Checks,
): string[] {
  const calls = services.flatMap(({ call }) => (call ? [writeCall(call, checks)] : []))
  const seconds = secondsOf(site)
  // If the calls do not fit into a line, the agent finds them in the other commands.
  const render = (command: string, toWords: (named: typeof calls) => string[]): string =>
    omitIfTooLong(renderLine(command, toWords(calls), directory)) ||
    renderLine(command, toWords([]), directory)
  const status = render(agentCommands.status, named => agentWords(named, seconds))
  const boot = render(agentCommands.boot, named => bootWords(named, seconds))
  const readiness = renderLine(agentCommands.readiness, readinessWords(seconds), directory)
  if (description === undefined) return [status, boot, readiness]
  const history = render(agentCommands.history, named => agentWords(named, seconds, historySeconds))
  const describe = renderLine(agentCommands.describe, describeWords(description, seconds), directory)
  return [status, history, omitIfTooLong(describe), boot, readiness]
}

/**
 * Returns an empty string for a line that is too long, which would keep NRPE from starting.
 * Without the command, the monitoring host reports what it lacks.
 */
function omitIfTooLong(line: string): string {
  return Buffer.byteLength(line.trimEnd()) > nrpeLineBytes ? '' : line
}

/** Renders the commands for a director that serves VIPs itself: one checks these services, and one sends their test requests. */
function renderLocal(
  local: ClusterHost['local'],
  directory: string | undefined,
  site: Site,
  checks: Checks,
): string {
  if (local === undefined) return ''
  const render = (command: string, calls: readonly CheckCall[]): string => {
    const words = calls.map(call => writeCall(call, checks))
    const line = renderLine(command, agentWords(words, secondsOf(site)), directory)
    return calls.length === 0 ? '' : omitIfTooLong(line)
  }
  const requests = local.requests.flatMap(({ agentCall }) => agentCall ?? [])
  return render(agentCommands.services, [local.call]) + render(agentCommands.requests, requests)
}

function renderLine(command: string, words: readonly string[], directory: string | undefined): string {
  return `command[${command}]=${nrpeCall(['check_lvs_cluster', ...words], directory)}\n`
}

/** Returns the timeout of the agent, which must respond before check_nrpe gives up. */
export function secondsOf({ nrpe }: Site): number {
  return Math.max(1, Math.floor(nrpe.timeout * 0.8))
}
