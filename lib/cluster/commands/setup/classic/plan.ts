/** Builds the steps of `lvs-checks setup --classic`. The first run and each later one are the same. */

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
  const hasSshAgents: boolean = (await readHostList(given.path, session.program.probes)) !== undefined
  const begin = async (): Promise<void> => {
    const start: SetupRecord = {
      ...{ opensDoor: true, hadAgents: hasSshAgents, ...earlier },
      format: monitoring.format,
      folder: monitoring.folder,
      // The setup takes over the objects that were installed by hand.
      hadObjects: false,
      classicAgents: [...record.agents],
      packages: files.map(toRecordedPackage),
    }
    await session.runHere(
      `${renderRecordSaving(given.cluster, start)}\nrm -f ${locateRecords(given.cluster).undone}`,
    )
  }
  const run: ClassicRun = {
    ...{ session, options, file: given, directors, monitoring, files, record, begin },
    refused: new Map(),
  }
  // The ssh agents of the cluster tool are removed, unless they were made by hand before the first setup (`hadAgents`).
  const leavesSsh: boolean = hasSshAgents && earlier?.hadAgents === false
  const planRest = (): Promise<SetupPlan> => planChecks(run, leavesSsh)
  return (await planPackages(run, planRest)) ?? planRest()
}

/**
 * Plans the installation of the package on the directors, without which they cannot report their configuration.
 * Returns undefined if no director needs it.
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
      const own: InstallationFacts = await readFacts(machine)
      const [install] = planInstall(session, machine, choosePackage(machine.name, own, files))
      await session.becomeRoot([machine])
      facts.push(own)
      if (install === undefined) return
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
 * @param leavesSsh true if an earlier setup has installed the agents of the cluster tool, which this one removes
 */
async function planChecks(run: ClassicRun, leavesSsh: boolean): Promise<SetupPlan> {
  const { session, options, directors, monitoring, files, record, refused } = run
  const { file, steps: modeChange } = await planModeChange(session, run.file, 'classic')
  const defined = await callAsRoot(session, 'list', { monitoring, cluster: file.cluster })
  const found = await discoverCluster(session, { file, directors, refused, defined, recorded: record.agents })
  const contacts = { users: [], groups: [], mail: [...options.mail] }
  const isNewMail: boolean = file.site === undefined && options.mail.length > 0
  const discovery = isNewMail ? { ...found, site: { ...found.site, contacts } } : found
  const cluster = new ClassicCluster(session, { discovery, defined, monitoring }, writeCommand(run))
  // A mistake in the site file must end the run here, and not count as a failure of each host.
  const whole: Generated = await cluster.generate()
  const hosts = discovery.hosts.filter(({ name }) => whole.agentFiles.has(name))
  const planner = new HostPlanner(session, cluster, { files, replace: options.replace, record })
  const hostSteps: SetupStep[] = []
  for (const host of hosts) hostSteps.push(...(await planner.plan(host)))
  const objects = new ObjectsPlanner(session, cluster, options.replace)
  const isUsable: boolean = hosts.some(each => each.isDirector && !cluster.withoutAgent.has(each.name))
  const writing: SetupStep = objects.plan(isUsable ? await cluster.generate() : whole)
  const gone = record.agents.filter(({ addresses }) => findRecorded(hosts, addresses) === undefined)
  const removals: SetupStep[] = await planRemovals(session, record, gone, directors, namesOf(hosts))
  const serve: SetupStep[] = options['no-serve'] ? [] : await planServe(session, monitoring)
  const advice: string[] = await adviseSite(session, file, cluster, whole)
  return {
    title: describeGoal(run),
    steps: [
      ...(file.site === undefined ? [planSite(session, file, cluster, whole)] : []),
      ...planNrpePlugin(session),
      ...hostSteps,
      writing,
      // The services of the cluster tool read the site file until the new objects have replaced them.
      ...modeChange,
      ...serve,
      ...removals.map(step => makeOptional(session, step, () => objects.keepsEdits)),
      ...(leavesSsh ? await planAgentsUndo(session, true, file, directors) : []),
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

/** Lets the removal from a former host fail with a note, because that host may be switched off. */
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

function planSite(
  session: SetupSession,
  file: SiteFile,
  { discovery, defined }: ClassicCluster,
  { plan, existing: services }: Generated,
): SetupStep {
  const existing: string[] = namesOf(plan.hosts.filter(({ exists }) => exists))
  const own: string[] = services.map(({ host, name }) => `${name} on ${host}`)
  return {
    title: `Write ${file.path}, for your settings`,
    details: [
      ...(defined.files.length === 0
        ? []
        : [
            'If you have generated the installed objects with a site file, stop here, and copy it to this path.',
          ]),
      ...(existing.length === 0 ? [] : [`Your own hosts only get services: ${joinWords(existing, 20)}.`]),
      ...(own.length === 0 ? [] : [`Your own services replace ours: ${joinWords(own, 20)}.`]),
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
  for (const { text } of listDifferences(nameDirectors(sources.filter(({ isCurrent }) => isCurrent)), site))
    session.warnings.push([`${text}`])
  return [...notes, ...plan.notes, ...(questions === '' ? [] : [questions])]
}
