/** The upgrade steps. A documented name may only go, and a documented call may only change, with such a step. */

import { readFileSync } from 'node:fs'
import { compareVersions } from './fixtures.ts'

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')

/** Returns the sections of the changelog and of the upgrade page that a user of `release` must read. */
export function readSteps(
  release: string,
  changelog: string = read('CHANGELOG.md'),
  upgradePage: string = read('docs/upgrade.md'),
): string {
  const select = (page: string, minOrder: number): string[] =>
    page.split(/^## /m).filter(section => {
      const version: string | undefined = /^(?:From )?(\d+\.\d+\.\d+)/.exec(section)?.[1]
      return version !== undefined && compareVersions(version, release) >= minOrder
    })
  return [...select(changelog, 1), ...select(upgradePage, 0)].join('\n')
}

/** False for the lines of the public surface about the protocol of the agents and the raw snapshot. */
function isDocumented(line: string): boolean {
  return !/^answer |^json [\w-]+: facts\./.test(line)
}

/** The names of which a step must have one: the option, the metric, the key or one above it, or the last word. */
function listStepNames(line: string): string[] {
  const [, name] = /^(?:option|metric) .*?: (\S+)/.exec(line) ?? []
  if (name !== undefined) return [name]
  const [, path] = /^(?:json .*?:|site) (\S+)/.exec(line) ?? []
  return path?.match(/[\w-]+/g) ?? line.replace(/=\S*$/, '').trim().split(/[ !]/).slice(-1)
}

/**
 * Returns the documented lines whose name no step has as code, between backticks.
 * @param removed lines of the public surface, or names of generated objects
 */
export function listWithoutStep(removed: readonly string[], steps: string): string[] {
  const code: string = steps.match(/`[^`]+`/g)?.join(' ') ?? ''
  const isNamed = (name: string): boolean =>
    new RegExp(`(?<![\\w-])${RegExp.escape(name)}(?![\\w-])`).test(code)
  return removed.filter(line => isDocumented(line) && !listStepNames(line).some(isNamed))
}

export const stepAdvice = 'name each in an upgrade step, in CHANGELOG.md or docs/upgrade.md'
