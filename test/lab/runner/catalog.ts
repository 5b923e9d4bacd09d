/** Finds the scenarios in test/scenarios/. */
import { globSync } from 'node:fs'
import { posix } from 'node:path'
import { isNewer } from '../../../lib/host/keepalived-conf/version.ts'
import { readRandomChanges } from '../random-changes/scenarios.ts'
import { scenarioRoot } from './recordings.ts'
import type { Scenario } from './scenario.ts'

export interface Listed extends Scenario {
  /** With its folder: `lvs/director/keepalived-killed`. */
  readonly name: string
  /** Without its extension: `pairs/websites`. */
  readonly file: string
}

/** The recordings are of this keepalived. */
export const recordedVersion: string = '2.2.7'

/** If versions of keepalived behave differently, a file exports a function of the version. */
type ByVersion<Value> = Value | ((version: string) => Value | Promise<Value>)

/** One scenario has the name of its file. */
interface Exports {
  readonly scenario?: ByVersion<Scenario>
  readonly scenarios?: ByVersion<Readonly<Record<string, Scenario>>>
}

/** The scenarios below a folder that this version of keepalived can play. */
export async function loadScenarios(folder: string, version: string = recordedVersion): Promise<Listed[]> {
  const paths: string[] = globSync(`${folder}/**/*.{ts,yaml}`, {
    cwd: scenarioRoot,
    exclude: ['**/*.test.ts', '**/etc/**'],
  })
  const all: Listed[][] = await Promise.all(paths.toSorted().map(path => loadFile(path, version)))
  return all.flat().filter(({ since }) => !isNewer(since, version))
}

/** @param path in test/scenarios/ */
export async function loadFile(path: string, version: string): Promise<Listed[]> {
  const url = new URL(path, scenarioRoot)
  const { scenario, scenarios = {} }: Exports = path.endsWith('.yaml')
    ? { scenarios: readRandomChanges(url) }
    : await import(url.href)
  const choose = async <Value extends object>(value: ByVersion<Value>): Promise<Value> =>
    typeof value === 'function' ? value(version) : value
  const { dir, name: base } = posix.parse(path)
  const named = scenario === undefined ? await choose(scenarios) : { [base]: await choose(scenario) }
  return Object.entries(named).map(([name, each]) => ({
    ...each,
    name: `${dir}/${name}`,
    file: `${dir}/${base}`,
  }))
}

/**
 * A word is any part of a name between slashes, such as `pairs` or `dr-handbook/vip-off`, or a file.
 * @throws an error if a word fits nothing
 */
export function chooseScenarios(all: readonly Listed[], words: readonly string[]): Listed[] {
  const fits = ({ name, file }: Listed, word: string): boolean => {
    const part: string = word.replace(/^(?:\.\/)?test\/scenarios\/|\.(?:ts|yaml)$|\/$/g, '')
    return [name, file].some(each => `/${each}/`.includes(`/${part}/`))
  }
  const unknown: string | undefined = words.find(word => !all.some(each => fits(each, word)))
  if (unknown !== undefined) throw new Error(`unknown scenario ${unknown}, see npm run lab -- --list`)
  return all.filter(each => words.some(word => fits(each, word)))
}
