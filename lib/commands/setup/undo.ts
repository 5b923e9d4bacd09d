import { locateHostKeys, setupFolder } from '../../cluster/site/file/ssh-login.ts'
import { Refusal } from '../../cluster/site/options/refusal.ts'
import { fix } from '../../core/action.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { withVerb } from '../../core/text.ts'
import { locateHostList, planUndo, readHostList } from '../ssh/plan-undo.ts'
import { keyReading, renderKeyRemoval, type UndoneHost } from '../ssh/script.ts'
import { askCluster } from '../ssh/setup.ts'
import { undoAgent } from './agents.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import { findMonitoring } from './monitoring.ts'
import { planObjectsUndo } from './objects.ts'
import type { SetupOptions } from './options.ts'
import type { Plan } from './plan.ts'
import { type ListedServer, listServers } from './real-servers.ts'
import { locateRecords, readObjectsRecord, recordFolder } from './record.ts'
import { planServeUndo } from './serve.ts'
import type { Session, Step } from './session.ts'
import { matchDirectors, planSiteUndo, type SiteFile } from './site.ts'

/**
 * The objects go first, so that nobody gets an alarm. The site file goes last, so that a later run can continue.
 * No director is asked: the setup has listed its hosts.
 * @throws Refusal
 */
export async function planSetupUndo(
  session: Session,
  options: SetupOptions,
  file: SiteFile,
  directors: readonly NamedDirector[],
): Promise<Plan> {
  const { cluster, path, site } = file
  const record = readObjectsRecord(cluster)
  if (record === undefined)
    throw new Refusal(`this host has no record of a setup for the cluster ${cluster}`, [
      fix('Check --cluster. For a setup by hand, see', 'lvs-checks docs agents'),
    ])
  const matched = site && matchDirectors(site, directors)
  const own: ListedServer[] = directors.map(director => ({
    address: [...(matched ?? [])].find(([, each]) => each === director)?.[0] ?? director.login.host,
    title: director.machine.name,
    machine: director.machine,
  }))
  const listed: string[] = (await readHostList(path, session.program.probes)) ?? []
  const others = await listServers(
    session,
    listed.filter(address => !own.some(each => each.address === address)),
    directors,
  )
  if (others.length > 0 && !options['real-servers'])
    throw new Refusal(
      `${withVerb(
        others.map(({ title }) => title),
        'has',
        'have',
      )} an agent too`,
      [fix('Use --real-servers, so that the undo may log in there')],
    )
  const all: ListedServer[] = [...own, ...others]
  const { hosts } = await session.ask(
    address => findDirector(directors, address)?.machine,
    ({ probes, deadline }) =>
      planUndo(
        path,
        { targets: all.map(({ address }) => ({ address, allowed: [] })), isIncomplete: false, files: [] },
        other => askCluster(other, undefined, { ...session.program, probes }, deadline),
        probes,
      ),
  )
  const undone = new Set<ListedServer>()
  const planHost = (host: ListedServer): Step => {
    const { neededBy }: Partial<UndoneHost> = hosts.find(({ address }) => address === host.address) ?? {}
    return {
      title:
        neededBy === undefined
          ? `Remove the agent from ${host.title}, with the packages that the setup has installed there`
          : `Leave ${host.title} as it is, because ${neededBy.site} needs it`,
      mayFail: true,
      async run() {
        // If the setup has ended before this host, its key belongs to another cluster.
        const key: string = listed.includes(host.address)
          ? await session.runHere(`${keyReading}\necho "$key"`)
          : ''
        if (neededBy === undefined) await undoAgent(session, host.machine, key)
        if (neededBy?.address !== host.address)
          await session.runHere(`rm -f ${quoteWord(locateHostKeys(host.address))}`)
        undone.add(host)
      },
    }
  }
  return {
    title: `undo the setup of ${cluster}`,
    steps: [
      planObjectsUndo(session, await findMonitoring(record.format, record.folder), cluster),
      ...planServeUndo(session, cluster),
      ...all.map(planHost),
      planOwnFiles(session, file, () => undone.size === all.length),
    ],
    begin: async () => void (await session.runHere('true')),
    listAdvice: () => [],
  }
}

function planOwnFiles(session: Session, file: SiteFile, areHostsUndone: () => boolean): Step {
  const site = planSiteUndo(file)
  const script = `${renderKeyRemoval(locateHostList(file.path))}
${site?.script ?? ''}
rm -f ${Object.values(locateRecords(file.cluster)).join(' ')}
rmdir ${recordFolder} 2>/dev/null || true`
  return {
    title: 'Remove the key from this host, unless another cluster needs it',
    details: site === undefined ? [] : [site.title],
    async run() {
      if (!areHostsUndone())
        throw new Refusal('the key and the site file stay, because a host still has its agent', [
          fix(`If that host is gone, remove it from ${file.path} and ${locateHostList(file.path)}`),
          fix(`Then remove its file in ${setupFolder}`),
        ])
      session.report(await session.runHere(script))
    },
  }
}
