/** Builds the steps of `lvs-checks setup`: packages, site file, agents, objects, `lvs-checks serve` and a final test. */

import { existsSync } from 'node:fs'
import { undefinedIfEmpty } from '@lvs/host/data'
import { locateHostKeys } from '@lvs/objects/site'
import { planLeavingClassic } from './change-mode.ts'
import { planRemovals } from './classic/hosts.ts'
import { AgentRecord } from './classic/record.ts'
import type { NamedDirector } from './directors.ts'
import { adviseMonitoring, chooseMonitoring, type MonitoringInstallation } from './monitoring.ts'
import { hasObjects, planObjects } from './objects.ts'
import type { SetupOptions } from './options.ts'
import {
  choosePackage,
  type InstallationFacts,
  type PackageFile,
  planInstall,
  readFacts,
  readPackage,
} from './package.ts'
import { AgentPlanner } from './plan-agents.ts'
import { planSite } from './plan-site.ts'
import { listServers, queryRealServerAddresses, readAddresses } from './real-servers.ts'
import { locateRecords, readSetupRecord, renderRecordSaving, type SetupRecord } from './record.ts'
import type { Machine } from './root-shell.ts'
import { planServe, renderServeDecision } from './serve.ts'
import type { SetupPlan, SetupSession, SetupStep } from './session.ts'
import { matchDirectors, refuseUnsupportedSite, type SiteFile } from './site.ts'
import { planVerification } from './verify/step.ts'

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
