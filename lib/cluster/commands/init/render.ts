/** Renders the site file that `lvs-checks init` writes, and the report that it prints. */

import { dirname, resolve } from 'node:path'
import { keysOf, namesOf } from '@lvs/host/data'
import { flow } from '@lvs/objects/plan'
import { renderLine } from '@lvs/plugin/runner'
import { clean, count, joinWords, quoteWord } from '@lvs/plugin/text'
import { maxEntries, type SiteDraft } from './draft.ts'
import type { SiteEntry } from './entry.ts'

const aboutUnreachable: string =
  'This host cannot connect to their agents, so only the directors check them. Remove them here if it should.'

const aboutUnused: string =
  'An unused pool has no backend, and shows no client. It causes no alarm: remove it from unused-pools if it should work.'
const aboutDoubtful: string = 'If no client needs a pool whose backends are down, list it under unused-pools'

/** Ends a line of `unreachable-hosts` that only stays until the setup has given this real server its agent. */
const agentMark: string = ' # no agent yet: lvs-checks setup --real-servers removes this line'

/** Renders the site file. `flow` writes a value as YAML on one line. The `offers` are comments with settings that may apply. */
export function renderSite(draft: SiteDraft): string {
  const { settings, directors, vips, realServers, services } = draft
  const hasCertificate: boolean = services.some(({ value }) => value?.check === 'https')
  return `${[
    '# Written by lvs-checks init. Change it as you like: lvs-checks docs site-file',
    ...Object.entries(settings).map(([key, value]) => `${key}: ${flow(value)}`),
    'directors:',
    ...directors.map(director => `  - ${flow(director)}`),
    ...renderSection('vips', vips),
    ...renderSection('real-servers', realServers),
    ...renderUnreachable(draft),
    ...(services.length > 0 ? ['# Remove the services that clients do not use.'] : []),
    ...(hasCertificate
      ? ['# To verify a certificate, add its name: options: { hostname: www.example.com }']
      : []),
    ...renderSection('services', services),
    ...renderUnusedPools(draft),
    ...(draft.offers ?? []),
  ].join('\n')}\n`
}

function renderUnusedPools({ unusedPools: { certain, doubtful } }: SiteDraft): string[] {
  return [
    ...(certain.length === 0 ? [] : [`# ${aboutUnused}`, `unused-pools: ${flow(certain)}`]),
    ...(doubtful.length === 0 ? [] : [`# ${aboutDoubtful}: ${clean(doubtful.join(', '))}`]),
  ]
}

function renderUnreachable({ unreachable, withoutAgent = [] }: SiteDraft): string[] {
  const about: string[] = unreachable.length === 0 ? [] : [`# ${aboutUnreachable}`]
  if (withoutAgent.length === 0)
    return about.flatMap(line => [line, `unreachable-hosts: ${flow(unreachable)}`])
  return [
    ...about,
    'unreachable-hosts:',
    ...unreachable.map(name => `  - ${flow(name)}`),
    ...withoutAgent.map(name => `  - ${flow(name)}${agentMark}`),
  ]
}

