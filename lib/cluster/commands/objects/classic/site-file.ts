/** Writes the first site file of the six checks: the names, examples, and the questions that only the user can answer. */

import { keysOf } from '@lvs/host/data'
import { type Advice, flow, type PlanHost, type SixChecksPlan } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'

/** The maximum number of examples that name hosts, in each section. */
const maxExamples: number = 20

const head: string = `# The settings of this cluster. Edit this file, and run the command again: it never overwrites this file.
# To use an example, remove its #. All keys: lvs-checks docs site-file
`

/**
 * Returns the YAML of a site file, with examples and with the open questions of the plan (`advice`) as comments.
 * The keys that get a comment or a section of their own are split off first. All others go to the top, one in each line.
 * @param more further keys, which win over those of the site
 */
export function renderClassicSite(
  site: Site,
  plan: SixChecksPlan,
  more: Record<string, unknown> = {},
): string {
  const { cluster, mode, directors, monitoring, contacts, ...withoutHead }: Record<string, unknown> = {
    cluster: site.cluster,
    mode: 'classic',
    directors: plan.directors.map(({ name, address, given: { config: _, ...given } }) =>
      // The name and the address come first, and win.
      Object.assign({ name, address }, given, { name, address }),
    ),
    monitoring: site.monitoring,
    contacts:
      site.contacts && Object.fromEntries(Object.entries(site.contacts).filter(([, all]) => hasItems(all))),
    'existing-hosts': site['existing-hosts'],
    'existing-services': site['existing-services'],
    'real-servers': site['real-servers'],
    vips: site.vips,
    services: site.services,
    hosts: site.hosts,
    ...more,
  }
  const { 'real-servers': servers, vips, services, hosts, ...withoutSections } = withoutHead
  const {
    'existing-hosts': existingHosts,
    'existing-services': existingServices,
    ...furtherKeys
  } = withoutSections
  const [firstDirector = ''] = plan.directors.map(({ name }) => name)
  const suggestedServerLines: string = plan.advice
    .flatMap(({ section, lines }) => (section === 'real-servers' ? lines : []))
    .join()
  // Lists the hosts with a default name, such as `lvs-rs-192.0.2.21`, unless a question already has a line for them.
  const listUnnamed = (kind: PlanHost['kind']): PlanHost[] =>
    plan.hosts
      .filter(host => host.kind === kind && host.name.endsWith(`-${host.address}`))
      .filter(
        ({ addresses }) => !addresses.some(each => suggestedServerLines.split(/[\s,"[\]]/).includes(each)),
      )
      .slice(0, maxExamples)
  return [
    head + renderKeys({ cluster, mode, monitoring, ...furtherKeys }),
    `# The name of each director in the monitoring system, and the address at which that reaches it.
directors:\n${[directors]
      .flat()
      .map(each => `  - ${flow(each)}\n`)
      .join('')}`,
    renderSetting(
      'Who is notified: contacts and groups that you have, or e-mail addresses.',
      'contacts',
      contacts,
      {
        mail: ['you@example.com'],
      },
    ) +
      renderSetting(
        'Hosts that your monitoring system has already. They only get services.',
        'existing-hosts',
        existingHosts,
        [firstDirector],
      ) +
      renderSetting('Services that it has already.', 'existing-services', existingServices, {
        [firstDirector]: ['NRPE'],
      }),
    renderSection('The names of the real servers and sorry servers.', 'real-servers', servers, [
      ...listUnnamed('real server').map(({ name, addresses }) => `#${renderEntry(name, addresses)}`),
      ...listQuestions(plan, 'real-servers'),
    ]),
    renderSection(
      'The names of the VIPs.',
      'vips',
      vips,
      listUnnamed('VIP')
        .filter(({ address }) => !Object.hasOwn(Object(vips), address))
        .map(({ name, address }) => `#${renderEntry(address, { name })}`),
    ),
    renderSection('Settings of single virtual servers.', 'services', services, [
      ...listPoolExample(plan),
      ...listQuestions(plan, 'services'),
    ]),
    renderSection('Options of the checks on single hosts.', 'hosts', hosts, listHostExample(plan)),
  ].join('\n')
}

/** False for undefined, and for an empty list or object. */
function hasItems(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : value !== undefined
}

/** Writes `key: value` as one line of YAML. flow() returns `{ key: value }`, so the braces are cut off. */
function renderEntry(key: string, value: unknown): string {
  return flow({ [key]: value }).slice(2, -2)
}

function renderKeys(values: object): string {
  return Object.entries(values)
    .flatMap(([key, value]) => (hasItems(value) ? `${renderEntry(key, value)}\n` : []))
    .join('')
}

/** Writes a key in one line. Without a value, the line is an example. */
function renderSetting(comment: string, key: string, value: unknown, example: unknown): string {
  return `# ${comment}\n${renderKeys({ [key]: value }) || `#${renderEntry(key, example)}\n`}`
}

/** Writes a key with a line for each entry. The key itself is never a comment, so each example works alone. */
function renderSection(comment: string, key: string, entries: unknown, comments: readonly string[]): string {
  const lines: string[] = Object.entries(entries ?? {}).map(([name, value]) => renderEntry(name, value))
  return `# ${comment}\n${key}:\n${[...lines, ...comments].map(line => `  ${line}\n`).join('')}`
}

/** Returns the advice of the plan for one section as comments: each reason (`why`), and then the lines that it suggests. */
function listQuestions({ advice }: SixChecksPlan, section: Advice['section']): string[] {
  const own: Advice[] = advice.filter(each => each.section === section)
  return [...Map.groupBy(own, ({ why }) => why)].flatMap(([why, alike]) => [
    `# ${why}.`,
    ...alike.flatMap(({ lines }) => lines).map(line => `#${line}`),
  ])
}

/**
 * Returns an example of pool thresholds. It prefers a pool without a question, so that both lines work without repeating a key.
 * `balanced` are the virtual servers.
 */
function listPoolExample({ balanced, advice }: SixChecksPlan): string[] {
  const asked: string[] = advice.flatMap(({ lines }) => lines)
  const keys: string[] = keysOf(balanced)
  const key = keys.find(each => !asked.some(line => line.includes(each))) ?? keys[0]
  if (key === undefined) return []
  return [
    '# WARNING if less than 75 % of the real servers of this pool are up, and CRITICAL below 50 %.',
    `#${renderEntry(key, { pool: { warning: '75:', critical: '50:' } })}`,
  ]
}

function listHostExample({ services }: SixChecksPlan): string[] {
  const check = 'check_lvs_realserver'
  const host: string | undefined = services.find(({ call }) => call?.check === check)?.host
  if (host === undefined) return []
  return [
    '# WARNING if the load of this real server is above 2 for each core, and CRITICAL above 4.',
    `#${renderEntry(host, { options: { [check]: { warning: '2', critical: '4' } } })}`,
  ]
}

/** A path in the site file, and its value. */
export type Setting = readonly [path: readonly string[], value: unknown]

/** Writes settings as YAML, with one line for each entry of a section. Lists with the same path are joined. */
export function renderSettings(settings: readonly Setting[]): string[] {
  const tree: Record<string, unknown> = Object.create(null)
  for (const [path, value] of settings) {
    let parent = tree
    for (const key of path.slice(0, -1)) {
      parent[key] ??= Object.create(null)
      parent = parent[key] as typeof tree
    }
    const key: string = path.at(-1) ?? ''
    parent[key] = Array.isArray(value) ? uniq([parent[key] ?? [], value].flat()) : value
  }
  return Object.entries(tree).flatMap(([key, value]) =>
    ['hosts', 'services', 'real-servers', 'vips'].includes(key)
      ? [`${key}:`, ...Object.entries(Object(value)).map(entry => `  ${renderEntry(...entry)}`)]
      : renderEntry(key, value),
  )
}
