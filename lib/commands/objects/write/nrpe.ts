import { agentCommands, agentWords, bootWords, describeWords } from '../../../cluster/site/agent-commands.ts'
import { systemOf } from '../../../cluster/site/agent-system.ts'
import { type Call, type Checks, checkOf, wordsOf } from '../../../cluster/site/call.ts'
import { withoutFirewall } from '../../../cluster/site/firewall.ts'
import type { Plan, PlanHost, PlanService } from '../../../cluster/site/plan.ts'
import { Refusal } from '../../../cluster/site/refusal.ts'
import type { Site } from '../../../cluster/site/site.ts'
import { fix } from '../../../core/action.ts'
import { type Family, systems } from '../../../core/systems.ts'
import { nrpeLineBytes } from './escape.ts'
import { aboutPluginFolder, nrpeCall } from './nrpe-call.ts'

/**
 * The file of each host's agent, by host. Debian's NRPE takes no arguments, so each call is a command of its own. A line
 * allowed_hosts adds to the one in nrpe.cfg (4.1.0, measured).
 */
export function renderNrpe({ hosts, services }: Plan, site: Site, checks: Checks): Map<string, string> {
  const allowed = allowedHosts(site)
  const head = allowed.length === 0 ? '' : `allowed_hosts=${allowed.join(',')}\n`
  if (head.length - 1 > nrpeLineBytes)
    throw new Refusal(
      `allowed_hosts would have ${head.length - 1} bytes, but NRPE reads only ${nrpeLineBytes}`,
      [fix('Write networks under monitoring, instead of single addresses')],
    )
  const directors = new Map(
    hosts.flatMap(({ name, description }) => (description ? [[name, description] as const] : [])),
  )
  const byHost = Map.groupBy(
    services.filter(({ command }) => command !== undefined),
    ({ host }) => host,
  )
  return new Map(
    [...byHost].map(([host, own]) => {
      const folder = findPlugins(host, site)
      const single = own.map(service => renderCommand(service, folder, checks))
      const calls = own.flatMap(({ call }) =>
        call ? [[call.check, ...wordsOf(call, checkOf(call, checks))]] : [],
      )
      const seconds = secondsOf(site)
      const status = renderAll(agentCommands.status, calls, folder, each => agentWords(each, seconds))
      const history = directors.has(host)
        ? renderAll(agentCommands.history, calls, folder, each => agentWords(each, seconds, week))
        : ''
      const boot = renderAll(agentCommands.boot, calls, folder, each => bootWords(each, seconds))
      const described = directors.get(host)
      const describe =
        described === undefined
          ? ''
          : omitIfTooLong(renderLine(agentCommands.describe, describeWords(described, seconds), folder))
      return [
        host,
        head +
          (folder === undefined ? aboutPluginFolder : '') +
          single.join('') +
          status +
          history +
          describe +
          boot +
          renderLocal(hosts.find(({ name }) => name === host)?.local, folder, site, checks),
      ]
    }),
  )
}

/** undefined if the host may belong to either family. */
function findPlugins(host: string, site: Site): string | undefined {
  const family: Family | undefined = systemOf(host, site)
  return site.nrpe.plugins ?? (family && systems[family].plugins)
}

const week = 7 * 86_400

/** If the calls do not fit into a line, the agent finds them in the other commands. */
function renderAll(
  command: string,
  calls: readonly (readonly string[])[],
  folder: string | undefined,
  toWords: (named: typeof calls) => string[],
): string {
  const render = (named: typeof calls) => renderLine(command, toWords(named), folder)
  const line = render(calls)
  return Buffer.byteLength(line.trimEnd()) > nrpeLineBytes ? render([]) : line
}

/** Such a line would keep NRPE from starting. Without the command, the monitoring host reports what it lacks. */
function omitIfTooLong(line: string): string {
  return Buffer.byteLength(line.trimEnd()) > nrpeLineBytes ? '' : line
}

function renderLocal(
  local: PlanHost['local'],
  folder: string | undefined,
  site: Site,
  checks: Checks,
): string {
  if (local === undefined) return ''
  const render = (command: string, calls: readonly Call[]): string => {
    const words = calls.map(call => [call.check, ...wordsOf(call, checkOf(call, checks))])
    const line = renderLine(command, agentWords(words, secondsOf(site)), folder)
    return calls.length === 0 ? '' : omitIfTooLong(line)
  }
  const requests = local.requests.flatMap(({ agentCall }) => agentCall ?? [])
  return render(agentCommands.services, [local.call]) + render(agentCommands.requests, requests)
}

function renderLine(command: string, words: readonly string[], folder: string | undefined): string {
  return `command[${command}]=${nrpeCall(['check_lvs_cluster', ...words], folder)}\n`
}

/** The agent must answer before check_nrpe gives up. */
function secondsOf({ nrpe }: Site): number {
  return Math.max(1, Math.floor(nrpe.timeout * 0.8))
}

/** The hosts that run the checks. NRPE refuses all others. */
export function allowedHosts({ monitoring, icinga2 }: Site): string[] {
  return [...monitoring, ...(icinga2?.satellites ?? []).flatMap(({ address }) => address ?? [])]
}

function renderCommand(
  { host, name, command, call }: PlanService,
  folder: string | undefined,
  checks: Checks,
): string {
  if (call === undefined) return ''
  const render = (each: Call, plugins: string | undefined) =>
    `command[${command}]=${nrpeCall([each.check, ...wordsOf(each, checkOf(each, checks))], plugins)}`
  // The packet filter and finding the folder take room. A command that only fits without them stays as in earlier releases.
  const line =
    [call, withoutFirewall(call)]
      .map(each => render(each, folder))
      .find(each => Buffer.byteLength(each) <= nrpeLineBytes) ??
    render(withoutFirewall(call), folder ?? systems.debian.plugins)
  const bytes = Buffer.byteLength(line)
  if (bytes > nrpeLineBytes)
    throw new Refusal(
      `the command for ${name} on ${host} has ${bytes} bytes, but NRPE reads only ${nrpeLineBytes}`,
      [fix('Use fewer ports or options for this service')],
    )
  return `${line}\n`
}
