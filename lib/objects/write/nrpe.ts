import { fix } from '@lvs/host/findings'
import { type DistributionFamily, systems } from '@lvs/host/system'
import { systemOf } from '#plan/agent-system.ts'
import { type CheckCall, type Checks, writeCall } from '#plan/call.ts'
import { withoutFirewall } from '#plan/firewall.ts'
import type { Plan, PlanService } from '#plan/plan.ts'
import type { Site } from '#site/site.ts'
import { UserError } from '#site/user-error.ts'
import { nrpeLineBytes } from './escape.ts'
import { aboutPluginDirectory, nrpeCall } from './nrpe-call.ts'

/**
 * The file of each host's agent, by host. Debian's NRPE takes no arguments, so each call is a command of its own.
 * Since NRPE 4.2, allowed_hosts replaces the site's own list, so `lvs-checks permissions` moves its addresses there.
 * @param addLines returns further lines for a host. It gets its services, and its plugin directory if that is known
 */
export function renderNrpe(
  { services }: Plan,
  site: Site,
  checks: Checks,
  addLines: (host: string, services: readonly PlanService[], directory?: string) => string[] = () => [],
): Map<string, string> {
  const allowed = allowedHosts(site)
  const head = allowed.length === 0 ? '' : `allowed_hosts=${allowed.join(',')}\n`
  if (head.length - 1 > nrpeLineBytes)
    throw new UserError(
      `allowed_hosts would have ${head.length - 1} bytes, but NRPE reads only ${nrpeLineBytes}`,
      [fix('Write networks under monitoring, instead of single addresses')],
    )
  const byHost = Map.groupBy(
    services.filter(({ command }) => command !== undefined),
    ({ host }) => host,
  )
  return new Map(
    [...byHost].map(([name, own]) => {
      const directory = findPlugins(name, site)
      const lines = [
        head,
        directory === undefined ? aboutPluginDirectory : '',
        ...own.map(service => renderCommand(service, directory, checks)),
        ...addLines(name, own, directory),
      ]
      return [name, lines.join('')]
    }),
  )
}

/** Returns the plugin directory of a host, or undefined if the host may belong to either OS family. */
function findPlugins(host: string, site: Site): string | undefined {
  const family: DistributionFamily | undefined = systemOf(host, site)
  return site.nrpe.plugins ?? (family && systems[family].plugins)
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
  // --firewall and finding the directory make the line longer. If it does not fit, it drops the first, and then the second.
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
