import { existsSync } from 'node:fs'
import { fix } from '@lvs/host/findings'
import { locateHostKeys, setupDirectory, UserError } from '@lvs/objects/site'
import { joinWords, quoteWord, withVerb } from '@lvs/plugin/text'
import { readText } from '../objects/publish/read-output.ts'
import { queryClusterHosts } from '../ssh/cluster-hosts.ts'
import { ownKeyFunctions, renderKeyRemoval } from '../ssh/own-keys.ts'
import { locateHostList, planUndo, readHostList } from '../ssh/plan-undo.ts'
import type { UndoneHost } from '../ssh/script.ts'
import { leaveAgent, undoAgent } from './agents.ts'
import { planRemovals } from './classic/hosts.ts'
import { AgentRecord } from './classic/record.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import { findMonitoring } from './monitoring.ts'
import { planObjectsUndo } from './objects.ts'
import type { SetupOptions } from './options.ts'
import { listServers, type SetupServer } from './real-servers.ts'
import {
  hasOtherCluster,
  locateRecords,
  readSetupRecord,
  recordDirectory,
  type SetupRecord,
  sharedRecords,
} from './record.ts'
import { planServeUndo } from './serve.ts'
import type { SetupPlan, SetupSession, SetupStep } from './session.ts'
import { matchDirectors, planSiteUndo, type SiteFile } from './site.ts'

/**
 * Builds the plan of `lvs-checks setup --undo`. The objects are removed first, so that nobody gets an alarm.
 * No failure on this host keeps the agents from being removed.
 * The site file and the records are removed last, so that a later run can continue.
 * No director is queried, because the setup has listed its hosts. Throws `UserError` if there is no record of a setup.
 */
export async function planSetupUndo(
  session: SetupSession,
  options: SetupOptions,
  file: SiteFile,
  directors: readonly NamedDirector[],
): Promise<SetupPlan> {
  const { cluster } = file
  const record: SetupRecord | undefined = readSetupRecord(cluster)
  if (record === undefined)
    throw new UserError(`this host has no record of a setup for the cluster ${cluster}`, [
      fix('Check --cluster. For a setup by hand, see', 'lvs-checks docs setup'),
    ])
  // `hadAgents` and `hadObjects`: they were made by hand before the first setup, so they stay. Such objects need their agents.
  const keepsAgents: boolean = record.hadAgents || record.hadObjects
  const monitoring = await findMonitoring(record.format, record.folder).catch(() => undefined)
  const kept: string[] = [
    ...(record.hadObjects ? ['the objects'] : []),
    ...(keepsAgents ? ['the agents'] : []),
  ]
  const advice = `The undo has kept ${joinWords(kept)}, because of a setup by hand. To remove them, see: lvs-checks docs setup`
  const classic = new AgentRecord(session, cluster)
  // `classicAgents` are the hosts with the six checks by NRPE. A host list shows that such a cluster also has agents by ssh.
  const usesSsh: boolean =
    record.classicAgents === undefined ||
    (await readHostList(file.path, session.program.probes)) !== undefined
  const steps: SetupStep[] = [
    ...(record.hadObjects ? [] : planObjectsUndo(session, record, monitoring, cluster)),
    ...planServeUndo(session, cluster),
    ...(await planRemovals(session, classic, classic.agents, directors)),
    ...(keepsAgents || !usesSsh
      ? []
      : await planAgentsUndo(session, options['real-servers'], file, directors)),
  ]
  return {
    title: `undo the setup of ${cluster}`,
    // With `needs`, the last step only runs if all others have succeeded.
    steps: [...steps, { ...(await planOwnFiles(session, file, keepsAgents)), needs: steps }],
    // Let sudo ask for its password before the first step.
    begin: async () => void (await session.runHere('true')),
    listAdvice: () => (kept.length === 0 ? [] : [advice]),
  }
}

/**
 * Plans the steps that remove the agents and then the key. The hosts are the directors, and all others in the host list of this
 * site file. Throws `UserError` if a real server has an agent, unless `includesServers` (--real-servers) allows the login.
 */
