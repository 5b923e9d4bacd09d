import { type About, withEffects } from '#core/finding.ts'
import type { Part } from '#core/part.ts'
import type { Rules } from '#core/rule.ts'
import type { Finding } from '#findings.ts'
import { dependencies, isNamed, linksOf } from '#shared/dependencies.ts'
import { directorRules } from './rules.ts'

const rules: Rules = directorRules

/**
 * One cause, one statement: its effects on this director become evidence below it. The log has its own order of causes.
 * @param apart rules with a state from --state, which evidence would lose
 */
export function joinEffects(findings: readonly Finding[], apart: readonly string[]): readonly Finding[] {
  const problems = findings.filter(
    ({ rule = '', state }) =>
      (state === 'CRITICAL' || state === 'WARNING') && rule !== 'log-errors' && !apart.includes(rule),
  )
  const causes = new Map(problems.map(effect => [effect, problems.find(cause => doesExplain(cause, effect))]))
  const rootOf = (finding: Finding, seen: readonly Finding[] = []): Finding => {
    const cause = causes.get(finding)
    if (cause === undefined) return finding
    return seen.includes(cause) ? (seen[0] ?? finding) : rootOf(cause, [...seen, finding])
  }
  const byRoot = Map.groupBy(findings, each => rootOf(each))
  return findings.flatMap(each => {
    const effects = byRoot.get(each)?.filter(other => other !== each)
    return effects === undefined ? [] : effects.length === 0 ? each : withEffects(each, effects)
  })
}

function doesExplain(cause: Finding, effect: Finding): boolean {
  const [own, other] = [cause, effect].map(({ rule = '', variant }) => linksOf(rules[rule], variant))
  if (own === undefined || other === undefined || !covers(cause.about, effect.about)) return false
  if (isNamed(own, effect)) return true
  if (other.shows === undefined || own.shows === other.shows) return false
  return listLocalParts(other.shows).some(part => own.breaks?.includes(part))
}

/** A part, and those of this director that it certainly depends on. */
function listLocalParts(part: Part): Part[] {
  const local = (dependencies[part] ?? []).filter(
    ({ at, isUncertain }) => at !== 'each real server' && !isUncertain,
  )
  return [part, ...local.flatMap(({ on }) => listLocalParts(on))]
}

/** Evidence must not hide a problem of other VIPs, services or real servers. */
function covers(cause: About = {}, effect: About = {}): boolean {
  return (['instances', 'vips', 'services', 'realServers'] as const).every(
    key => cause[key] === undefined || new Set(effect[key]).isSubsetOf(new Set(cause[key])),
  )
}