/** Removes these real servers from the "no agent yet" lines of a site file. By default, it removes all such lines. */
export function removeAgentMarks(text: string, names?: readonly string[]): string {
  const isMark = (line: string): boolean =>
    names?.some(name => line.trim() === `- ${flow(name)}${agentMark}`) ?? line.trimEnd().endsWith(agentMark)
  const kept: string = text
    .split('\n')
    .filter(line => !isMark(line))
    .join('\n')
  // If that was the last entry, remove the key too.
  return kept === text ? text : kept.replace(/^unreachable-hosts:\r?\n(?!(?:\s*#.*\n)*\s*- )/m, '')
}

/** Renders a section, with the `note` of each entry above it. An entry without a value is a service that is commented out. */
function renderSection(name: string, entries: readonly SiteEntry<unknown>[]): string[] {
  if (entries.length === 0) return []
  const lines: string[] = entries.flatMap(({ key, value, note }) => {
    // With a colon, an address would be a number for older readers of YAML.
    const head: string = key.includes(':') ? JSON.stringify(key) : flow(key)
    const line: string = value === undefined ? `# ${head}: { check: tcp }` : `${head}: ${flow(value)}`
    return [...(note === undefined ? [] : [`  # ${clean(note)}`]), `  ${line}`]
  })
  return [`${name}:`, ...lines]
}

/** Where the site file was written, and what the user must do next. */
interface WrittenSiteFile {
  readonly path: string
  /** The folder in which `lvs-checks status` finds site files. */
  readonly siteDirectory: string
  /** True if only root may enter the directory of the file. */
  readonly isClosed: boolean
  /** The file is for NRPE, but only ssh is known to work. */
  readonly needsSsh: boolean
}

const maxListed: number = 10

/** What init has found, what the user should decide, and the next command. */
export function renderReport(draft: SiteDraft, written: WrittenSiteFile): string {
  const { realServers, unreachable } = draft
  const { path, siteDirectory, isClosed, needsSsh } = written
  const sums = listFound(draft).flatMap(([noun, { length }]) =>
    length === 0 && noun === 'real server' ? [] : count(length, noun),
  )
  const isFoundByDefault: boolean = dirname(resolve(path)) === siteDirectory && /\.ya?ml$/.test(path)
  const status = [
    'lvs-checks status',
    isFoundByDefault ? [] : `--site ${quoteWord(path)}`,
    needsSsh ? '--ssh' : [],
  ]
  const lines: string[] = [
    ...describeDraft(draft),
    '',
    // Real servers that only the directors reach get no agent.
    ...(realServers.length === unreachable.length ? [] : ['install this package on the real servers too']),
    ...(isClosed
      ? [`let the monitoring system enter the directory: chmod o+x ${quoteWord(dirname(path))}`]
      : []),
    `check the cluster: ${status.flat().join(' ')}`,
    'monitor it: lvs-checks docs guide',
  ]
  const head: string = renderLine('LVS INIT', 'OK', `wrote ${path}: ${joinWords(sums)}`)
  return head + lines.map(line => `${line.startsWith(' ') ? '  ' : ''}${clean(line.trim())}\n`).join('')
}

function listFound({ directors, vips, realServers, services }: SiteDraft): [noun: string, names: string[]][] {
  return [
    ['director', namesOf(directors)],
    ['VIP', keysOf(vips)],
    ['real server', keysOf(realServers)],
    [
      'service',
      services.flatMap(({ key, value }) => (value ? key + (value.check ? ` (${value.check})` : '') : [])),
    ],
  ]
}

/** What the file contains, and what the user should decide there. */
export function describeDraft(draft: SiteDraft): string[] {
  const { vips, unreachable, services, isCut } = draft
  const cutOff = unreachable.length === 0 ? [] : [{ key: 'unreachable-hosts', note: aboutUnreachable }]
  const { certain, doubtful } = draft.unusedPools
  const pools = [
    ...(certain.length === 0 ? [] : [{ key: joinWords(certain, maxListed), note: aboutUnused }]),
    ...(doubtful.length === 0 ? [] : [{ key: joinWords(doubtful, maxListed), note: `${aboutDoubtful}.` }]),
  ]
  const notes = [...vips, ...cutOff, ...pools, ...services].flatMap(({ key, note }) =>
    note === undefined ? [] : `  ${key}: ${note}`,
  )
  return [
    ...listFound(draft).flatMap(([noun, names]) =>
      names.length === 0 ? [] : `${noun}s: ${joinWords(names, maxListed)}`,
    ),
    ...(isCut ? [`The file lists only the first ${maxEntries} entries of each section.`] : []),
    ...(notes.length === 0 ? [] : ['', 'decide in the file:', ...notes.slice(0, maxListed)]),
    ...(notes.length > maxListed ? [`  and ${notes.length - maxListed} more`] : []),
  ]
}
