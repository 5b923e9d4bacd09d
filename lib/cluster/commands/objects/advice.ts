/** Writes the advice that `lvs-checks objects` prints after its result, such as the lines that the site file lacks. */

import { parseAddress } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { newestVersion, unknownVersion } from '@lvs/host/keepalived-conf'
import { readRoute } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { resolve } from '@lvs/host/requests'
import { type Advice, type ConfigCopy, flow, type Plan, type PlanHost } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { allowedHosts } from '@lvs/objects/write'
import { type Deadline, withinSeconds } from '@lvs/plugin'
import { clean, joinWords, quote, quoteWords } from '@lvs/plugin/text'
import type { DirectorSource } from '#load/file/directors.ts'
import type { ClusterPlan } from '#load/plan/cluster-plan.ts'
import { listAgentUsers } from './agents.ts'
import type { Format } from './files.ts'
import { aboutBothUsers } from './write/sudoers.ts'

const maxLinesPerReason = 10

export function renderNotes(notes: readonly string[]): string {
  return notes.map(note => `Note: ${clean(note)}\n`).join('')
}

/** A plan, and the input from which it was made. */
interface PlanWithInputs {
  readonly format: Format
  readonly plan: Plan
  readonly site: Site
  readonly siteFile: string | undefined
  readonly sources: readonly DirectorSource[]
  readonly copies: readonly ConfigCopy[]
  readonly isClassic: boolean
}

const aboutAssumedVersion = `\nThe copies were read as keepalived ${newestVersion} reads them. To test another version: check_keepalived_config --copy FILE --keepalived-version VERSION\n`

/**
 * Returns all advice as one text, which is empty if there is none. `copies` are local copies of the directors' keepalived.conf.
 * A source with a `description` has reported its own configuration. With only a `copy`, its version of keepalived is unknown.
 */
export async function renderAdvice(
  planned: PlanWithInputs,
  probes: Probes,
  deadline: Deadline,
): Promise<string> {
  const { format, plan, site, siteFile, copies } = planned
  return (
    (await describeUnseenIncludes(copies, probes, deadline)) +
    describeUnreadLines(copies) +
    (planned.isClassic ? describeUnresolved(await listUnresolved(plan, deadline)) : '') +
    describeLongWait(format, plan, site) +
    renderMissingLines(await findMissingLines(planned, probes, deadline), site, siteFile) +
    (format === 'sudoers' ? describeSudoUsers(plan, site) : '') +
    (planned.sources.some(({ copy, description }) => copy && !description) ? aboutAssumedVersion : '')
  )
}

/** Returns the lines that the site file lacks for this format. For NRPE, only the address of the monitoring host matters. */
async function findMissingLines(
  planned: PlanWithInputs,
  probes: Probes,
  deadline: Deadline,
): Promise<Advice[]> {
  const { format, plan, site, sources } = planned
  if (format === 'sudoers') return []
  if (planned.isClassic) return [...plan.advice]
  const monitoring = await adviseMonitoring(plan, site, probes, deadline)
  if (format === 'nrpe') return monitoring
  return [...(await adviseAddresses(sources, plan, deadline)), ...monitoring, ...plan.advice]
}

/**
 * Renders the lines that the site file lacks as YAML to paste, or an empty text. `file` is undefined without a site file.
 * Each advice has `lines` for one `section` of that file, and a reason (`why`), which becomes a comment.
 */
function renderMissingLines(advice: readonly Advice[], site: Site, file: string | undefined): string {
  const bySection = Map.groupBy(advice, ({ section }) => section)
  const blocks = [...bySection].flatMap(([section, missing]) => {
    const byReason = Map.groupBy(missing, ({ why }) => why)
    // parseSite() joins a section that a file has twice, but new lines for the directors replace the old ones.
    const head =
      section === 'directors' && site.directors
        ? '# Below the line "directors:" that you have:'
        : `${section}:`
    return [head, ...[...byReason].flatMap(([why, each]) => [`  # ${why}:`, ...listLines(each)])]
  })
  if (blocks.length === 0) return ''
  const instead = bySection.has('directors') ? ' instead of the files' : ''
  const place =
    file === undefined
      ? `write these lines to site.yaml, and use --site site.yaml${instead}`
      : `add to ${clean(file)}`
  return `\nTo monitor everything, ${place}:\n\n${blocks.join('\n')}\n`
}

/**
 * Returns a note if the sudoers file names several users.
 * The file is the same for all hosts, so one of them may not need each user.
 */
function describeSudoUsers(plan: Plan, site: Site): string {
  if (listAgentUsers(plan, site).length < 2) return ''
  const advice =
    'If all hosts have the same system, add "system: debian" or "system: redhat" to the site file.'
  return `\n${aboutBothUsers}\n${advice}\n`
}

/** Indents the lines, and cuts a long list. It never omits a single line, because the count would take its place. */
function listLines(advice: readonly Advice[]): string[] {
  const lines = advice.flatMap(advice => advice.lines).map(line => `  ${line}`)
  const omitted = lines.length - maxLinesPerReason
  return omitted > 1 ? [...lines.slice(0, maxLinesPerReason), `  # … and ${omitted} more`] : lines
}

/**
 * Suggests the `monitoring` section, with the address of this host as a guess.
 * NRPE refuses the monitoring host until its address is known.
 * The guess is the source address of the route to an agent. Without a route, it is an example address.
 */
