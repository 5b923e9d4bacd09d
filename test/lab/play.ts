import { findRule } from '../../lib/cluster/rules/rule-index.ts'
import { type PublishedFinding, renderText } from '../../lib/core/render.ts'
import { ask, type Verdict } from '../support/verdict.ts'
import { type Cluster, settle, shell, waitForDirector } from './cluster.ts'
import { servicesByVip } from './failover.ts'
import type { Fault, Seen, Step } from './fault.ts'
import { directors } from './network.ts'
import { askPeers, type PeerAnswer } from './peers.ts'
import { removedWithin } from './transients.ts'
import { type Watch, type WatchName, watchedFor, watches, watchNames } from './watches.ts'

/** The result of a fault. */
export interface Played {
  readonly fault: Fault
  /** One for each `seen` of the fault. */
  readonly sightings: readonly Sighting[]
  readonly peers: readonly PeerAnswer[]
  /** How many statements each watch made that was not OK. One cause should be one statement. */
  readonly alarms: ReadonlyMap<string, number>
  /** Seconds from the fix until all watches were OK again. */
  readonly recovered: number
  /** All differences from the declaration. */
  readonly problems: readonly string[]
}

export interface Sighting {
  readonly seen: Seen
  readonly seconds: number
  readonly line: string
}

/** Shows each result to a person. */
export type Listener = (when: When, watch: string, verdict: Verdict) => void
type When = 'before' | 'during' | 'after'

/** The agent of a host runs checks in its own process, the built binary needs a new one for each. */
type As = 'agent' | 'binary'

export interface PlayOptions {
  readonly listen?: Listener
  /** All watches run before, during and after the fault, not only those that it can affect. */
  readonly all?: boolean
  /** The plugins of monitoring-plugins run, too. */
  readonly peers?: boolean
  /**
   * Watches that the built binary has confirmed. It confirms each watch once, in the first fault that the watch detects. If this
   * is missing, the binary confirms every fault.
   */
  readonly confirmed?: Set<string>
  /** Runs instead of the watches that must stay OK, when the fault has been seen. */
  readonly examine?: () => Promise<void>
}

/** The default of `recovers`, in seconds. */
const recovery = 60

