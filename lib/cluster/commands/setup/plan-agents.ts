/** Builds the steps of `lvs-checks setup` that set up the agents on the directors and the real servers. */

import { existsSync } from 'node:fs'
import { fix } from '@lvs/host/findings'
import { agentServices } from '@lvs/objects/plan'
import { locateHostKeys, UserError } from '@lvs/objects/site'
import { joinWords, withVerb } from '@lvs/plugin/text'
import { listHostChanges, ownChanges } from '../ssh/changes.ts'
import { type AgentSettings, type AgentTarget, findAgentTargets, prepareKey, setUpAgent } from './agents.ts'
import type { NamedDirector } from './directors.ts'
import { SshKeyInstaller } from './keys.ts'
import type { SetupOptions } from './options.ts'
import { choosePackage, installPackage, type PackageFile, readFacts } from './package.ts'
import type { SetupServer } from './real-servers.ts'
import { recordDirectory } from './record.ts'
import type { Machine } from './root-shell.ts'
import type { SetupSession, SetupStep } from './session.ts'
import { enableAgentInSite } from './site.ts'
import type { ServiceToVerify } from './verify/verify-services.ts'

/** Plans the steps that set up the agents. The first step queries the directors for what each host needs. */
export class AgentPlanner {
  /** Names the hosts that this run has left with an old key. */
  aboutOldKey: string[] = []
  readonly #setUpInThisRun = new Set<AgentTarget>()
  readonly #session: SetupSession
  readonly #directors: readonly NamedDirector[]
  readonly #settings: AgentSettings
  /** The hosts that need an agent, according to the directors. undefined until a step has queried them. */
  #targets: readonly AgentTarget[] | undefined

  constructor(session: SetupSession, directors: readonly NamedDirector[], settings: AgentSettings) {
    this.#session = session
    this.#directors = directors
    this.#settings = settings
  }

  /** Plans the step for a director. Only the first director has the details, which are the same for all hosts. */
  planDirector(director: NamedDirector): SetupStep {
    const { machine } = director
    const details: string[] = [
      'Each host with an agent gets:',
      ...listHostChanges(this.#settings.opensHelper),
      ownChanges,
      `It keeps a record for the undo in ${recordDirectory}, and the history in /var/cache/lvs-checks.`,
    ]
    return {
      title: `Set up the agent on ${machine.name}`,
      details: director === this.#directors[0] ? details : [],
      run: async () => {
        const target = (await this.#queryTargets()).find(target => target.machine === machine)
        if (target === undefined)
          throw new UserError(`${this.#settings.site.path} has another address for ${machine.name}`, [
            fix('Give this director its name from the command line there'),
          ])
        await this.#setUp(machine, target)
      },
    }
  }

  /** Plans the step for a real server. Its failure does not end the setup. */
  planServer({ address, title, machine }: SetupServer, packages: readonly PackageFile[]): SetupStep {
    const session: SetupSession = this.#session
    const install: string = packages.length === 0 ? '' : ', install the package if needed,'
    return {
      title: `Log in to the real server ${title}${install} and set up its agent`,
      mayFail: true,
      run: async () => {
        const target = (await this.#queryTargets()).find(
          target => target.address === address && !target.isDirector,
        )
        if (target === undefined)
          return session.report('Skipped: the site file needs no agent at this address.')
        const file: PackageFile | undefined = choosePackage(machine.name, await readFacts(machine), packages)
        await session.becomeRoot([machine])
        // This records the host for the undo, so it comes before the first change there.
        await prepareKey(session, address, this.#settings)
        if (file !== undefined) await installPackage(session, machine, file)
        await this.#setUp(machine, target)
        await enableAgentInSite(session, this.#settings.site, target.name)
      },
    }
  }

  /** Returns a note about the real servers that need an agent, have none, and are not `listed` in the plan. */
  adviseRest(listed: readonly SetupServer[], options: SetupOptions): string[] {
    const names: string[] = (this.#targets ?? [])
      .filter(({ isDirector, address }) => !isDirector && !listed.some(each => each.address === address))
      .flatMap(({ name, address }) => (existsSync(locateHostKeys(address)) ? [] : name))
    if (names.length === 0) return []
    const subject = `${withVerb(names, 'has', 'have')} no agent, so the checks cannot show why a server fails.`
    return options['real-servers']
      ? [`${subject} The plan could not list ${joinWords(names)} yet: run this command again.`]
      : [`${subject} Run this command again with --real-servers.`]
  }

  /**
   * Lists the agent services of the hosts that this run or an earlier one has set up. Only such hosts have saved host keys.
   * The service of a host that this run has not set up `mayBeMissing` in the objects.
   */
  listReady(): ServiceToVerify[] {
    return (this.#targets ?? [])
      .filter(({ address }) => existsSync(locateHostKeys(address)))
      .map(target => ({
        host: target.name,
        service: agentServices.ssh,
        address: target.address,
        mayBeMissing: !this.#setUpInThisRun.has(target),
      }))
  }

  async #setUp(machine: Machine, target: AgentTarget): Promise<void> {
    await setUpAgent(this.#session, machine, target, this.#settings)
    this.#setUpInThisRun.add(target)
    // This shell function prints a sentence if hosts still have an old key. Otherwise it ends a replacement of the key.
    const rest: string = await new SshKeyInstaller(this.#session, this.#settings.owner).run('end_replacement')
    this.aboutOldKey = rest === '' ? [] : [rest]
  }

  async #queryTargets(): Promise<readonly AgentTarget[]> {
    this.#targets ??= await findAgentTargets(this.#session, this.#settings.site, this.#directors)
    return this.#targets
  }
}
