/**
 * Collects the description of each director (its parsed keepalived.conf, addresses and ports) while the checks run.
 * For a director that does not respond, it uses the last saved description or a copy of keepalived.conf.
 */

import { orderBy } from '@lvs/host/data'
import type { DescribedModel } from '@lvs/host/keepalived-conf'
import { type Failure, failure, type Outcome, waitAtMost } from '@lvs/host/probes'
import { openStored } from '@lvs/host/state'
import { callOfDescription, nameDirectors } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { uniq } from 'es-toolkit/array'
import { type DirectorSource, undescribed } from '#load/file/directors.ts'
import { hasTimedService } from '#load/file/site-options.ts'
import { agentCommands, describeWords } from '#load/options/agent-commands.ts'
import type { DirectorsOptions } from '#load/options/directors-options.ts'
import type { ClusterHost } from '#load/plan/cluster-plan.ts'
import { selectOtherServers } from '#load/plan/other-servers.ts'
import type { Description } from '#wire/description/description.ts'
import { type ModelCache, readDescription } from '#wire/description/read.ts'
import { clusterFiles } from '#wire/stored-files.ts'
import { nameInCache } from './cluster-keys.ts'
import { narrowModel } from './narrow-model.ts'
import { callAgent, type TransportContext } from './transport.ts'

export type SurveyContext = TransportContext & { readonly options: DirectorsOptions }

export interface FoundCluster {
  readonly site: Site
  readonly sources: readonly DirectorSource[]
  /** The unicast peers of the only named director that do not respond. They are not among the sources. */
  readonly silentPeers: readonly DirectorSource[]
}

/** A director whose description may come with its results. */
interface ExpectedDirector {
  /** True if its last response has lacked a part. Then each part gets a request of its own, and none waits for the results. */
  isAskedApart: boolean
  /** Saves for the next run whether this response lacks its description or its local services. */
  note(isLacking: boolean): Promise<void>
  /** Hands over the description that came with the results. Without one, the survey requests it. */
  deliver(description?: string, failure?: Failure): void
}

interface SurveyEntry extends SourceClues, ExpectedDirector {
  readonly name: string
  readonly address: string
  /** True if only another director has named this one. */
  readonly isPeer: boolean
  /** Why the call for its results has failed. */
  failure?: Failure
  /** Resolves when the director has responded. */
  readonly asked: Promise<void>
}

interface DescribeReply {
  readonly answer: Outcome<Description>
  /** The text to save in the state directory. */
  readonly text?: string
}

/** When a survey sends its requests. `with the checks`: only if the results of a known director bring no description in time. */
export type SurveyTiming = 'at once' | 'with the checks' | 'never'

/** Milliseconds in which an agent begins its checks, before a separate request follows. Two starts slow a small host. */
const agentStartMs = 500
/** The longest wait for a description that comes with the results. Slow checks must not keep a change from the plan. */
const slowAgentMs = 5_000
/** A director that needs longer counts as not responding. */
const maxWaitMs = 10_000
/** The same limit as in the site file. */
const maxDirectors = 16

/**
 * Queries the directors for their descriptions. Call start() first, and finish() last. In between, listSources() has the best
 * knowledge of the moment, and whoever queries an agent for its results calls deliver() on the entry that find() returns.
 * A director is waiting until its entry has an `answer`: a description, or a failure.
 */
export class Survey {
  #entries: SurveyEntry[] = []
  readonly #models: ModelCache = new Map()
  readonly #surveying: SurveyContext
  readonly #timing: SurveyTiming
  #seeksPeers = false
  #selection: Record<'before' | 'after', readonly DescribedModel[]> = { before: [], after: [] }

  constructor(surveying: SurveyContext, timing: SurveyTiming) {
    this.#surveying = surveying
    this.#timing = timing
  }

