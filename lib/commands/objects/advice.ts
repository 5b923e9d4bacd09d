import { stringify } from 'yaml'
import { listAgentUsers } from '../../cluster/site/agent-system.ts'
import type { DirectorSource } from '../../cluster/site/directors.ts'
import type { Advice, Plan } from '../../cluster/site/plan.ts'
import type { Site } from '../../cluster/site/site.ts'
import { parseAddress } from '../../core/address.ts'
import { clean } from '../../core/text.ts'
import { type Deadline, withinSeconds } from '../../probe/deadline.ts'
import { readRoute } from '../../probe/host/iproute.ts'
import { resolve } from '../../probe/net/resolve.ts'
import type { Probes } from '../../probe/probes.ts'
import { allowedHosts } from './write/nrpe.ts'
import { aboutBothUsers } from './write/sudoers.ts'

const most = 10

export function renderNotes(notes: readonly string[]): string {
  return notes.map(note => `Note: ${clean(note)}\n`).join('')
}

/** The lines that the site file lacks, as YAML to paste; empty if nothing is missing. */
export function renderAdvice(advice: readonly Advice[], site: Site, file: string | undefined): string {
  const bySection = Map.groupBy(advice, ({ section }) => section)
  const blocks = [...bySection].flatMap(([section, missing]) => {
    const own = Map.groupBy(missing, ({ why }) => why)
    const hasSection = Object.keys(site[section] ?? {}).length > 0
    const head = hasSection ? `# Below the line "${section}:" that you have:` : `${section}:`
    return [head, ...[...own].flatMap(([why, each]) => [`  # ${why}:`, ...listLines(each)])]
  })
  if (blocks.length === 0) return ''
  const instead = bySection.has('directors') ? ' instead of the files' : ''
  const place =
    file === undefined
      ? `write these lines to site.yaml, and use --site site.yaml${instead}`
      : `add to ${clean(file)}`
  return `\nTo monitor everything, ${place}:\n\n${blocks.join('\n')}\n`
}

/** The sudoers file is the same for all hosts, so it may name a user that one of them does not need. */
export function describeSudoUsers(plan: Plan, site: Site): string {
  if (listAgentUsers(plan, site).length < 2) return ''
  const advice =
    'If all hosts have the same system, add "system: debian" or "system: redhat" to the site file.'
  return `\n${aboutBothUsers}\n${advice}\n`
}

function listLines(advice: readonly Advice[]): string[] {
  const lines = advice.flatMap(each => each.lines).map(line => `  ${line}`)
  const left = lines.length - most
  return left > 1 ? [...lines.slice(0, most), `  # … and ${left} more`] : lines
}

/** NRPE refuses the monitoring host until its address is known. It is probably this one. */
export async function adviseMonitoring(
  { hosts }: Plan,
  site: Site,
  probes: Probes,
  deadline: Deadline,
): Promise<Advice[]> {
  if (site.transport === 'ssh' || allowedHosts(site).length > 0) return []
  const agent = hosts.find(({ kind, address }) => kind !== 'VIP' && parseAddress(address) !== undefined)
  // If the agents have only names, the default route shows the address of this host.
  const route = await readRoute(agent?.address ?? '198.51.100.1', probes, deadline)
  const address = (route.ok && route.value.source) || '192.0.2.5'
  return [
    {
      section: 'monitoring',
      why: 'NRPE refuses every host but its own. Name the monitoring host',
      lines: [`- ${JSON.stringify(address)}`],
    },
  ]
}

/** Asks for the addresses of directors whose names this host cannot resolve. */
export async function adviseAddresses(
  sources: readonly DirectorSource[],
  { hosts }: Plan,
  deadline: Deadline,
): Promise<Advice[]> {
  const directors = hosts.filter(({ kind }) => kind === 'director')
  const soon = withinSeconds(5, deadline)
  const found = await Promise.all(directors.map(({ address }) => resolve(address, undefined, soon)))
  if (found.every(({ ok }) => ok)) return []
  const lines = directors.map(({ name, address }, at) => {
    const value = { ...sources[at]?.given, name, address: found[at]?.ok ? address : 'ADDRESS' }
    return `- ${stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()}`
  })
  return [
    {
      section: 'directors',
      why: 'Write the address of each director. Its name has none on this host',
      lines,
    },
  ]
}
