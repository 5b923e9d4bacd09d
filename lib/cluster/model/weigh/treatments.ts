/** The cells of the table in weigh.ts. */

import { describeRisk, nextStart, withoutForecast } from '@lvs/checks/advice'
import { type Action, elsewhere, fix, inspect, shortenKey } from '@lvs/checks/core'
import { formatCount, joinWords, type Phrase, plural, say } from '@lvs/plugin/text'
import type { Entry } from '../evidence/evidence.ts'
import type { Parts } from '../parts.ts'
import type { Problem } from '../problem.ts'
import { type Comparison, hasLoadedFile } from './compare.ts'

export type Treatment = 'keep' | 'doubt' | 'dismiss' | 'postpone' | 'retire'

type Treat = (problem: Problem, comparison: Comparison, parts: Parts) => Problem

export const treatments: Readonly<Record<Treatment, Treat>> = {
  keep: problem => problem,
  doubt,
  dismiss,
  postpone,
  retire,
}

/** A doubted problem is at most a WARNING, shows both facts, and offers no command that changes a host. */
function doubt(problem: Problem, { against }: Comparison): Problem {
  const { rule, check, place, text } = problem
  const { look: looks = [], fix: fixes = [] } = Object.groupBy(problem.actions, ({ kind }) => kind)
  const edits: Action[] = fixes.filter(({ command }) => command === undefined)
  const doubted: Problem = { ...problem, state: 'WARNING', isDoubted: true }
  if (check === 'check_keepalived_config')
    return {
      ...doubted,
      clients: 'nothing yet',
      variant: nextStart,
      text: describeRisk(text),
      actions: [...edits, ...looks],
    }
  const next: Action =
    place === 'service'
      ? fix(
          edits[0]?.text ?? 'If clients do not need this page, give the service another url in the site file',
        )
      : inspect(
          `Test it from the network of your clients. If it works there too, add to the site file: options: { ${check}: { state: [${rule}=ok] } }`,
        )
  return {
    ...doubted,
    clients: 'some fail',
    text: showBoth(text, against),
    actions: [elsewhere(next), ...looks],
  }
}

/** Only `status -v` shows a dismissed problem. */
function dismiss(problem: Problem, { against }: Comparison): Problem {
  return {
    ...problem,
    state: 'OK',
    clients: 'nothing yet',
    text: showBoth(problem.text, against),
    actions: [],
  }
}

function showBoth(claim: Phrase, against: Entry | undefined): Phrase {
  return say`${describeEntry(against)}, although ${withoutForecast(claim)}`
}

function describeEntry(entry: Entry | undefined): string {
  if (entry === undefined) return 'no request fails'
  const { source, counts } = entry
  if (source === 'our request') return 'our request works'
  return counts
    ? `${formatCount(counts.requests - counts.failed)} requests of clients have worked`
    : 'the last clients were served'
}

/** A postponed mistake keeps its state, but hurts nobody until keepalived uses the file. */
function postpone(problem: Problem, _: Comparison, { findDirector }: Parts): Problem {
  const { host, text } = problem
  return hasLoadedFile(findDirector(host))
    ? { ...problem, clients: 'nothing yet', text: describeRisk(text, 'failover') }
    : { ...problem, clients: 'nothing yet', text: describeRisk(text), variant: nextStart }
}

/** The failure of an unused service hurts no client, so the first step is to remove it. */
function retire(problem: Problem, { targets }: Comparison): Problem {
  const { state, actions } = problem
  const names: string[] = targets.map(each => (typeof each === 'string' ? each : shortenKey(each.key)))
  const it: string = plural(names.length, 'it', 'them')
  const remove: Action = fix(
    `The checks have seen no client of ${joinWords(names, 3)}. If nobody needs ${it}, remove ${it} from the IPVS table`,
  )
  return {
    ...problem,
    state: state === 'CRITICAL' ? 'WARNING' : state,
    clients: 'nothing yet',
    actions: [elsewhere(remove), ...actions],
    hasOwnFix: true,
  }
}