async function adviseMonitoring(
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

/** The directors whose addresses are names that this host cannot resolve. */
async function listUnresolved({ hosts }: Plan, deadline: Deadline): Promise<PlanHost[]> {
  const directors = hosts.filter(({ kind }) => kind === 'director')
  const soon = withinSeconds(5, deadline)
  const found = await Promise.all(directors.map(({ address }) => resolve(address, undefined, soon)))
  return directors.filter((_, at) => !found[at]?.ok)
}

function describeUnresolved(directors: readonly PlanHost[]): string {
  if (directors.length === 0) return ''
  const words: string = quoteWords(directors.flatMap(({ name }) => ['--host', `${name}=ADDRESS`]))
  return `\nWarning: this host cannot resolve ${joinWords(namesOf(directors))}, so their checks would fail. Write their addresses in the site file, or run this again with: ${words}\n`
}

/**
 * Suggests the whole `directors` section, with the word ADDRESS for each name that this host cannot resolve.
 * `sources` has the order of the directors in the plan, and `given` is what the user has written about each.
 */
async function adviseAddresses(
  sources: readonly DirectorSource[],
  plan: Plan,
  deadline: Deadline,
): Promise<Advice[]> {
  const unresolved: PlanHost[] = await listUnresolved(plan, deadline)
  if (unresolved.length === 0) return []
  const lines = plan.hosts
    .filter(({ kind }) => kind === 'director')
    .map((host, at) => {
      const address: string = unresolved.includes(host) ? 'ADDRESS' : host.address
      return `- ${flow({ ...sources[at]?.given, name: host.name, address })}`
    })
  return [
    {
      section: 'directors',
      why: 'Write the address of each director. This host cannot resolve its name',
      lines,
    },
  ]
}

/** NRPE, Nagios and Icinga 2 all stop a check after this many seconds, by default. */
const defaultTimeoutSeconds = 60

/** For each format: the program that stops a slow check, and the setting that raises its limit. */
const timeLimits: Readonly<Partial<Record<Format, readonly [program: string, setting: string]>>> = {
  nagios: ['Nagios', 'service_check_timeout in nagios.cfg'],
  icinga2: ['Icinga 2', 'check_timeout in a template under templates.service'],
  nrpe: ['NRPE', 'command_timeout in nrpe.cfg on each agent'],
}

/** Reports a time limit of the site file that has no effect until another program allows it too. */
export function describeLongWait(
  format: Format,
  { services, whole, failover }: Plan & Pick<ClusterPlan, 'whole' | 'failover'>,
  site: Site,
): string {
  const [program, setting] = timeLimits[format] ?? []
  // `whole` and `failover` are the services of the whole cluster. NRPE only limits the services with a `command` on an agent.
  const optionTimeouts = [...services, whole ?? [], failover ?? []]
    .flat()
    .filter(({ command }) => format !== 'nrpe' || command !== undefined)
    .map(({ call }) => Number(call?.options.timeout) || 0)
  const agentTimeout: number = site[site.transport].timeout
  const maxTimeout: number = optionTimeouts.reduce((one, other) => Math.max(one, other), agentTimeout)
  if (program === undefined || maxTimeout <= defaultTimeoutSeconds) return ''
  const name: string = maxTimeout === agentTimeout ? `${site.transport}.timeout` : 'The option timeout'
  return `\n${name} is ${maxTimeout} s, but ${program} stops a check after ${defaultTimeoutSeconds} s by default.\nSet ${setting} to more than ${maxTimeout}.\n`
}

/**
 * Names the include patterns that match nothing.
 * Usually somebody has copied keepalived.conf but not its directory, and nothing would monitor what is in there.
 */
export async function describeUnseenIncludes(
  copies: readonly ConfigCopy[],
  probes: Pick<Probes, 'configFiles'>,
  deadline: Deadline,
): Promise<string> {
  const lines: string[] = (await listUnseenIncludes(copies, probes, deadline)).map(line => `  ${line}`)
  if (lines.length === 0) return ''
  const advice =
    'If the directors have such files, put them beside the copy, as in /etc/keepalived. Otherwise nothing monitors what they contain.'
  return `\n${lines.join('\n')}\n${advice}\n`
}

/**
 * Names the copies that have @ID lines for other hosts (`unreadIds`), but none for the `id` of their director.
 * Nothing would monitor what is in these lines.
 */
function describeUnreadLines(copies: readonly ConfigCopy[]): string {
  const lines = copies.flatMap(({ path, id = '', unreadIds = [] }) =>
    unreadIds.length === 0
      ? []
      : clean(`${path} has lines for ${joinWords(unreadIds, 10)}, but none for ${id}`),
  )
  if (lines.length === 0) return ''
  const advice =
    'If some of them are for this director, name its id: config-id in the site file, or --config-id.'
  return `\n${lines.map(line => `  ${line}\n`).join('')}${advice}\n`
}

/** Returns a sentence for each include of a copy that matches no file. The key of an include is `DIRECTORY\0PATTERN`. */
export async function listUnseenIncludes(
  copies: readonly ConfigCopy[],
  probes: Pick<Probes, 'configFiles'>,
  deadline: Deadline,
): Promise<string[]> {
  const lines: string[] = []
  for (const { path, id } of copies) {
    // Neither the version of keepalived nor the host that the file belongs to is known.
    const files = await probes.configFiles(path, id, deadline, unknownVersion, 'unknown')
    const includes = files.ok ? [...files.value.sources.includes] : []
    for (const [key, found] of includes) {
      const pattern = quote(key.slice(key.indexOf('\0') + 1))
      if (found.length === 0) lines.push(`${path} includes ${pattern}, but no file here matches it`)
    }
  }
  return lines
}
