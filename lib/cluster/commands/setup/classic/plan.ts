/**
 * Builds the steps of `lvs-checks setup --classic`, which sets up the six checks with NRPE. The first run and each later one are
 * the same. In a `SiteFile`, `site` is the parsed content, and is undefined until the file exists.
 */

import { namesOf } from '@lvs/host/data'
import { nameDirectors } from '@lvs/objects/plan'
import { emptySite, type UserError } from '@lvs/objects/site'
import { startDeadline } from '@lvs/plugin/runner'
import { joinWords, quoteWords } from '@lvs/plugin/text'
import { toUserError } from '#load/user-error.ts'
import { renderAdvice } from '../../objects/advice.ts'
import { listDifferences } from '../../objects/classic/differences.ts'
import { renderClassicSite } from '../../objects/classic/site-file.ts'
import { readHostList } from '../../ssh/plan-undo.ts'
import { planModeChange } from '../change-mode.ts'
import type { NamedDirector } from '../directors.ts'
import { callAsRoot } from '../internal-calls.ts'
import { adviseMonitoring, chooseMonitoring, type MonitoringInstallation } from '../monitoring.ts'
import { hasObjects } from '../objects.ts'
import type { SetupOptions } from '../options.ts'
import {
  choosePackage,
  type InstallationFacts,
  loadPackages,
  type PackageFile,
  planInstall,
  readFacts,
  readPackage,
  toRecordedPackage,
} from '../package.ts'
import { listServers, readAddresses } from '../real-servers.ts'
import {
  locateRecords,
  readSetupRecord,
  recordDirectory,
  renderRecordSaving,
  type SetupRecord,
} from '../record.ts'
import { planServe, renderServeDecision } from '../serve.ts'
import type { SetupPlan, SetupSession, SetupStep } from '../session.ts'
import { refuseSatellites, type SiteFile, writeNewSite } from '../site.ts'
import { planAgentsUndo } from '../undo.ts'
import { planVerification } from '../verify/step.ts'
import { ClassicCluster, type Generated } from './cluster.ts'
import { discoverCluster, findRecorded } from './discover.ts'
import { HostPlanner, newHostChanges, planRemovals } from './hosts.ts'
import { ObjectsPlanner, planNrpePlugin } from './objects.ts'
import { AgentRecord } from './record.ts'

/** What both parts of the plan need. */
interface ClassicRun {
  readonly session: SetupSession
  readonly options: SetupOptions
  readonly file: SiteFile
  readonly directors: readonly NamedDirector[]
  readonly monitoring: MonitoringInstallation
  /** The .deb and .rpm files of --package, or else those of the earlier run. */
  readonly files: readonly PackageFile[]
  readonly record: AgentRecord
  /** The directors that cannot be asked, with the reasons. */
  readonly refused: Map<NamedDirector, UserError>
  /** Saves the record, before the first change. */
  begin(): Promise<void>
}

/**
 * Builds the plan. It logs in to the directors and to the known real servers, but changes nothing.
 * If a director lacks the package, the plan only installs that, and its `planRest` plans the checks afterwards.
 * Throws `UserError` if the setup is impossible.
 */
export async function planClassicSetup(
  session: SetupSession,
  options: SetupOptions,
  given: SiteFile,
  directors: readonly NamedDirector[],
): Promise<SetupPlan> {
  refuseSatellites(given)
  const earlier: SetupRecord | undefined = readSetupRecord(given.cluster)
  const files = options.package.length > 0 ? options.package.map(readPackage) : loadPackages(earlier)
  const monitoring: MonitoringInstallation = await chooseMonitoring(options, given, earlier)
  // The result is not needed: the call throws if the directory of the objects is missing.
  await hasObjects(session, monitoring, given.cluster)
  const record = new AgentRecord(session, given.cluster)
  // Only a setup of the cluster tool, with agents by ssh, writes a host list.
  const hasSshAgents: boolean = (await readHostList(given.path, session.program.probes)) !== undefined
  const begin = async (): Promise<void> => {
    const saved: SetupRecord = {
      // These are the defaults of a first run. `opensDoor` lets a later change to the cluster tool enable the privileged helper.
      ...{ opensDoor: true, hadAgents: hasSshAgents, ...earlier },
      format: monitoring.format,
      folder: monitoring.folder,
      // The setup takes over the objects that were installed by hand.
      hadObjects: false,
      classicAgents: [...record.agents],
      packages: files.map(toRecordedPackage),
    }
    await session.runHere(
      `${renderRecordSaving(given.cluster, saved)}\nrm -f ${locateRecords(given.cluster).undone}`,
    )
  }
  const run: ClassicRun = {
    ...{ session, options, file: given, directors, monitoring, files, record, begin },
    refused: new Map(),
  }
  // The ssh agents of the cluster tool are removed, unless they were made by hand before the first setup (`hadAgents`).
  const removesSshAgents: boolean = hasSshAgents && earlier?.hadAgents === false
  const planRest = (): Promise<SetupPlan> => planChecks(run, removesSshAgents)
  return (await planPackages(run, planRest)) ?? planRest()
}

