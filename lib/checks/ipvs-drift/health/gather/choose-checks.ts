/** Chooses which of keepalived's health checks check_ipvs_drift repeats in one run. */

import { formatEndpoint, formatService } from '@lvs/host/addresses'
import { asksForActiveVault, type Checker, findAskedRole } from '@lvs/host/keepalived-conf'
import { isFailed, type ServerPair, type ServiceDrift } from '#shared/drift/compare.ts'
import type { HealthFact } from '#shared/drift/facts.ts'

/** A health check to repeat, and the real server that it decides about. */
export interface CheckCandidate
  extends Pick<HealthFact, 'service' | 'server' | 'check' | 'port' | 'elsewhere' | 'asksRole'> {
  /** The health check, with one page at most. */
  readonly checker: Checker
  /** Where the connections of clients arrive. Absent unless the service has a TCP port. */
  readonly served?: { readonly address: string; readonly port: number }
  /** True if keepalived uses the real server. */
  readonly isUp: boolean
  /** True if the real server has no other checks: if this one passes, all do. */
  readonly isOnly: boolean
  /** Set if the real server is the only one in the table, perhaps as the sorry server. So no result contradicts the table. */
  readonly isTwin?: true
}

/** The maximum number of connections in one run, and how many of them may go to real servers that are up. */
const totalLimit = 20
const sampleLimit = 6
/** The maximum number of virtual servers to sample. A range can have thousands. */
const sampledServices = 100

/**
 * Chooses the health checks to repeat: those of real servers that are down, and of a few others. It chooses one check for each
 * service of a real server, and others at another time, so several runs repeat all.
 * @param now milliseconds
 */
export function chooseChecks(
  services: readonly ServiceDrift[],
  now: number,
  runsScripts: boolean,
): CheckCandidate[] {
  const turn = makeRotatingIndex(now)
  const down = services.map(drift => [
    ...listTwinChecks(drift, runsScripts),
    ...drift.pairs.flatMap((pair, at) =>
      isFailed(pair) && !mayBeSorryEntry(drift, pair)
        ? (pickCheck(drift, pair, at, turn, runsScripts) ?? [])
        : [],
    ),
  ])
  // The first of each virtual server, then the second of each, and so on.
  const inTurns = down
    .flatMap(candidates => [...candidates.entries()])
    .sort(([one], [other]) => one - other)
    .map(([, candidate]) => candidate)
  const start = turn(services.length)
  const up = [...services.slice(start), ...services.slice(0, start)]
    .slice(0, sampledServices)
    .flatMap(drift => {
      const pairs = drift.pairs.filter(pair => pair.status === 'up' && !mayBeSorryEntry(drift, pair))
      const pair = pairs[turn(pairs.length)]
      const candidate = pair && pickCheck(drift, pair, drift.pairs.indexOf(pair), turn, runsScripts)
      return candidate === undefined || !isQuick(candidate.checker) ? [] : [candidate]
    })
  // One connection is kept for a real server that is up.
  const chosen = limitTo(totalLimit - 1, inTurns)
  return [...chosen, ...limitTo(Math.min(sampleLimit, totalLimit - new Set(chosen.map(keyOf)).size), up)]
}

/** Returns a key that is equal for identical health checks of different virtual servers, so that one request serves all. */
export function keyOf({ checker }: CheckCandidate): string {
  const { type, address, port, question } = checker
  return JSON.stringify([type, address, port, question])
}

function limitTo(limit: number, candidates: readonly CheckCandidate[]): CheckCandidate[] {
  const keys = new Set<string>()
  return candidates.filter(candidate => {
    const key = keyOf(candidate)
    if (keys.size >= limit && !keys.has(key)) return false
    keys.add(key)
    return true
  })
}

/** True if this real server is also the sorry server, and their one entry in the table may be that of the sorry server. */
function mayBeSorryEntry({ twin, expected }: ServiceDrift, pair: ServerPair): boolean {
  return (twin === 'either' || twin === 'sorry server') && pair.expected.name === expected.sorry?.name
}