  /** Starts the queries, and returns once the saved descriptions are read. */
  async start(named: readonly DirectorSource[]): Promise<this> {
    // A single host on the command line, without a copy, brings in its unicast peers as further directors.
    this.#seeksPeers =
      this.#surveying.site.directors === undefined && named.length === 1 && named[0]?.copy === undefined
    const directors = nameDirectors(named)
    await Promise.all(
      named.map((source, at) => this.#add(source, directors[at] ?? { name: '', address: '' })),
    )
    return this
  }

  /** Returns the best known configuration of each director. That of a silent one loses what the others have dropped since. */
  listSources(): DirectorSource[] {
    const sources = this.#selectOthers(this.#listKnown())
    const current = sources.flatMap(({ isCurrent, model }) => (isCurrent ? model : []))
    return sources.map(source =>
      source.silence === undefined
        ? source
        : { ...source, model: narrowModel(source.model, current, source.description?.addresses) },
    )
  }

  /** Drops the virtual servers outside keepalived.conf that do not belong to the cluster. Callers compare models with `===`. */
  #selectOthers(sources: readonly DirectorSource[]): DirectorSource[] {
    const { site, options } = this.#surveying
    const models: DescribedModel[] = sources.map(({ model }) => model)
    // The result is cached, so that the same models give the same objects.
    const { before } = this.#selection
    if (models.length !== before.length || models.some((model, at) => model !== before[at]))
      this.#selection = {
        before: models,
        after: selectOtherServers(models, site, options.site !== undefined),
      }
    return sources.map((source, at) => ({ ...source, model: this.#selection.after[at] ?? source.model }))
  }

  /**
   * Returns the best source for each director.
   * A peer only counts if its description is known: its address may be in a network that only the directors reach.
   */
  #listKnown(): DirectorSource[] {
    return this.#entries.flatMap(entry => {
      const source = chooseSource(entry, this.#surveying.deadline.today())
      if (!entry.isPeer) return source
      const name = source.description?.hostName.split('.', 1)[0]
      // A peer gets its short host name, if that is valid and no other director has it. Otherwise its address is its name.
      const isUsable =
        /^[A-Za-z0-9][\w-]{0,62}$/.test(name ?? '') &&
        this.#entries.every(surveyEntry => surveyEntry === entry || !hasName(surveyEntry, name))
      return name === undefined
        ? []
        : { ...source, given: { ...source.given, name: isUsable ? name : entry.name } }
    })
  }

  /** Waits at most `ms` milliseconds for the remaining directors, and returns the result. */
  async finish(ms = maxWaitMs): Promise<FoundCluster> {
    await this.wait(ms)
    this.close(ms === 0 ? undefined : `no answer within the limit of ${Math.round(ms / 1000)} s`)
    const { site, deadline } = this.#surveying
    const peers = this.#entries.flatMap(entry => (entry.isPeer ? chooseSource(entry, deadline.today()) : []))
    return { site, sources: this.listSources(), silentPeers: peers.filter(({ description }) => !description) }
  }

  /** The addresses of the directors that have not answered yet. */
  listWaiting(): string[] {
    return this.#entries.flatMap(({ address, answer }) => (answer === undefined ? address : []))
  }