export async function planAgentsUndo(
  session: SetupSession,
  includesServers: boolean,
  { path, site, cluster }: SiteFile,
  directors: readonly NamedDirector[],
): Promise<SetupStep[]> {
  const matched = site && matchDirectors(site, directors)
  const directorHosts: SetupServer[] = directors.map(director => ({
    address: [...(matched ?? [])].find(([, each]) => each === director)?.[0] ?? director.login.host,
    title: director.machine.name,
    login: director.login,
    machine: director.machine,
  }))
  const hostList: string[] = (await readHostList(path, session.program.probes)) ?? []
  const { undone } = locateRecords(cluster)
  const finished: string[] = readText(undone).split('\n')
  // An earlier undo lists the hosts that it has finished. One with saved host keys counts anyway: ssh-setup has set it up again.
  const needsUndo = (address: string): boolean =>
    !finished.includes(address) || existsSync(locateHostKeys(address))
  const serverHosts = await listServers(
    session,
    hostList.filter(address => needsUndo(address) && !directorHosts.some(each => each.address === address)),
    directors,
  )
  const titles: string[] = serverHosts.map(({ title }) => title)
  if (serverHosts.length > 0 && !includesServers)
    throw new UserError(`${withVerb(titles, 'has', 'have')} an agent too`, [
      fix('Use --real-servers, so that the undo may log in there'),
    ])
  const all: SetupServer[] = [...directorHosts.filter(({ address }) => needsUndo(address)), ...serverHosts]
  // Find the hosts that another cluster still needs. Only their addresses matter here, so the other inputs are empty.
  const { hosts } = await session.ask(
    address => findDirector(directors, address)?.machine,
    ({ probes, deadline }) =>
      planUndo(
        path,
        { targets: all.map(({ address }) => ({ address, allowed: [] })), isIncomplete: false, files: [] },
        other => queryClusterHosts(other, undefined, { ...session.program, probes }, deadline),
        probes,
      ),
  )
  const runWithKeys = (script: string): Promise<string> => session.runHere(`${ownKeyFunctions}\n${script}`)
  const planHost = ({ address, title, machine }: SetupServer): SetupStep => {
    // `neededBy` is another cluster with this host. The host keys only stay if that cluster uses the same address.
    const { neededBy }: Partial<UndoneHost> = hosts.find(host => host.address === address) ?? {}
    const forget = `rm -f ${quoteWord(locateHostKeys(address))}; echo ${quoteWord(address)} >>${undone}`
    return {
      title:
        neededBy === undefined
          ? `Remove the agent from ${title}, with the packages that the setup has installed there`
          : `Keep the agent on ${title}, because ${neededBy.site} needs it. Only remove the options of this cluster`,
      mayFail: true,
      left: `the agent on ${title}, which may still have the key and the privileged helper. If that host is gone for good, run: sudo sh -c ${quoteWord(forget)}`,
      async run() {
        // The setup has never reached a host that is not in the list. A key there belongs to another cluster, and stays.
        const keys: string = hostList.includes(address) ? await runWithKeys('list_our_keys') : ''
        if (neededBy === undefined) await undoAgent(session, machine, keys)
        else await leaveAgent(session, machine, keys, path)
        // `settle_host` removes the host from the list of those that still have an old key.
        if (neededBy?.address !== address) await runWithKeys(`${forget}; settle_host ${quoteWord(address)}`)
      },
    }
  }
  const steps: SetupStep[] = all.map(planHost)
  const removeKey: SetupStep = {
    title: 'Remove the key from this host, unless another cluster needs it',
    needs: steps,
    left: `the key in ${setupDirectory}`,
    run: async () =>
      session.report(...(await runWithKeys(renderKeyRemoval(locateHostList(path)))).split('\n')),
  }
  return [...steps, removeKey]
}

/** Plans the step that removes the site file, unless `keepsSite`, and the records. The shared ones stay for another cluster. */
async function planOwnFiles(session: SetupSession, file: SiteFile, keepsSite: boolean): Promise<SetupStep> {
  const siteUndo = keepsSite ? undefined : await planSiteUndo(session, file)
  const shared: string[] = hasOtherCluster(file.cluster) ? [] : Object.values(sharedRecords)
  const script = `${siteUndo?.script ?? ''}
step=${quoteWord(`remove the records in ${recordDirectory}`)}; echo "+ $step" >&2
rm -f ${[...shared, ...Object.values(locateRecords(file.cluster))].join(' ')}
rmdir ${recordDirectory} 2>/dev/null || true`
  return {
    title: 'Remove the records of the setup',
    details: [
      ...(siteUndo === undefined ? [] : [siteUndo.title]),
      'What the checks have saved in /var/cache/lvs-checks or /var/tmp/lvs-checks-UID stays.',
    ],
    left: `${file.path} and the records in ${recordDirectory}, which the next run needs`,
    run: async () => void (await session.runHere(script)),
  }
}
