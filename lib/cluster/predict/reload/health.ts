/** Runs the health checks that a director has never run, before it relies on them. */

import { fix } from '../../../core/action.ts'
import type { Gap } from '../../../core/gap.ts'
import { groupAlike } from '../../../core/group-alike.ts'
import { spell } from '../../../core/phrase.ts'
import { joinWords } from '../../../core/text.ts'
import type { DescribedRealServer } from '../../../parsers/keepalived/configuration.ts'
import type { Page } from '../../../parsers/keepalived/model.ts'
import { type KnownChecker, makeEdition } from '../../../parsers/keepalived/without-secrets.ts'
import { remaining } from '../../../probe/deadline.ts'
import { repeatCheck } from '../../../probe/host/health/repeat.ts'
import type { Asking } from '../../look/agents.ts'
import { askDirector } from '../../look/health-check.ts'
import type { Cluster } from '../../model/cluster.ts'
import { makeGap } from '../words.ts'
import type { Pending } from './pending.ts'

interface Failure {
  /** `HTTP_GET: /health answers 404` */
  readonly text: string
  /** Otherwise from this host, which may have another way to the real server. */
  readonly isFromDirector: boolean
}

interface Health {
  /** The real servers of the new model whose checks fail. */
  readonly failures: ReadonlyMap<DescribedRealServer, Failure>
  /** The addresses of those that pass all their new checks, from the director. */
  readonly passed: readonly string[]
  readonly gaps: readonly Gap[]
}

export interface Reload extends Pending {
  readonly health: Health
}

type Result =
  | { readonly kind: 'passed'; readonly isFromDirector: boolean }
  | ({ readonly kind: 'failed' } & Failure)
  | { readonly kind: 'unknown'; readonly text: string }

type Trial = { readonly real: DescribedRealServer; readonly checker: KnownChecker; result: Result }

/** Each may be a login, and sshd refuses too many at the same time. */
const limits = { checks: 24, atOnce: 6, seconds: 5 }

export async function runHealthChecks(
  pending: Pending,
  cluster: Cluster,
  asking: Asking | undefined,
): Promise<Health> {
  const servers = new Map(
    pending.plan.services.flatMap(each => each.servers.map(({ real, untried }) => [real, untried] as const)),
  )
  const complete = completeCheckers(pending)
  const tooMany: Result = { kind: 'unknown', text: `at most ${limits.checks} checks are run` }
  const trials = [...servers].flatMap(([real, untried]) =>
    untried.flatMap(each =>
      splitPages(complete(each)).map((checker): Trial => ({ real, checker, result: tooMany })),
    ),
  )
  const alike = groupAlike(trials, ({ checker: { type, address, port, question, source, edition } }) =>
    JSON.stringify([type, address, port, question, source, edition]),
  )
  const queue = alike.slice(0, limits.checks).values()
  const work = async () => {
    for (const same of queue) {
      const result = await tryCheck(same[0].checker, pending, cluster, asking)
      for (const each of same) each.result = result
    }
  }
  await Promise.all(Array.from({ length: limits.atOnce }, work))
  return summarize(trials, pending)
}

function summarize(trials: readonly Trial[], { host, file }: Pending): Health {
  const failures = new Map<DescribedRealServer, Failure>()
  const [passed, doubts] = [new Set<string>(), new Map<string, Set<string>>()]
  for (const [real, tried] of Map.groupBy(trials, each => each.real)) {
    const own = tried.map(({ result }) => result)
    const failure = own
      .filter(each => each.kind === 'failed')
      .toSorted((one, other) => +other.isFromDirector - +one.isFromDirector)[0]
    const { text = 'they pass from this host, but were not run on the director' } =
      own.find(each => each.kind === 'unknown') ?? {}
    const isCertain = own.every(each => each.kind === 'passed' && each.isFromDirector)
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
    passed: [...passed].filter(address => ![...failures.keys()].some(each => each.address === address)),
    gaps: [...doubts].map(([reason, addresses]) =>
      makeGap(`the new health checks of ${joinWords([...addresses], 3)} on ${host}`, reason, copy),
    ),
  }
}

/** The plan has checks without their questions. A description only shows a question that has nothing but its page and a usual status. */
function completeCheckers({ next: { model, whole } }: Pending): (checker: KnownChecker) => KnownChecker {
  const list = ({ virtualServers }: typeof model) =>
    virtualServers.flatMap(each => each.realServers.flatMap(({ checkers }) => checkers))
  const originals = whole === undefined ? [] : list(whole)
  const known = new Map(list(model).map((each, at) => [each, originals[at]]))
  const guess = (checker: KnownChecker, status: Page['status']): KnownChecker => {
    const pages = [{ path: checker.subject ?? '', host: checker.virtualHost, status }]
    return { ...checker, question: { kind: 'http', protocol: '1.0', pages } }
  }
  return checker =>
    known.get(checker) ??
    [guess(checker, [[200, 299]]), guess(checker, [[200, 200]])].find(
      each =>
        checker.pageCount === 1 && !checker.subject?.endsWith('?') && makeEdition(each) === checker.edition,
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

async function tryCheck(
  checker: KnownChecker,
  pending: Pending,
  cluster: Cluster,
  asking: Asking | undefined,
): Promise<Result> {
  const { type, address, question } = checker
  const unknown = (text: string): Result => ({ kind: 'unknown', text })
  if (asking === undefined) return unknown('no host was asked')
  // A script of a file that nobody has loaded may do anything.
  if (address === undefined || question?.kind === 'script')
    return unknown(`a prediction does not run a ${type}`)
  const seconds = Math.min(checker.timeout ?? limits.seconds, limits.seconds)
  if (remaining(asking.deadline) < (2 * seconds + 2) * 1000)
    return unknown('no time was left: use a larger -t')
  const there =
    (await askDirector(checker, seconds, pending.source, asking)) ?? findOwnResult(address, pending, cluster)
  if (there !== undefined) return there
  const isWhole = question !== undefined || type === 'TCP_CHECK' || type === 'PING_CHECK'
  if (!isWhole && !/_GET$|^SMTP/.test(type))
    return unknown(`the description lacks the question of its ${type}`)
  const fromHere: KnownChecker = { ...checker, source: undefined }
  const verdict = await repeatCheck(fromHere, seconds, asking.probes, asking.deadline)
  if (verdict.result === 'unknown') return unknown(verdict.text)
  if (verdict.result === 'passed')
    return isWhole
      ? { kind: 'passed', isFromDirector: false }
      : unknown('only their ports were tried, from this host')
  // Often only the directors have a way to the real servers.
  if (verdict.kind !== 'answer' && verdict.cause !== 'closed-port')
    return unknown(`this host does not reach them (${verdict.text})`)
  return { kind: 'failed', text: `${type}: ${verdict.text}`, isFromDirector: false }
}

/** The agent of a director repeats the checks of real servers that its files have, but its table lacks. */
function findOwnResult(
  address: string,
  { host, waiting }: Pending,
  { problems }: Cluster,
): Result | undefined {
  const found = problems
    .filter(each => waiting && each.host === host && each.check === 'check_ipvs_drift')
    .find(
      ({ about, values }) =>
        values.failure !== undefined && values.passing === undefined && about.realServers?.join() === address,
    )
  return found && { kind: 'failed', text: spell(found.text), isFromDirector: true }
}
