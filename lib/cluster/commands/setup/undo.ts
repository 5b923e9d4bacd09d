import { existsSync } from 'node:fs'
import { fix } from '@lvs/host/findings'
import { locateHostKeys, setupDirectory, UserError } from '@lvs/objects/site'
import { joinWords, quoteWord, withVerb } from '@lvs/plugin/text'
import { readText } from '../objects/publish/compare-directory.ts'
import { ownKeyFunctions, renderKeyRemoval } from '../ssh/own-keys.ts'
import { locateHostList, planUndo, readHostList } from '../ssh/plan-undo.ts'
import type { UndoneHost } from '../ssh/script.ts'
import { queryClusterHosts } from '../ssh/setup.ts'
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
  const start: SetupRecord | undefined = readSetupRecord(cluster)
  if (start === undefined)
    throw new UserError(`this host has no record of a setup for the cluster ${cluster}`, [
      fix('Check --cluster. For a setup by hand, see', 'lvs-checks docs setup'),
    ])
  // `hadAgents` and `hadObjects`: they were made by hand before the first setup, so they stay. Such objects need their agents.
  const keepsAgents: boolean = start.hadAgents || start.hadObjects
  const monitoring = await findMonitoring(start.format, start.folder).catch(() => undefined)
  const kept: string[] = [
    ...(start.hadObjects ? ['the objects'] : []),
    ...(keepsAgents ? ['the agents'] : []),
  ]
  const advice = `The undo has kept ${joinWords(kept)}, because of a setup by hand. To remove them, see: lvs-checks docs setup`
  const classic = new AgentRecord(session, cluster)
  const usesSsh: boolean =
    start.classicAgents === undefined || (await readHostList(file.path, session.program.probes)) !== undefined
  const steps: SetupStep[] = [
    ...(start.hadObjects ? [] : planObjectsUndo(session, start, monitoring, cluster)),
    ...planServeUndo(session, cluster),
    ...(await planRemovals(session, classic, classic.agents, directors)),
    ...(keepsAgents || !usesSsh
      ? []
      : await planAgentsUndo(session, options['real-servers'], file, directors)),
  ]
  return {
    title: `undo the setup of ${cluster}`,
    steps: [...steps, { ...(await planOwnFiles(session, file, keepsAgents)), needs: steps }],
    begin: async () => void (await session.runHere('true')),
    listAdvice: () => (kept.length === 0 ? [] : [advice]),
  }
}

/**
 * Plans the steps that remove the agents and then the key.
 * Throws `UserError` if a real server has an agent and --real-servers is not given.
 */
export async function planAgentsUndo(
  session: SetupSession,
  hasServers: boolean,
  { path, site, cluster }: SiteFile,
  directors: readonly NamedDirector[],
): Promise<SetupStep[]> {
  const matched = site && matchDirectors(site, directors)
  const own: SetupServer[] = directors.map(director => ({
    address: [...(matched ?? [])].find(([, each]) => each === director)?.[0] ?? director.login.host,
    title: director.machine.name,
    login: director.login,
    machine: director.machine,
  }))
  const listed: string[] = (await readHostList(path, session.program.probes)) ?? []
  const { undone } = locateRecords(cluster)
  const finished: string[] = readText(undone).split('\n')
  // An earlier undo lists the hosts that it has finished. One with saved host keys counts anyway: ssh-setup has set it up again.
  const needsUndo = (address: string): boolean =>
    !finished.includes(address) || existsSync(locateHostKeys(address))
  const others = await listServers(
    session,
    listed.filter(address => needsUndo(address) && !own.some(each => each.address === address)),
    directors,
  )
  const titles: string[] = others.map(({ title }) => title)
  if (others.length > 0 && !hasServers)
    throw new UserError(`${withVerb(titles, 'has', 'have')} an agent too`, [
      fix('Use --real-servers, so that the undo may log in there'),
    ])
  const all: SetupServer[] = [...own.filter(({ address }) => needsUndo(address)), ...others]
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
        // If the setup has ended before this host, its key belongs to another cluster.
        const keys: string = listed.includes(address) ? await runWithKeys('list_our_keys') : ''
        if (neededBy === undefined) await undoAgent(session, machine, keys)
        else await leaveAgent(session, machine, keys, path)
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

async function planOwnFiles(session: SetupSession, file: SiteFile, keepsSite: boolean): Promise<SetupStep> {
  const site = keepsSite ? undefined : await planSiteUndo(session, file)
  const shared: string[] = hasOtherCluster(file.cluster) ? [] : Object.values(sharedRecords)
  const script = `${site?.script ?? ''}
step=${quoteWord(`remove the records in ${recordDirectory}`)}; echo "+ $step" >&2
rm -f ${[...shared, ...Object.values(locateRecords(file.cluster))].join(' ')}
rmdir ${recordDirectory} 2>/dev/null || true`
  return {
    title: 'Remove the records of the setup',
    details: [
      ...(site === undefined ? [] : [site.title]),
      'What the checks have saved in /var/cache/lvs-checks or /var/tmp/lvs-checks-UID stays.',
    ],
    left: `${file.path} and the records in ${recordDirectory}, which the next run needs`,
    run: async () => void (await session.runHere(script)),
  }
}
