/** Builds the steps of `lvs-checks setup`: packages, site file, agents, objects, `lvs-checks serve` and a final test. */

import { existsSync } from 'node:fs'
import { undefinedIfEmpty } from '@lvs/host/data'
import { fix } from '@lvs/host/findings'
import { agentServices } from '@lvs/objects/plan'
import { locateHostKeys, UserError } from '@lvs/objects/site'
import { joinWords, withVerb } from '@lvs/plugin/text'
import type { SiteDraft } from '../init/draft.ts'
import { examineCluster } from '../init/init.ts'
import { describeDraft, renderSite } from '../init/render.ts'
import { listHostChanges, ownChanges } from '../ssh/changes.ts'
import { type AgentSettings, type AgentTarget, findAgentTargets, prepareKey, setUpAgent } from './agents.ts'
import { planLeavingClassic } from './change-mode.ts'
import { planRemovals } from './classic/hosts.ts'
import { AgentRecord } from './classic/record.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import { SshKeyInstaller } from './keys.ts'
import type { AdminLogin } from './machines.ts'
import { adviseMonitoring, chooseMonitoring, type MonitoringInstallation } from './monitoring.ts'
import { findExistingHosts, hasObjects, planObjects } from './objects.ts'
import type { SetupOptions } from './options.ts'
import {
  choosePackage,
  type InstallationFacts,
  installPackage,
  type PackageFile,
  planInstall,
  readFacts,
  readPackage,
} from './package.ts'
import { listServers, queryRealServerAddresses, readAddresses, type SetupServer } from './real-servers.ts'
import {
  locateRecords,
  readSetupRecord,
  recordDirectory,
  renderRecordSaving,
  type SetupRecord,
} from './record.ts'
import type { Machine } from './root-shell.ts'
import { planServe, renderServeDecision } from './serve.ts'
import type { SetupPlan, SetupSession, SetupStep } from './session.ts'
import {
  enableAgentInSite,
  makeOptionsWithoutSite,
  matchDirectors,
  refuseUnsupportedSite,
  type SiteFile,
  writeNewSite,
} from './site.ts'
import { addTarget, findCommonJump, writeSshSection } from './ssh-settings.ts'
import { planVerification } from './verify/step.ts'
import type { ServiceToVerify } from './verify/verify-services.ts'

/**
 * Builds the plan that sets up the cluster tool, with agents by ssh. It logs in to the directors, but changes nothing.
 * If the cluster has the six checks by NRPE ("classic"), the plan changes the site file, and removes those checks last.
 * In a `SiteFile`, `site` is the parsed content, and is undefined until the file exists. `earlier` is the last run's record.
 * Throws `UserError` if the setup is impossible.
 */
export async function planSetup(
  session: SetupSession,
  options: SetupOptions,
  originalFile: SiteFile,
  directors: readonly NamedDirector[],
): Promise<SetupPlan> {
  const packages: PackageFile[] = options.package.map(readPackage)
  const earlier: SetupRecord | undefined = readSetupRecord(originalFile.cluster)
  const monitoring: MonitoringInstallation = await chooseMonitoring(options, originalFile, earlier)
  const { file: siteFile, steps: modeChange } = await planLeavingClassic(
    session,
    originalFile,
    directors,
    monitoring,
  )
  refuseUnsupportedSite(siteFile)
  const classicRecord = new AgentRecord(session, siteFile.cluster)
  // A real server that has the six checks gets an agent even without --real-servers.
  const includesRealServers: boolean =
    options['real-servers'] || classicRecord.agents.some(({ isDirector }) => !isDirector)
  // "Door" is the privileged helper. --no-door of an earlier run still applies.
  const opensHelper: boolean = !options['no-door'] && earlier?.opensDoor !== false
  const machines: Machine[] = directors.map(({ machine }) => machine)
  const facts: InstallationFacts[] = []
  const installs: SetupStep[] = []
  // ssh may ask for a passphrase or about a host key, so it logs in to one host after the other.
  for (const machine of machines) {
    const hostFacts: InstallationFacts = await readFacts(machine)
    facts.push(hostFacts)
    installs.push(...planInstall(session, machine, choosePackage(machine.name, hostFacts, packages)))
  }
  // A director without the package cannot describe its real servers, so they come from its IPVS table then.
  const findAddresses = async (): Promise<string[]> =>
    installs.length === 0
      ? queryRealServerAddresses(session, siteFile, directors)
      : readAddresses(facts, directors)
  const servers = includesRealServers ? await listServers(session, await findAddresses(), directors) : []
  const agents = new AgentPlanner(session, directors, {
    site: siteFile,
    owner: monitoring.user,
    opensHelper,
  })
  const serve: SetupStep[] = options['no-serve'] ? [] : await planServe(session, monitoring)
  return {
    title: `set up the monitoring of ${siteFile.cluster} in ${monitoring.title}`,
    steps: [
      ...installs,
      ...(siteFile.site === undefined
        ? [await planSite(session, siteFile, directors, monitoring, options.mail)]
        : modeChange),
      ...directors.map(director => agents.planDirector(director)),
      ...servers.map(server => agents.planServer(server, packages)),
      planObjects(session, monitoring, siteFile),
      ...serve,
      planVerification(session, monitoring, siteFile, 'agent', () => agents.listReady()),
      ...(await planRemovals(session, classicRecord, classicRecord.agents, directors)),
    ],
    // This runs after the confirmation: it gets the passwords for sudo, and saves the record for the undo.
    async begin() {
      const hadObjects: boolean = await hasObjects(session, monitoring, siteFile.cluster)
      await session.becomeRoot(machines)
      const addresses: string[] =
        siteFile.site === undefined ? [] : [...matchDirectors(siteFile.site, directors).keys()]
      // Objects and agents from before the first setup were made by hand, and the undo keeps them. So the earlier record wins.
      // A host has an agent if its host keys are saved here.
      const hadAgents: boolean = addresses.some(address => existsSync(locateHostKeys(address)))
      const { format, folder } = monitoring
      const record: SetupRecord = {
        hadObjects,
        hadAgents,
        ...earlier,
        format,
        folder,
        opensDoor: opensHelper,
        classicAgents: undefinedIfEmpty([...classicRecord.agents]),
      }
      // `undone` lists the hosts that an incomplete undo has finished. The last line may keep later runs from enabling serve.
      await session.runHere(`${renderRecordSaving(siteFile.cluster, record)}
rm -f ${locateRecords(siteFile.cluster).undone}
${renderServeDecision(options['no-serve'], serve, monitoring)}`)
    },
    statusUser: monitoring.user,
    listAdvice: () => [
      ...agents.aboutOldKey,
      ...agents.adviseRest(servers, options),
      ...adviseMonitoring(monitoring, siteFile, options),
    ],
  }
}