/** Returns all checks of a real server whose entry may be that of the sorry server. Each of them can have removed it. */
function listTwinChecks(drift: ServiceDrift, runsScripts: boolean): CheckCandidate[] {
  const pair = drift.pairs.find(pair => mayBeSorryEntry(drift, pair))
  if (pair === undefined) return []
  const all = listChecks(pair)
  const able = all.filter(checker => canRepeat(checker, runsScripts))
  const twin = { isUp: false, isOnly: able.length === all.length, isTwin: true } as const
  return able
    .flatMap(checker => toCandidate(drift, pair, checker) ?? [])
    .map(candidate => ({ ...candidate, ...twin }))
}

function listChecks({ expected }: ServerPair): Checker[] {
  return withoutWeaker(expected.real.checkers.flatMap(splitPages))
}

/** True for a check with an address, and with --run-scripts for a script. `question` is what a check sends or runs. */
function canRepeat({ address, question }: Checker, runsScripts: boolean): boolean {
  return address !== undefined || (runsScripts && question !== undefined)
}

/** Chooses one check of a real server. Neighbours get different ones, so a run often sees all of them. */
function pickCheck(
  drift: ServiceDrift,
  pair: ServerPair,
  position: number,
  turn: RotatingIndex,
  runsScripts: boolean,
): CheckCandidate | undefined {
  const able = listChecks(pair).filter(check => canRepeat(check, runsScripts))
  // Only this check shows that a server is a standby, so each run needs it.
  const ofRole = isFailed(pair) ? able.find(checker => findRoleQuestion(checker).asksRole) : undefined
  const checker = ofRole ?? able[(turn(able.length) + position) % able.length]
  return checker && toCandidate(drift, pair, checker)
}

function findRoleQuestion({ question }: Checker): Pick<HealthFact, 'asksRole'> {
  const paths: string[] = question?.kind === 'http' ? question.pages.map(({ path }) => path) : []
  if (paths.some(asksForActiveVault)) return { asksRole: 'of Vault' }
  return paths.some(path => findAskedRole(path) !== undefined) ? { asksRole: true } : {}
}

function toCandidate(
  { expected: { service, block } }: ServiceDrift,
  pair: ServerPair,
  checker: Checker,
): CheckCandidate | undefined {
  const { expected, status } = pair
  // With ha_suspend, keepalived checks only while it has the VIP.
  if (block.haSuspend) return undefined
  const isTcp = service.kind === 'address' && service.protocol === 'TCP' && expected.port > 0
  return {
    service: formatService(service),
    server: expected.name,
    check: checker.type,
    port: checker.port === expected.port ? undefined : checker.port,
    ...findElsewhere(checker, expected.real.address),
    ...findRoleQuestion(checker),
    checker,
    served: isTcp ? { address: expected.real.address, port: expected.port } : undefined,
    isUp: status === 'up',
    isOnly: listChecks(pair).length === 1,
  }
}

function findElsewhere({ address, port }: Checker, server: string): Pick<HealthFact, 'elsewhere'> {
  return address === undefined || address === server ? {} : { elsewhere: formatEndpoint(address, port ?? 0) }
}

/** Removes each TCP_CHECK whose port also has an HTTP or SMTP check. A service that answers a request also accepts connections. */
function withoutWeaker(checkers: readonly Checker[]): Checker[] {
  const placeOf = ({ address, port }: Checker) => `${address} ${port}`
  const asked = new Set(
    checkers.filter(({ question }) => ['http', 'smtp'].includes(question?.kind ?? '')).map(placeOf),
  )
  return checkers.filter(checker => checker.type !== 'TCP_CHECK' || !asked.has(placeOf(checker)))
}

/** Splits an HTTP_GET into one check for each page. */
function splitPages(checker: Checker): Checker[] {
  const { question } = checker
  if (question?.kind !== 'http') return [checker]
  return question.pages.map(page => ({ ...checker, question: { ...question, pages: [page] } }))
}

/** True if a check neither starts a program nor waits for the absence of a response. */
function isQuick({ type, question }: Checker): boolean {
  if (question?.kind === 'udp') return question.reply !== undefined
  return question?.kind !== 'script' && type !== 'PING_CHECK'
}

/** Returns a number below `length` that differs from run to run. */
type RotatingIndex = (length: number) => number

/** Derives a rotating index from the time. Multiplied by the golden ratio, times at any regular interval reach all numbers. */
function makeRotatingIndex(now: number): RotatingIndex {
  const share = (Math.floor(now / 1000) * 0.618_033_988_749_895) % 1
  return length => Math.floor(share * length)
}
