import { readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'

/** What each release has written, and the site files of each format. */
export const fixtures = join(import.meta.dirname, '../fixtures/releases')

/** The clusters that each release has generated files for, by the name of their site file. */
export const clusters = ['shop', 'mail'] as const
export const siteOf = (name: string): string => join(fixtures, 'site-1', `${name}.yaml`)

/** The words for `lvs-checks` that write the files of the six checks for the directors of the cluster shop. */
export function listClassicWords(format: 'nagios' | 'icinga2', directory: string): string[] {
  const copies: string[] = ['lvs1.conf', 'lvs2.conf'].map(name => join(fixtures, 'site-1', name))
  return ['objects', format, '--classic', ...copies, '--monitoring', '192.0.2.100', '-o', directory]
}

/** The versions, oldest first. */
export const releases: readonly string[] = readdirSync(fixtures)
  .filter(name => /^\d/.test(name))
  .sort(compareVersions)

export function compareVersions(one: string, other: string): number {
  return one.localeCompare(other, 'en', { numeric: true })
}

export function listReleasesSince(first: string): string[] {
  return releases.filter(each => compareVersions(each, first) >= 0)
}

/** The releases whose documented calls and generated files must keep working. Of the others, only the stored data must. */
export const promisedReleases: readonly string[] = listReleasesSince('0.14.0')

/** The lines of a list of the public surface. */
export function linesOf(text: string): string[] {
  return text.split('\n').filter(line => line !== '' && !line.startsWith('#'))
}

export function readSurface(release: string): string[] {
  return linesOf(readFileSync(join(fixtures, release, 'public-surface.txt'), 'utf8'))
}

/** The files below a folder. */
export function readFiles(folder: string): { path: string; text: string }[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map(path => ({ path: relative(folder, path), text: readFileSync(path, 'utf8') }))
}
