/**
 * Sets the state of each problem from its basis and the evidence. This is the third stage of the cluster model.
 * It knows no rule by its id.
 */

import { describeRisk, nextStart, withoutForecast } from '@lvs/checks/rules'
import { shortenKey } from '@lvs/host/addresses'
import { type Action, type EvidenceBasis, elsewhere, fix, inspect, orElse } from '@lvs/host/findings'
import type { State } from '@lvs/plugin'
import { formatCount, joinWords, type Phrase, plural, say } from '@lvs/plugin/text'
import { hasTrait } from '#rules/rule-index.ts'
import type { EvidenceEntry } from '../evidence/evidence.ts'
import type { Facts } from '../facts.ts'
import type { ClientImpact } from '../fault.ts'
import type { ClusterParts } from '../parts.ts'
import { findBasis, type Problem } from '../problem.ts'
import {
  compareWithEvidence,
  type EvidenceComparison,
  type EvidenceSupport,
  hasLoadedFile,
} from './compare.ts'
import type { Witness } from './witnesses.ts'

// biome-ignore format: it is a table
/**
 * What to do with a problem, by its basis (row) and by what the evidence says (column).
 * Rows: a request or log has `observed` the impact, it is `inferred` from a setting, it rests on an assumption, it is a `risk`
 * for later, or a file has a flaw (`lint`). Columns: a service of the problem fails (`agrees`); no evidence covers its claim; its
 * services work, but other clients may take another path (`contradicts`); they work, whatever the path (`disproves`); they work
 * because keepalived has not loaded the file; nobody uses them; two directors have the VIP, and the clients use the other one.
 */
const table: Readonly<Record<EvidenceBasis | 'assumed', Readonly<Record<EvidenceSupport, Treatment>>>> = {
  observed: { agrees: 'keep', none: 'keep',    contradicts: 'doubt',   disproves: 'doubt',   notLoaded: 'keep',     noClients: 'retire', bypassed: 'isolate' },
  inferred: { agrees: 'keep', none: 'keep',    contradicts: 'doubt',   disproves: 'dismiss', notLoaded: 'postpone', noClients: 'retire', bypassed: 'isolate' },
  assumed:  { agrees: 'keep', none: 'keep',    contradicts: 'dismiss', disproves: 'dismiss', notLoaded: 'dismiss',  noClients: 'retire', bypassed: 'dismiss' },
  risk:     { agrees: 'keep', none: 'keep',    contradicts: 'keep',    disproves: 'dismiss', notLoaded: 'keep',     noClients: 'retire', bypassed: 'keep' },
  lint:     { agrees: 'keep', none: 'keep',    contradicts: 'keep',    disproves: 'keep',    notLoaded: 'postpone', noClients: 'retire', bypassed: 'keep' },
}

/**
 * Returns the problems with their final states and their impact on clients. A dismissed problem has the state OK.
 * `states` comes from --state and overrides all else. As in a single check, it cannot turn OK into an alert.
 */
export function weigh(
  problems: readonly Problem[],
  facts: Facts,
  states: ReadonlyMap<string, State>,
): Problem[] {
  return problems.flatMap(problem => {
    const chosen: State | undefined = findChosenState(problem, states)
    if (chosen === 'OK') return []
    const basis: EvidenceBasis = findBasis(problem)
    const comparison: EvidenceComparison = compareWithEvidence(problem, basis, facts)
    const treatment: Treatment = table[problem.isAssumed ? 'assumed' : basis][comparison.support]
    const treated: Problem = treatments[treatment](problem, comparison, facts)
    if (treated.state === 'OK') return treated
    const final: Problem = { ...treated, state: chosen ?? treated.state }
    return { ...final, impact: { state: rateImpact(final, basis, chosen), targets: comparison.targets } }
  })
}

/** Returns the state of the service Clients if this problem affects them. */
function rateImpact(
  { rule, state, clients, place }: Problem,
  basis: EvidenceBasis,
  chosen: State | undefined,
): ClientImpact['state'] {
  // A state that the user has lowered also limits the impact.
  if (chosen === 'WARNING') return chosen
  // `some fail` is only CRITICAL if requests or a pool show how many clients fail. A setting or a ping does not.
  const isCounted: boolean = basis === 'observed' && (place === 'service' || hasTrait(rule, 'of backend'))
  const isMany: boolean =
    clients === 'some fail' && state === 'CRITICAL' && (isCounted || chosen === 'CRITICAL')
  return clients === 'all fail' || isMany ? 'CRITICAL' : 'WARNING'
}

/** Returns the state that the user has chosen: for the whole cluster, or else for the call of one check. */
export function findChosenState(
  { rule, reportedRule = rule, report }: Problem,
  states?: ReadonlyMap<string, State>,
): State | undefined {
  return (
    states?.get(rule) ??
    states?.get(reportedRule) ??
    report?.states?.findLast(state => state.rule === rule)?.state
  )
}

/** What happens to a problem after the comparison with the evidence: a cell of `table`. */
type Treatment = 'keep' | 'doubt' | 'dismiss' | 'postpone' | 'retire' | 'isolate'

