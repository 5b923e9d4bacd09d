/** The steps of `setup --classic` on the directors and real servers. */

import type { UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import { toUserError } from '#load/user-error.ts'
import { withHeader } from '../../objects/publish/header.ts'
import { findDirector, type NamedDirector } from '../directors.ts'
import { choosePackage, installPackage, type PackageFile, readFacts } from '../package.ts'
import { listServers } from '../real-servers.ts'
import { locateRecords, type RecordedAgent } from '../record.ts'
import type { SetupSession, SetupStep } from '../session.ts'
import { type AgentState, agentChanges, setUpClassicAgent, surveyAgent, undoClassicAgent } from './agent.ts'
import type { ClassicCluster } from './cluster.ts'
import { type ClassicHost, findRecorded } from './discover.ts'
import { isEdited, listChangedLines, reportKept } from './file-changes.ts'
import type { AgentRecord } from './record.ts'

interface HostSettings {
  /** The .deb and .rpm files that may be installed. */
  readonly files: readonly PackageFile[]
  /** True to replace an NRPE file that was changed by hand. */
  readonly replace: boolean
  readonly record: AgentRecord
}

/** What a host needs. */
interface HostSurvey {
  readonly state: AgentState
  readonly packageFile: PackageFile | undefined
  /** The new text of its NRPE file; undefined if that stays. */
  readonly text: string | undefined
}

/** What the setup changes on a host that it cannot survey yet. */
export const newHostChanges: readonly string[] = [
  'Install nagios-plugins-lvs, unless it has this version',
  'Write the commands of the checks to a file lvs-checks-*.cfg of NRPE',
  ...agentChanges,
].map(line => `- ${line}`)

/** Plans the step for each host. In the record of the setup, `isReady` marks a host on which a run has finished its work. */
export class HostPlanner {
  readonly #session: SetupSession
  readonly #cluster: ClassicCluster
  readonly #settings: HostSettings
  #hasExplained: boolean = false

  constructor(session: SetupSession, cluster: ClassicCluster, settings: HostSettings) {
    this.#session = session
    this.#cluster = cluster
    this.#settings = settings
  }

  /**
   * Plans the step for a host, or none if it needs no change. If the host cannot be surveyed, the step only reports that failure.
   * The setup only logs in to a new real server after the administrator has seen it in the plan, so its step surveys it.
   */
  async plan(host: ClassicHost): Promise<SetupStep[]> {
    const { name, title, addresses, isDirector } = host
    const recorded: RecordedAgent | undefined = findRecorded(this.#settings.record.agents, addresses)
    // The objects need the port of NRPE. The recorded one stays if the survey fails.
    this.#cluster.agents.set(name, { port: recorded?.port })
    if (!isDirector && recorded === undefined) {
      const details: string[] = this.#hasExplained ? [] : ['On each new real server:', ...newHostChanges]
      this.#hasExplained = true
      return [this.#makeStep(host, `Log in to ${title}, and set up the checks`, details)]
    }
    try {
      const failure: UserError | undefined = this.#cluster.discovery.failures.get(name)
      if (failure !== undefined) throw failure
      const survey: HostSurvey = await this.#survey(host)
      const { state, packageFile, text } = survey
      const details: string[] = [
        ...(packageFile === undefined ? [] : [`Install ${packageFile.path}`]),
        ...state.changes,
        ...(text === undefined ? [] : [`Write ${state.path}${state.installed === undefined ? '' : ':'}`]),
        ...(text && state.installed ? listChangedLines(state.installed, text).map(line => `  ${line}`) : []),
      ]
      if (details.length === 0 && recorded?.isReady) return []
      return [
        this.#makeStep(
          host,
          `${recorded?.isReady ? 'Update' : 'Set up'} the checks on ${title}`,
          details,
          survey,
        ),
      ]
    } catch (error) {
      const failure: UserError = toUserError(error)
      this.#giveUp(host)
      return [
        { title: `Skip ${title}: ${failure.message}`, mayFail: true, run: () => Promise.reject(failure) },
      ]
    }
  }

  /** Builds the step that installs the package and sets up NRPE. It records the host before the first change, for the undo. */
  #makeStep(host: ClassicHost, title: string, details: readonly string[], survey?: HostSurvey): SetupStep {
    const run = async (): Promise<void> => {
      const { name, addresses, isDirector, machine } = host
      const { record } = this.#settings
      const { state, packageFile, text } = survey ?? (await this.#survey(host))
      const entry = { name, addresses, isDirector, port: state.port }
      await record.save({ ...entry, isReady: findRecorded(record.agents, addresses)?.isReady ?? false })
      if (packageFile !== undefined) await installPackage(this.#session, machine, packageFile)
      await setUpClassicAgent(this.#session, machine, record.cluster, text, this.#listOthers(name))
      await record.save({ ...entry, isReady: true })
    }
    return {
      title,
      details,
      mayFail: true,
      run: () =>
        run().catch(error => {
          this.#giveUp(host)
          throw error
        }),
    }
  }

  /**
   * Reads the state of a host, and compares its installed NRPE file with the generated one. A file with manual edits stays.
   */
  async #survey({ name, title, machine }: ClassicHost): Promise<HostSurvey> {
    const [session, cluster] = [this.#session, this.#cluster]
    const packageFile = choosePackage(machine.name, await readFacts(machine), this.#settings.files)
    const state: AgentState = await surveyAgent(
      session,
      machine,
      this.#settings.record.cluster,
      this.#listOthers(name),
    )
    // The generated files depend on the system and the port of this host.
    cluster.agents.set(name, state)
    const { agentFiles, publication } = await cluster.generate()
    const file = agentFiles.get(name) ?? { path: locateAgentFile(name), text: '', format: 'nrpe' }
    const text: string = withHeader(file, publication)
    if (this.#settings.replace || !isEdited(state.installed))
      return { state, packageFile, text: text === state.installed ? undefined : text }
    reportKept(session, `${state.path} on ${title}`, state.installed, file, 'nrpe', cluster.checks)
    return { state, packageFile, text: undefined }
  }

  /** Lists the generated files of all other hosts, which must stay: one machine may be two hosts, each with a file of its own. */
  #listOthers(own: string): string[] {
    return this.#cluster.discovery.hosts.flatMap(({ name }) => (name === own ? [] : locateAgentFile(name)))
  }

  /**
   * Leaves a failed host out of the objects. One that has worked before keeps its services, which report why it does not answer.
   */
  #giveUp({ name, title, addresses, isDirector }: ClassicHost): void {
    if (findRecorded(this.#settings.record.agents, addresses)?.isReady) return
    this.#cluster.withoutAgent.add(name)
    this.#session.notes.push(
      isDirector
        ? `Nothing monitors ${title} until this command has set it up.`
        : `Only the directors check ${title} until this command has set it up. If this host cannot reach it, list ${name} under unreachable-hosts in the site file.`,
    )
  }
}

function locateAgentFile(host: string): string {
  return `nrpe/${host}.cfg`
}

/**
 * Plans the steps that remove the checks from these hosts.
 * @param staying the names of the hosts that keep them
 */
export async function planRemovals(
  session: SetupSession,
  record: AgentRecord,
  agents: readonly RecordedAgent[],
  directors: readonly NamedDirector[],
  staying: readonly string[] = [],
): Promise<SetupStep[]> {
  const steps: SetupStep[] = []
  for (const agent of agents) {
    const [address = ''] = agent.addresses
    const director: NamedDirector | undefined = findDirector(directors, ...agent.addresses)
    const [{ machine }] = (director ? [director] : await listServers(session, [address], directors)) as [
      Pick<NamedDirector, 'machine'>,
    ]
    const forget = `echo ${quoteWord(`classic ${address}`)} | sudo tee -a ${locateRecords(record.cluster).undone}`
    steps.push({
      title: `Remove the checks from ${machine.name}, with the permissions and packages that the setup has added there`,
      mayFail: true,
      left: `the checks on ${machine.name}. If that host is gone for good, run: ${forget}`,
      async run() {
        await undoClassicAgent(session, machine, record.cluster, staying.map(locateAgentFile))
        await record.forget(agent)
      },
    })
  }
  return steps
}