/** Plans the steps that set up the agents. The first step queries the directors for what each host needs. */
class AgentPlanner {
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

/**
 * Plans the step that writes a new site file.
 * It marks all real servers as without an agent, so the monitoring is correct however far the setup gets.
 */
async function planSite(
  session: SetupSession,
  file: SiteFile,
  directors: readonly NamedDirector[],
  monitoring: MonitoringInstallation,
  mail: readonly string[],
): Promise<SetupStep> {
  const { path, cluster } = file
  const jump: string | undefined = await findCommonJump(
    directors.map(({ login }) => login),
    session.readSshConfig,
  )
  const initOptions = {
    ...makeOptionsWithoutSite(cluster, directors),
    'ssh-option': jump === undefined ? [] : [`ProxyJump=${jump}`],
  }
  const aboutJump: string[] = [
    `${monitoring.title} will use your jump host ${jump}, but the setup does not change that host.`,
    'Give it the new key when the setup stops there. See: lvs-checks docs setup',
  ]
  return {
    title: `Ask the directors, and write ${path}`,
    details: jump === undefined ? [] : aboutJump,
    async run() {
      // `examineCluster` is the work of `lvs-checks init`. With `false`, the site file is for ssh instead of NRPE.
      const draft: SiteDraft = await session.ask(
        address => findDirector(directors, address)?.machine,
        context => examineCluster(initOptions, false, path, context),
      )
      const logins: Map<string, AdminLogin> = await listLogins(session, draft, directors)
      const serverNames: string[] = [...logins.keys()].slice(directors.length)
      const existing: string[] = await findExistingHosts(session, monitoring, cluster, [
        ...logins.keys(),
        ...draft.unreachable,
      ])
      const settings = {
        ...draft.settings,
        ssh: await writeSshSection(logins, jump, session.readSshConfig),
        contacts: mail.length === 0 ? undefined : { mail },
        'existing-hosts': undefinedIfEmpty(existing),
      }
      const text: string = renderSite({
        ...draft,
        directors: await Promise.all(
          draft.directors.map(director =>
            addTarget(director, logins.get(director.name), session.readSshConfig),
          ),
        ),
        withoutAgent: serverNames,
        settings: Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)),
      })
      await writeNewSite(session, file, text)
      session.report(...describeDraft(draft))
    },
  }
}

/** Returns the administrator's login for each host, by its name in the site file. The directors come first, in their order. */
async function listLogins(
  session: SetupSession,
  draft: SiteDraft,
  directors: readonly NamedDirector[],
): Promise<Map<string, AdminLogin>> {
  const logins = new Map(directors.map(({ login }, at) => [draft.directors[at]?.name ?? login.host, login]))
  // `key` is the name of a server, and `value` has its addresses. Skip the directors, and servers that only the directors reach.
  const servers = draft.realServers.filter(({ key }) => !logins.has(key) && !draft.unreachable.includes(key))
  const listed = await listServers(
    session,
    servers.flatMap(({ value }) => value?.[0] ?? []),
    directors,
  )
  for (const { key, value } of servers) {
    const login: AdminLogin | undefined = listed.find(({ address }) => address === value?.[0])?.login
    if (login !== undefined) logins.set(key, login)
  }
  return logins
}