  /** Resolves when the next director responds. */
  async next(): Promise<true> {
    await Promise.race(this.#entries.flatMap(({ asked, answer }) => (answer === undefined ? asked : [])))
    return true
  }

  /** Waits for answers as long as a condition holds, but at most so many milliseconds. */
  async wait(ms: number, isNeeded = () => true): Promise<void> {
    const { deadline } = this.#surveying
    const until = deadline.elapsed() + ms
    while (this.listWaiting().length > 0 && isNeeded())
      if ((await waitAtMost(Math.max(0, until - deadline.elapsed()), this.next())) === undefined) return
  }

  /** Returns the entry of a director. Here, `description` is the command line that says which keepalived to describe. */
  find({ address, description }: Pick<ClusterHost, 'address' | 'description'>): ExpectedDirector | undefined {
    const isSameFile = ({ named }: SurveyEntry) =>
      `${callOfDescription(named.given, this.#surveying.site)}` === `${description}`
    return description && this.#entries.find(entry => entry.address === address && isSameFile(entry))
  }

  /** Ends the wait for descriptions that come with results, so that each director without one gets a request. */
  askRest(): void {
    for (const entry of this.#entries) entry.deliver()
  }

  /** Stops waiting. Later answers do not count. */
  close(reason = 'no answer in time'): void {
    for (const entry of this.#entries) entry.answer ??= entry.failure ?? failure('timeout', reason)
    this.askRest()
  }

  /** Adds a director, and returns once its saved description is read. ask() goes on, and sets its `answer` in the end. */
  async #add(
    named: DirectorSource,
    { name, address }: Pick<SurveyEntry, 'name' | 'address'>,
    isPeer = false,
  ): Promise<void> {
    const { probes, options, deadline, site } = this.#surveying
    const key = nameInCache(options, address, named.given.file, named.given['config-id'])
    const file = openStored(clusterFiles.description, key, probes)
    const callsFile = openStored(clusterFiles.descriptionCalls, key, probes)
    const isWithChecks = this.#timing === 'with the checks'
    const addsPeers = this.#seeksPeers && !isPeer
    const delivered = Promise.withResolvers<string | undefined>()
    const loadSaved = async () => {
      const [found, calls] = await Promise.all([file.load(), callsFile.load()])
      const read = found === undefined ? undefined : readDescription(found, this.#models)
      if (read?.ok) entry.earlier = { description: read.value, time: file.savedAt ?? 0 }
      else if (found !== undefined) await file.discard()
      entry.isAskedApart = calls === 'apart'
      if (addsPeers && isWithChecks) await this.#setPeers(chooseSource(entry, deadline.today()))
    }
    // How long to wait for deliver() before a separate request. An unknown director is asked at once: the plan needs it.
    const findMaxWait = (): number => {
      if (!entry.isAskedApart) return entry.earlier || named.copy ? slowAgentMs : 0
      return entry.earlier && !hasTimedService(site) ? agentStartMs : 0
    }
    const loaded = loadSaved()
    const ask = async () => {
      const maxWait = isWithChecks ? await loaded.then(findMaxWait) : 0
      const sent = maxWait === 0 ? undefined : await waitAtMost(maxWait, delivered.promise)
      // Here and below, an `answer` means that close() was called during the wait.
      if (isWithChecks && entry.answer !== undefined) return
      const { answer, text } = this.#read(sent ?? '') ?? (await this.#ask(named, name, address))
      await loaded
      if (entry.answer !== undefined) return
      const source = chooseSource({ ...entry, answer }, deadline.today())
      // With an `age`, chooseSource() has preferred the saved description, so the new one must not replace it.
      if (text !== undefined && source.age === undefined) await file.save(text)
      if (addsPeers) await this.#setPeers(source)
      entry.answer ??= answer
    }
    const entry: SurveyEntry = {
      ...{ named, name, address, isPeer, isAskedApart: false, asked: ask() },
      note: async isLacking => {
        if (isLacking !== entry.isAskedApart) await callsFile.save(isLacking ? 'apart' : 'one')
      },
      deliver: (text, failure) => {
        entry.failure ??= failure
        delivered.resolve(text)
      },
    }
    this.#entries.push(entry)
    await loaded
  }

  async #ask({ given }: DirectorSource, name: string, address: string): Promise<DescribeReply> {
    if (this.#timing === 'never') return { answer: failure('missing', 'it was not asked') }
    const { site } = this.#surveying
    const words = (seconds: number) => describeWords(callOfDescription(given, site), seconds)
    const request = { command: agentCommands.describe, words }
    const heard = await callAgent({ name, address }, request, text => this.#read(text), this.#surveying)
    return heard.ok ? heard.value : { answer: heard }
  }

  #read(text: string): DescribeReply | undefined {
    const answer = readDescription(text, this.#models)
    return answer && { answer, text: answer.ok ? text : undefined }
  }

  /** Sets the peers to those of the instance with the most unicast peers: one director may be a peer in several networks. */
  async #setPeers({ model, description }: DirectorSource): Promise<void> {
    const lists = model.instances.map(({ unicastPeers }) =>
      unicastPeers
        .map(({ value }) => value)
        .filter(each => !description?.addresses.includes(each) && !each.startsWith('fe80:')),
    )
    const [longest = []] = lists.toSorted(orderBy(each => -each.length))
    const peers = uniq(longest).slice(0, maxDirectors - 1)
    this.#entries = this.#entries.filter(({ isPeer, address }) => !isPeer || peers.includes(address))
    const added = peers.filter(peer => !this.#entries.some(entry => entry.isPeer && entry.address === peer))
    await Promise.all(
      added.map(address => this.#add(undescribed({ address }), { name: address, address }, true)),
    )
  }
}

function hasName({ name, answer, earlier }: SurveyEntry, host: string | undefined): boolean {
  const description = answer?.ok ? answer.value : earlier?.description
  return name === host || description?.hostName.split('.', 1)[0] === host
}

/** All sources for the configuration of one director. */
interface SourceClues {
  /** As the site file or the command line names it, with its copy if it has one. */
  readonly named: DirectorSource
  /** Its last known description. The time is in milliseconds since the epoch. */
  earlier?: { readonly description: Description; readonly time: number }
  /** undefined while it has not answered. */
  answer?: Outcome<Description>
}

/**
 * Chooses the source for the configuration of a director: its response, or else the newer of its saved description and its copy.
 * In the result, `age` marks a saved description, `silence` is why the director has not responded, `isAwaited` means that it
 * still may, and `isCurrent` that it has confirmed this model. `next` is the model of files that keepalived has not loaded.
 */
export function chooseSource({ named, earlier, answer }: SourceClues, now: number): DirectorSource {
  const fresh = answer?.ok ? answer.value : undefined
  const silence = answer?.ok === false ? answer : undefined
  const use = (description: Description) => ({ ...named, description, model: description.model })
  if (earlier !== undefined) {
    const { description, time } = earlier
    const age = Math.max(0, now - time) / 1000
    if (fresh === undefined && time >= (named.copy?.modified ?? 0))
      return { ...use(description), age, silence, ...(answer === undefined && { isAwaited: true }) }
    // The files were edited, but not loaded. The saved description is what keepalived uses, if it is from after the last load.
    if (fresh?.loaded === 'no' && description.loaded !== 'no' && age < (fresh.loadedAgo ?? 0))
      return {
        ...use({ ...description, loaded: 'no', manager: fresh.manager, edited: fresh }),
        age,
        isCurrent: true,
        next: fresh.model,
      }
    // Without a running keepalived, the agent can only guess the path of its file, so the earlier description wins.
    if (fresh?.loaded === 'stopped' && fresh.file !== description.file) return { ...use(description), age }
  }
  return fresh === undefined ? { ...named, silence } : { ...use(fresh), isCurrent: true }
}
