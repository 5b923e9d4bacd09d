import { type DistributionFamily, fix, systems } from '@lvs/checks/core'
import type { Site } from '#site/file/site.ts'
import {
  agentCommands,
  agentWords,
  bootWords,
  describeWords,
  readinessWords,
} from '#site/options/agent-commands.ts'
import { type CheckCall, type Checks, writeCall } from '#site/options/call.ts'
import { UserError } from '#site/options/user-error.ts'
import { systemOf } from '#site/plan/agent-system.ts'
import { withoutFirewall } from '#site/plan/firewall.ts'
import type { Plan, PlanHost, PlanService } from '#site/plan/plan.ts'
import { nrpeLineBytes } from './escape.ts'
import { aboutPluginDirectory, nrpeCall } from './nrpe-call.ts'

/**
 * The file of each host's agent, by host. Debian's NRPE takes no arguments, so each call is a command of its own. A line
 * allowed_hosts adds to the one in nrpe.cfg (4.1.0, measured).
 * @param isClassic omits the commands for check_lvs_cluster
 */
export function renderNrpe(
  { hosts, services }: Plan,
  site: Site,
  checks: Checks,
  isClassic = false,
): Map<string, string> {
  const allowed = allowedHosts(site)
  const head = allowed.length === 0 ? '' : `allowed_hosts=${allowed.join(',')}\n`
  if (head.length - 1 > nrpeLineBytes)
    throw new UserError(
      `allowed_hosts would have ${head.length - 1} bytes, but NRPE reads only ${nrpeLineBytes}`,
      [fix('Write networks under monitoring, instead of single addresses')],
    )
  const hostsByName = new Map(hosts.map(host => [host.name, host]))
  const byHost = Map.groupBy(
    services.filter(({ command }) => command !== undefined),
    ({ host }) => host,
  )
  return new Map(
    [...byHost].map(([name, own]) => {
      const { description, local } = hostsByName.get(name) ?? {}
      const directory = findPlugins(name, site)
      const lines = [
        head,
        directory === undefined ? aboutPluginDirectory : '',
        ...own.map(service => renderCommand(service, directory, checks)),
      ]
      if (!isClassic)
        lines.push(
          ...renderClusterCommands(own, description, directory, site, checks),
          renderLocal(local, directory, site, checks),
        )
      return [name, lines.join('')]
    }),
  )
}

/** Returns the plugin directory of a host, or undefined if the host may belong to either OS family. */
function findPlugins(host: string, site: Site): string | undefined {
  const family: DistributionFamily | undefined = systemOf(host, site)
  return site.nrpe.plugins ?? (family && systems[family].plugins)
}

const week = 7 * 86_400

/** The commands with which the monitoring host asks for all checks at once. Only a director has a description. */
function renderClusterCommands(
  services: readonly PlanService[],
  description: PlanHost['description'],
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
  const history = render(agentCommands.history, named => agentWords(named, seconds, week))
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

function renderLocal(
  local: PlanHost['local'],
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
function secondsOf({ nrpe }: Site): number {
  return Math.max(1, Math.floor(nrpe.timeout * 0.8))
}

/** The hosts that run the checks. NRPE refuses all others. */
export function allowedHosts({ monitoring, icinga2 }: Site): string[] {
  return [...monitoring, ...(icinga2?.satellites ?? []).flatMap(({ address }) => address ?? [])]
}

function renderCommand(
  { host, name, command, call }: PlanService,
  directory: string | undefined,
  checks: Checks,
): string {
  if (call === undefined) return ''
  const render = (call: CheckCall, plugins: string | undefined) =>
    `command[${command}]=${nrpeCall(writeCall(call, checks), plugins)}`
  // --firewall and finding the directory make the line longer.
  // A command that only fits without them stays as in earlier releases.
  const line =
    [call, withoutFirewall(call)]
      .map(call => render(call, directory))
      .find(each => Buffer.byteLength(each) <= nrpeLineBytes) ??
    render(withoutFirewall(call), directory ?? systems.debian.plugins)
  const bytes = Buffer.byteLength(line)
  if (bytes > nrpeLineBytes)
    throw new UserError(
      `the command for ${name} on ${host} has ${bytes} bytes, but NRPE reads only ${nrpeLineBytes}`,
      [fix('Use fewer ports or options for this service')],
    )
  return `${line}\n`
}
