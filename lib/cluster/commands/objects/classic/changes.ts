/** Describes what a later run of `objects --classic` has changed, and which edited files it has kept. */

import { join, relative } from 'node:path'
import type { Checks } from '@lvs/objects/plan'
import { clean, joinWords } from '@lvs/plugin/text'
import { listFiles } from '../publish/compare-directory.ts'
import type { Publication, PublishReport } from '../publish/publication.ts'
import { readText } from '../publish/read-output.ts'
import { type Definition, readDefinitions } from './definitions.ts'
import { describeEdits } from './edits.ts'

/** The maximum number of hosts in a list, and of services in a line. */
const maxListed: number = 30

/** Reads the files of the earlier run, by their paths in the directory. */
export function readOldFiles({ folder, format }: Publication): Map<string, string> {
  const paths: string[] = [format, 'nrpe'].flatMap(each => listFiles(join(folder, each), 0))
  return new Map(paths.map(path => [relative(folder, path), readText(path)]))
}

/** Lists the hosts and services that the new objects add and remove. It is empty in the first run. */
export function describeChanges(
  { written }: PublishReport,
  { files, format }: Publication,
  old: ReadonlyMap<string, string>,
  checks: Checks,
): string {
  const file = files.find(({ path, isShared }) => !isShared && /^(?:nagios|icinga2)\//.test(path))
  const text: string | undefined = file && written.includes(file.path) ? old.get(file.path) : undefined
  if (file === undefined || text === undefined) return ''
  const [before = [], after = []] = [text, file.text].map(each => readDefinitions(each, format, checks))
  return describeSurplus('Added', after, before) + describeSurplus('Removed', before, after)
}

/** Lists, by host, the services in `all` that `others` lacks. */
function describeSurplus(verb: string, all: readonly Definition[], others: readonly Definition[]): string {
  const known = new Set(others.flatMap(({ host, name }) => [host, `${host};${name}`]))
  const surplus = all.filter(({ host, name }) => host !== undefined && !known.has(`${host};${name}`))
  const lines: string[] = [...Map.groupBy(surplus, ({ host }) => host)].map(([host, services]) => {
    const names: string = joinWords(
      services.map(({ name }) => name),
      maxListed,
    )
    return clean(known.has(host) ? `${verb} on ${host}: ${names}` : `${verb} the host ${host}, with ${names}`)
  })
  const more: string[] = lines.length > maxListed ? [`… and ${lines.length - maxListed} more hosts`] : []
  return [...lines.slice(0, maxListed), ...more].map(line => `${line}\n`).join('')
}

/** Describes the files that stay because the user has edited them. `unmonitored` names what lacks a check because of that. */
export function describeKept(
  { kept }: PublishReport,
  { files, format }: Publication,
  old: ReadonlyMap<string, string>,
  checks: Checks,
): { readonly unmonitored: string[]; readonly text: string } {
  const all = files
    .filter(({ path }) => kept.includes(path))
    .map(file => describeEdits(old.get(file.path) ?? '', file, format, checks))
  const last = 'When the site file has all your edits, run this command with --replace.'
  return {
    unmonitored: all.flatMap(({ unmonitored }) => unmonitored),
    text: all.length === 0 ? '' : `\n${[...all.flatMap(({ lines }) => lines), last].join('\n')}\n`,
  }
}