/** Causes a fault on a healthy cluster, and fixes it. */
export async function play(cluster: Cluster, fault: Fault, options: PlayOptions = {}): Promise<Played> {
  const { listen = () => undefined, all: everybody = false, peers: isBeside = false, confirmed } = options
  const problems: string[] = []
  const all: Readonly<Record<string, Watch>> = { ...watches, ...fault.watch }
  const alarms = new Map<string, number>()
  const look = async (when: When, name: string, as: As = 'agent') => {
    const watch = all[name]
    if (watch === undefined) throw new Error(`unknown watch ${name}`)
    const { root, agent, ...binary } = cluster.hosts[watch.on]
    const host = watch.root ? root : as === 'agent' ? agent : binary
    // Five pings in each look would take the tests beyond their time limit. The quiet days and `npm run lab` send them.
    const isBrief = confirmed !== undefined && watch.check === 'check_lvs_director' && watch.on !== 'm'
    const verdict = await ask(host, watch.check, isBrief ? [...watch.argv, '--no-ping'] : watch.argv)
    listen(when, name, verdict)
    // The last report counts: the first one may come before keepalived has noticed everything.
    if (when === 'during') alarms.set(name, verdict.problems.length)
    return verdict
  }
  const concerned = [...new Set(fault.seen.map(({ by }) => by))]

  // Watches that have been OK since the last fix need not run again.
  const unsure = [...new Set([...concerned, ...(everybody ? watchNames : [])])].filter(
    name => !cluster.quiet.has(name),
  )
  // A request may still fail if the cluster has just started, or has just been fixed.
  const early = await Promise.all(unsure.map(name => untilQuiet(() => look('before', name), 20)))
  problems.push(...early.flatMap(each => each ?? []).map(each => `not OK before the fault: ${each}`))
  cluster.quiet.clear()

  if (fault.seen.some(isExcusedAtStart)) await perform(cluster, outlastStart)
  await perform(cluster, fault.cause)
  const began = performance.now()
  const since = () => (performance.now() - began) / 1000
  const isLate = (asked: number, seconds: number) => asked > seconds * cluster.slowness
  const sightings = await Promise.all(
    fault.seen.map((seen, index) => {
      const isNews = index === 0 && confirmed?.has(seen.by) !== true
      if (isNews) confirmed?.add(seen.by)
      // A check that should run only once runs as the binary: this saves the second run.
      const isOnce = index === 0 && all[seen.by]?.isOnce === true
      const confirms = isOnce ? 'first' : isNews ? 'last' : false
      return untilSeen(seen, confirms, as => look('during', seen.by, as), since, isLate)
    }),
  )
  problems.push(...sightings.flatMap(each => (typeof each === 'string' ? each : [])))

  await options.examine?.()
  const near: readonly string[] = options.examine ? [] : everybody ? watchNames : watchedFor[fault.kind]
  const quiet = watchNames.filter(name => near.includes(name) && !concerned.includes(name))
  const [peers] = await Promise.all([
    // Not earlier: another connection would change which real server gets the next one.
    isBeside ? askPeers(cluster, fault.port) : [],
    ...quiet.map(async name => {
      let verdict = await look('during', name)
      // Services may fail until the directors have removed a failed real server.
      while (
        servicesByVip.includes(name) &&
        findUnexpected(fault, name, verdict) !== undefined &&
        !isLate(since(), removedWithin)
      ) {
        await pause()
        verdict = await look('during', name)
      }
      const problem = findUnexpected(fault, name, verdict)
      if (problem !== undefined) problems.push(problem)
      if (verdict.state === 'OK') cluster.quiet.add(name)
    }),
  ])

  await perform(cluster, fault.fix)
  const fixed = performance.now()
  const patience = (fault.recovers ?? recovery) * cluster.slowness
  await settle(cluster, patience)
  await perform(cluster, clearLogs)
  // Wait for all watches that have reported it, and for those that may still do so: a director remembers silent connections.
  const spoke = [
    ...concerned,
    ...Object.keys(fault.maySpeak ?? {}),
    ...[...alarms].flatMap(([name, statements]) => (statements > 0 ? [name] : [])),
    ...(doClientsNotice(fault) ? directors.map(name => `director ${name}`) : []),
  ].filter(name => name in all)
  const left = () => patience - (performance.now() - fixed) / 1000
  const restless = await Promise.all(
    [...new Set(everybody ? [...spoke, ...watchNames] : spoke)].map(async name => {
      const output = await untilQuiet(() => look('after', name), left())
      if (output === undefined && name in watches) cluster.quiet.add(name)
      return output === undefined ? [] : [`not OK ${patience} s after the fix: ${output}`]
    }),
  )
  problems.push(...restless.flat())
  return {
    fault,
    sightings: sightings.filter(each => typeof each !== 'string'),
    peers,
    alarms: new Map([...alarms].filter(([, statements]) => statements > 0)),
    recovered: (performance.now() - fixed) / 1000,
    problems,
  }
}

/** The fix of the fault before may have restarted keepalived. */
function isExcusedAtStart({ rule }: Seen): boolean {
  return 'while keepalived starts' in (findRule('check_lvs_director', rule)?.cases ?? {})
}

const outlastStart: readonly Step[] = directors.map(on => ({
  on,
  run: 'while [ $(($(date +%s) - $(stat -c %Y /run/keepalived.pid))) -le 10 ]; do sleep 0.5; done',
}))

/** Clears the logs of the directors. Otherwise the checks would report old messages for 15 minutes. */
export const clearLogs: readonly Step[] = directors.map(on => ({
  on,
  run: ': >/var/log/messages; [ ! -e /var/log/messages.0 ] || rm /var/log/messages.0',
}))

/** Runs steps one after the other. */
export async function perform(cluster: Cluster, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    if ('until' in step) await waitForDirector(cluster.guest, step.on, step.until)
    else await shell(cluster.guest, step.on, step.run)
  }
}

/** Runs a check until it is OK. Returns its last output if the time is over before. */
async function untilQuiet(look: () => Promise<Verdict>, seconds: number): Promise<string | undefined> {
  const began = performance.now()
  // Each look costs the guest time that keepalived and the other checks need.
  for (let between = 0.5; ; between = Math.min(2 * between, 4)) {
    const verdict = await look()
    if (verdict.state === 'OK') return undefined
    if (performance.now() - began > seconds * 1000) return show(verdict)
    await pause(between)
  }
}