/**
 * Plans the installation of the package on the directors, without which they cannot report their configuration.
 * Returns undefined if no director needs it. A director whose login or installation fails goes into `refused`, and the setup
 * continues without it. Throws if the preparation fails on all directors.
 */
async function planPackages(
  run: ClassicRun,
  planRest: () => Promise<SetupPlan>,
): Promise<SetupPlan | undefined> {
  const { session, directors, files, record, refused, monitoring } = run
  const facts: InstallationFacts[] = []
  const steps: SetupStep[] = []
  // ssh may ask for a passphrase or about a host key, so it logs in to one host after the other.
  for (const director of directors) {
    const { machine, aliases } = director
    const refuse = (error: unknown): void => void refused.set(director, toUserError(error))
    const prepare = async (): Promise<void> => {
      const hostFacts: InstallationFacts = await readFacts(machine)
      const [install] = planInstall(session, machine, choosePackage(machine.name, hostFacts, files))
      await session.becomeRoot([machine])
      facts.push(hostFacts)
      if (install === undefined) return
      // The step records the director before it installs the package, so that the undo finds it.
      const entry = { name: machine.name, addresses: [...aliases], isDirector: true, isReady: false }
      steps.push({
        ...install,
        run: () =>
          record
            .save(findRecorded(record.agents, aliases) ?? entry)
            .then(install.run)
            .catch(refuse),
      })
    }
    await prepare().catch(refuse)
  }
  if (refused.size === directors.length) throw refused.values().next().value
  if (steps.length === 0) return undefined
  // The IPVS tables show the likely real servers. They are `subjects` of this plan, so the rest needs no second confirmation.
  const servers = await listServers(session, readAddresses(facts, directors), directors)
  const titles: string[] = [
    ...directors.map(({ machine }) => machine.name),
    ...servers.map(({ title }) => title),
  ]
  return {
    title: describeGoal(run),
    steps,
    outlook: [
      'Then the directors can report their configuration, and the setup prints the rest of the plan:',
      `It asks again if it finds earlier objects, or other hosts than ${joinWords(titles, titles.length)}. On each host:`,
      ...newHostChanges.map(line => `  ${line}`),
      `On this host, it writes ${run.file.site ? '' : `${run.file.path} and `}the objects in ${monitoring.folder}, and reloads ${monitoring.title}.`,
    ],
    subjects: titles,
    begin: run.begin,
    planRest,
    listAdvice: () => [],
  }
}

function describeGoal({ file, monitoring }: ClassicRun): string {
  return `set up the six checks for ${file.cluster} in ${monitoring.title}`
}

/**
 * Plans the rest: the site file, NRPE on each host, the objects, serve, the removal from former hosts, and a final test.
 * @param removesSshAgents true if an earlier setup has installed the agents of the cluster tool, which this one removes
 */
