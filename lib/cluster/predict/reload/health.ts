/** Lists the health checks of a new file that the director has never run, and summarizes the results of trying them. */

import { orderBy } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import type { CheckerUrl, DescribedRealServer } from '@lvs/host/keepalived-conf'
import type { KnownChecker } from '@lvs/objects/plan'
import type { Gap } from '@lvs/plugin'
import { formatPhrase, joinWords } from '@lvs/plugin/text'
import type { Cluster } from '#model/cluster.ts'
import { makeEdition } from '#wire/description/without-secrets.ts'
import { makeGap } from '../sentences.ts'
import type { PendingReload } from './pending.ts'
import type { Readiness } from './readiness.ts'

interface CheckFailure {
  /** `HTTP_GET: /health answers 404` */
  readonly text: string
  /** True if the check ran on the director. Otherwise it ran on this host, which may have another path to the real server. */
  readonly isFromDirector: boolean
}

export interface NewCheckResults {
  /** The real servers of the new model whose checks fail. */
  readonly failures: ReadonlyMap<DescribedRealServer, CheckFailure>
  /** The addresses of the real servers that pass all their new checks, run on the director. */
  readonly passed: readonly string[]
  readonly gaps: readonly Gap[]
}

export interface PlannedReload extends PendingReload {
  readonly health: NewCheckResults
  readonly newServers: readonly Readiness[]
}

export type TrialResult =
  | { readonly kind: 'passed'; readonly isFromDirector: boolean }
  | ({ readonly kind: 'failed' } & CheckFailure)
  | { readonly kind: 'unknown'; readonly text: string }

/** A new health check of one real server, to be tried before the reload. */
export interface HealthCheckTrial {
  readonly real: DescribedRealServer
  readonly checker: KnownChecker
}

/** Lists the new and changed health checks of each real server, with one trial for each page of an HTTP check. */
export function listTrials(pending: PendingReload): HealthCheckTrial[] {
  const servers = new Map(
    pending.plan.services.flatMap(service =>
      service.servers.map(({ real, untried }) => [real, untried] as const),
    ),
  )
  const complete = completeCheckers(pending)
  return [...servers].flatMap(([real, untried]) =>
    untried.flatMap(each => splitPages(complete(each)).map(checker => ({ real, checker }))),
  )
}

/**
 * Sorts the real servers into failed, passed and unknown (`gaps`). A failure on the director is preferred to one on this host.
 * An address only counts as passed if all trials of a real server have passed on the director, and none with this address fails.
 */
export function summarizeTrials(
  trials: readonly (HealthCheckTrial & { readonly result: TrialResult })[],
  { host, file }: PendingReload,
): NewCheckResults {
  const failures = new Map<DescribedRealServer, CheckFailure>()
  const [passed, doubts] = [new Set<string>(), new Map<string, Set<string>>()]
  for (const [real, tried] of Map.groupBy(trials, trial => trial.real)) {
    const results = tried.map(({ result }) => result)
    const failure = results
      .filter(result => result.kind === 'failed')
      .toSorted(orderBy(each => !each.isFromDirector))[0]
    const { text = 'they pass from this host, but were not run on the director' } =
      results.find(result => result.kind === 'unknown') ?? {}
    const isCertain = results.every(result => result.kind === 'passed' && result.isFromDirector)
    if (failure !== undefined) failures.set(real, failure)
    else if (isCertain) passed.add(real.address)
    else doubts.getOrInsert(text, new Set()).add(real.address)
  }
  const copy =
    file === undefined
      ? undefined
      : fix(`Copy the file to ${host}, and run there`, 'check_ipvs_drift -f FILE')
  return {
    failures,
    passed: [...passed].filter(address => ![...failures.keys()].some(key => key.address === address)),
    gaps: [...doubts].map(([reason, addresses]) =>
      makeGap(`the new health checks of ${joinWords([...addresses], 3)} on ${host}`, reason, copy),
    ),
  }
}

/**
 * Returns a function that restores the request (`question`) of a health check, which the plan lacks.
 * A file that was read on this host has it: `whole` is its model with the secrets, and has the checks in the same order.
 * From a description, it guesses one page with a usual status, and accepts the guess if its checksum equals `edition`.
 * A path that ends in `?` has lost a possibly secret part, and cannot be restored.
 */
function completeCheckers({
  next: { model, whole },
}: PendingReload): (checker: KnownChecker) => KnownChecker {
  const list = ({ virtualServers }: typeof model) =>
    virtualServers.flatMap(server => server.realServers.flatMap(({ checkers }) => checkers))
  const originals = whole === undefined ? [] : list(whole)
  const originalOf = new Map(list(model).map((each, at) => [each, originals[at]]))
  const guess = (checker: KnownChecker, status: CheckerUrl['status']): KnownChecker => {
    const pages = [{ path: checker.subject ?? '', host: checker.virtualHost, status }]
    return { ...checker, question: { kind: 'http', protocol: '1.0', pages } }
  }
  return checker =>
    originalOf.get(checker) ??
    [guess(checker, [[200, 299]]), guess(checker, [[200, 200]])].find(
      knownChecker =>
        checker.pageCount === 1 &&
        !checker.subject?.endsWith('?') &&
        makeEdition(knownChecker) === checker.edition,
    ) ??
    checker
}

function splitPages(checker: KnownChecker): KnownChecker[] {
  const { question } = checker
  if (question?.kind !== 'http') return [checker]
  return question.pages.map(page => ({
    ...checker,
    subject: page.path,
    question: { ...question, pages: [page] },
  }))
}

/**
 * Returns the failure that the agent of the director has found itself, if the new file is already there (`waiting`).
 * Its check_ipvs_drift runs the health checks of the real servers that its files have, but its table lacks.
 */
export function findOwnResult(
  address: string,
  { host, waiting }: PendingReload,
  { problems }: Cluster,
): TrialResult | undefined {
  const found = problems
    .filter(problem => waiting && problem.host === host && problem.check === 'check_ipvs_drift')
    .find(
      // The problem is about this server alone, names a `failure`, and counts no server as `passing`.
      ({ about, values }) =>
        values.failure !== undefined && values.passing === undefined && about.realServers?.join() === address,
    )
  return found && { kind: 'failed', text: formatPhrase(found.text), isFromDirector: true }
}