type Treat = (problem: Problem, comparison: EvidenceComparison, parts: ClusterParts) => Problem

const treatments: Readonly<Record<Treatment, Treat>> = {
  keep: problem => problem,
  doubt,
  dismiss,
  postpone,
  retire,
  isolate: problem => ({ ...problem, state: 'WARNING', clients: 'nothing yet' }),
}

/** Lowers a problem to WARNING, shows both its claim and the evidence against it, and removes the commands that change a host. */
function doubt(problem: Problem, { against, witness }: EvidenceComparison): Problem {
  const { rule, check, text } = problem
  const fixes: Action[] = problem.actions.filter(isFix)
  const inspections: Action[] = problem.actions.filter(each => !isFix(each))
  const edits: Action[] = fixes.filter(({ command }) => command === undefined)
  const doubted: Problem = { ...problem, state: 'WARNING', clients: 'some fail', isDoubted: true }
  // A witness is a client that is served although the test request fails.
  if (witness) return { ...doubted, ...describeDifference(problem, witness), hasOwnFix: true }
  // keepalived works in spite of the mistake, so it becomes a risk for its next start.
  if (check === 'check_keepalived_config')
    return {
      ...doubted,
      clients: 'nothing yet',
      variant: nextStart,
      text: describeRisk(text),
      actions: [...edits, ...inspections],
    }
  const next: Action = inspect(
    `Test it from the network of your clients. If it works there too, add to the site file: options: { ${check}: { state: [${rule}=ok] } }`,
  )
  return { ...doubted, text: showBoth(text, against), actions: [elsewhere(next), ...inspections] }
}

/**
 * Says how a failed test request differs from the requests that work, and what to do about that.
 * For `network`, `entry.detail` is the network of the monitoring host. `isNeighbour`: the real servers behind NAT are in it too.
 */
function describeDifference(
  { text, values: { symptom = 'no answer to ping' }, actions }: Problem,
  { entry, difference, website, isNeighbour }: Witness,
): Pick<Problem, 'text' | 'actions'> {
  const giveUrl: Action = fix(
    'If clients do not need this page, give the service another url in the site file',
  )
  switch (difference) {
    case 'page':
      return {
        text: showBoth(text, entry),
        actions: [
          // Keep the text of a fix that has no command, or else advise another URL. `elsewhere`: not on the host of the problem.
          elsewhere(fix((actions.find(({ kind, command }) => kind === 'fix' && !command) ?? giveUrl).text)),
          ...actions.filter(each => !isFix(each)),
        ],
      }
    case 'host name':
      return {
        text: `a request without a host name fails (${symptom}), but ${website ? `${website} answers` : describeEntry(entry)}`,
        actions: [
          fix(
            `If your clients send a host name, add it to this service in the site file: options: { hostname: ${website ?? 'NAME'} }`,
          ),
          orElse(
            website
              ? inspect('If some clients need a default backend, check that the proxy has one')
              : giveUrl,
          ),
        ].map(elsewhere),
      }
    case 'network':
      return {
        text: `the monitoring host in ${entry.detail} cannot connect (${symptom}), but clients can`,
        actions: [
          elsewhere(
            inspect(
              isNeighbour
                ? `With NAT, real servers may answer hosts in ${entry.detail} directly, past the director. Check whether the directors use SNAT for this network`
                : `Check the firewalls and routes between ${entry.detail} and the VIP, and test it from the network of your clients`,
            ),
          ),
        ],
      }
  }
}

/** Sets a problem to OK. Only `status -v` still shows it. */
function dismiss(problem: Problem, { against }: EvidenceComparison): Problem {
  return {
    ...problem,
    state: 'OK',
    clients: 'nothing yet',
    text: showBoth(problem.text, against),
    actions: [],
  }
}

function showBoth(claim: Phrase, against: EvidenceEntry | undefined): Phrase {
  return say`${describeEntry(against)}, although ${withoutForecast(claim)}`
}

function describeEntry(entry: EvidenceEntry | undefined): string {
  if (entry === undefined) return 'no request fails'
  const { source, counts } = entry
  if (source === 'our request') return 'the test request succeeds'
  return counts
    ? `${formatCount(counts.requests - counts.failed)} requests of clients have worked`
    : 'the last clients were served'
}

/** Marks a mistake as affecting no client until keepalived loads the file. The problem keeps its state. */
function postpone(problem: Problem, _: EvidenceComparison, { findDirector }: ClusterParts): Problem {
  const { host, text } = problem
  // If this keepalived has loaded the file, the clients use another director, so the mistake strikes at a failover.
  return hasLoadedFile(findDirector(host))
    ? { ...problem, clients: 'nothing yet', text: describeRisk(text, 'failover') }
    : { ...problem, clients: 'nothing yet', text: describeRisk(text), variant: nextStart }
}

/** Lowers a problem of unused services to WARNING at most. It affects no client, so the first step is to remove these services. */
function retire(problem: Problem, { targets }: EvidenceComparison): Problem {
  const { state, actions } = problem
  const names: string[] = targets.map(target =>
    typeof target === 'string' ? target : shortenKey(target.key),
  )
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

function isFix({ kind }: Action): boolean {
  return kind === 'fix'
}