async function planChecks(run: ClassicRun, removesSshAgents: boolean): Promise<SetupPlan> {
  const { session, options, directors, monitoring, files, record, refused } = run
  const { file, steps: modeChange } = await planModeChange(session, run.file, 'classic')
  // `defined` has the objects that the monitoring system has today, and the files that an earlier run has generated.
  const defined = await callAsRoot(session, 'list', { monitoring, cluster: file.cluster })
  const found = await discoverCluster(session, { file, directors, refused, defined, recorded: record.agents })
  const contacts = { users: [], groups: [], mail: [...options.mail] }
  const isNewMail: boolean = file.site === undefined && options.mail.length > 0
  const discovery = isNewMail ? { ...found, site: { ...found.site, contacts } } : found
  const cluster = new ClassicCluster(session, { discovery, defined, monitoring }, writeCommand(run))
  // A mistake in the site file must end the run here, and not count as a failure of each host.
  const forAllHosts: Generated = await cluster.generate()
  const hosts = discovery.hosts.filter(({ name }) => forAllHosts.agentFiles.has(name))
  const planner = new HostPlanner(session, cluster, { files, replace: options.replace, record })
  const hostSteps: SetupStep[] = []
  for (const host of hosts) hostSteps.push(...(await planner.plan(host)))
  const objects = new ObjectsPlanner(session, cluster, options.replace)
  // The planner has put failed hosts into `withoutAgent`. If that leaves no director, the plan shows the objects for all hosts.
  const hasDirectorLeft: boolean = hosts.some(each => each.isDirector && !cluster.withoutAgent.has(each.name))
  const writing: SetupStep = objects.plan(hasDirectorLeft ? await cluster.generate() : forAllHosts)
  const formerHosts = record.agents.filter(({ addresses }) => findRecorded(hosts, addresses) === undefined)
  const removals: SetupStep[] = await planRemovals(session, record, formerHosts, directors, namesOf(hosts))
  const serve: SetupStep[] = options['no-serve'] ? [] : await planServe(session, monitoring)
  const advice: string[] = await adviseSite(session, file, cluster, forAllHosts)
  return {
    title: describeGoal(run),
    steps: [
      ...(file.site === undefined ? [planSite(session, file, cluster, forAllHosts)] : []),
      ...planNrpePlugin(session),
      ...hostSteps,
      writing,
      // The services of the cluster tool read the site file until the new objects have replaced them.
      ...modeChange,
      ...serve,
      ...removals.map(step => makeOptional(session, step, () => objects.keepsEdits)),
      // With `true`, the undo may log in to the real servers too.
      ...(removesSshAgents ? await planAgentsUndo(session, true, file, directors) : []),
      planVerification(session, monitoring, file, 'service', () => objects.services),
    ],
    outlook: session.warnings.map(([sentence]) => `Warning: ${sentence}`),
    subjects: [...hosts.map(({ title }) => title), ...defined.files.map(({ path }) => path)],
    async begin() {
      await run.begin()
      await session.runHere(renderServeDecision(options['no-serve'], serve, monitoring))
    },
    listAdvice: () => [...advice, ...adviseMonitoring(monitoring, file, options)],
  }
}

/**
 * Lets the removal from a former host fail with a note, because that host may be switched off.
 * The removal is skipped if `isUsed`: an object file that was changed by hand has stayed, and may still check that host.
 */
function makeOptional(
  session: SetupSession,
  { title, left, run }: SetupStep,
  isUsed: () => boolean,
): SetupStep {
  const note = (error: unknown): void =>
    void session.notes.push(`${toUserError(error).message}. Left: ${left}`)
  return {
    title,
    run: async () =>
      isUsed() ? session.report('Skipped: the edited objects may still use them.') : run().catch(note),
  }
}

/** Returns the command of this run, for the service Configuration. The record has its other settings. */
function writeCommand({ options, file: { cluster } }: ClassicRun): string {
  const named: string[] = cluster === emptySite.cluster ? [] : ['--cluster', cluster]
  return quoteWords(['lvs-checks', 'setup', ...options.director, '--classic', ...named])
}

/** Plans the step that writes a new site file. Its details name the hosts and services that the user has defined already. */
function planSite(
  session: SetupSession,
  file: SiteFile,
  { discovery, defined }: ClassicCluster,
  { plan, existing: services }: Generated,
): SetupStep {
  const userHosts: string[] = namesOf(plan.hosts.filter(({ exists }) => exists))
  const userServices: string[] = services.map(({ host, name }) => `${name} on ${host}`)
  return {
    title: `Write ${file.path}, for your settings`,
    details: [
      ...(defined.files.length === 0
        ? []
        : [
            'If you have generated the installed objects with a site file, stop here, and copy it to this path.',
          ]),
      ...(userHosts.length === 0 ? [] : [`Your own hosts only get services: ${joinWords(userHosts, 20)}.`]),
      ...(userServices.length === 0
        ? []
        : [`Your own services replace ours: ${joinWords(userServices, 20)}.`]),
      `The setup keeps a record for the undo in ${recordDirectory}.`,
    ],
    run: () => writeNewSite(session, file, renderClassicSite(discovery.site, plan)),
  }
}

/** Lists what the user should know or decide: differences of the directors, and what the site file lacks. */
async function adviseSite(
  session: SetupSession,
  { path }: SiteFile,
  { discovery: { sources, notes }, monitoring: { format } }: ClassicCluster,
  { plan, site }: Generated,
): Promise<string[]> {
  using deadline = startDeadline(60, session.signal)
  const planned = { format, plan, site, siteFile: path, sources, copies: [], isClassic: true }
  const questions: string = (await renderAdvice(planned, session.program.probes, deadline)).trim()
  // Only compare the directors that have sent their own configuration (`isCurrent`).
  for (const { text } of listDifferences(nameDirectors(sources.filter(({ isCurrent }) => isCurrent)), site))
    session.warnings.push([`${text}`])
  return [...notes, ...plan.notes, ...(questions === '' ? [] : [questions])]
}