/**
 * Runs a check until it reports what it must. Returns a sentence if it does not, or if it reports something else.
 * @param confirms the built binary must report it too, either first or after the agent
 */
async function untilSeen(
  seen: Seen,
  confirms: 'first' | 'last' | false,
  look: (as: As) => Promise<Verdict>,
  since: () => number,
  isLate: (asked: number, seconds: number) => boolean,
): Promise<Sighting | string> {
  const rules = [seen.rule, ...(seen.or ?? [])]
  const isIt = ({ state, rules: [rule = ''] }: Verdict) => state === seen.state && rules.includes(rule)
  for (let as: As = confirms === 'first' ? 'binary' : 'agent'; ; as = 'agent') {
    const asked = since()
    let verdict = await look(as)
    if (isIt(verdict) && confirms !== false && as === 'agent') verdict = await look('binary')
    const [rule] = verdict.rules
    if (isIt(verdict)) {
      const lack = findMissing(seen, verdict)
      if (lack === undefined) return { seen, seconds: since(), line: firstLine(verdict) }
      // If the fault allows it, the first report may lack some names.
      if (seen.before?.includes(seen.rule) !== true || isLate(asked, seen.within)) return lack
    }
    // The right rule in another state: the next run decides.
    const fine =
      verdict.state === 'OK' || (rule !== undefined && [...rules, ...(seen.before ?? [])].includes(rule))
    if (!fine)
      return `${seen.by} reports ${verdict.state} ${rule}, expected ${seen.state} ${seen.rule}: ${show(verdict)}`
    if (isLate(asked, seen.within))
      return `${seen.by} does not report ${seen.rule} within ${seen.within} s: ${show(verdict)}`
    // A report that takes long needs fewer looks.
    await pause(Math.min(2, Math.max(0.5, asked / 4)))
  }
}

/** Returns a sentence if the report lacks a name or the expected hint. */
function findMissing({ by, names, advice }: Seen, verdict: Verdict): string | undefined {
  const missing = names.filter(
    name => !(typeof name === 'string' ? verdict.text.includes(name) : name.test(verdict.text)),
  )
  if (missing.length > 0) return `${by} does not name ${missing.join(', ')}: ${show(verdict)}`
  if (advice === undefined || hintsOf(verdict.finding).some(hint => hint.includes(advice))) return undefined
  return `the hint of ${by} does not contain ${advice}: ${show(verdict)}`
}

function hintsOf({ hint, children }: PublishedFinding): string[] {
  return [...(hint === undefined ? [] : [hint]), ...children.flatMap(hintsOf)]
}

/** Returns a sentence if a watch reports something although it must be OK. */
function findUnexpected(fault: Fault, name: WatchName, verdict: Verdict): string | undefined {
  if (verdict.state === 'OK') return undefined
  const strange = verdict.rules.filter(
    rule =>
      fault.maySpeak?.[name]?.includes(rule) !== true &&
      !(rule === 'clients-unanswered' && doClientsNotice(fault)),
  )
  if (strange.length === 0) return undefined
  return `${name} reports ${strange.join(', ')}, expected OK: ${show(verdict)}`
}

/** Then the director may notice it too: its connections show which clients get no answer. */
function doClientsNotice({ seen, maySpeak = {}, watch = {} }: Fault): boolean {
  const services: readonly string[] = servicesByVip
  return [...seen.map(({ by }) => by), ...Object.keys(maySpeak)].some(
    name => services.includes(name) || watch[name]?.check === 'check_vip_service',
  )
}

/** The first line of the plugin output without the service's name and performance data. */
export function firstLine({ state, text }: Verdict): string {
  return `${state} - ${text}`
}

/** The whole output of a check, for the description of a problem. */
export function show({ finding }: Verdict): string {
  return renderText(finding, { service: '', verbosity: 2, colour: false })
}

/** Gives the guest time between two runs of a check. */
export function pause(seconds = 0.5): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, seconds * 1000))
}
