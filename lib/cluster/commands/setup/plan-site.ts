/** Builds the step of `lvs-checks setup` that writes a new site file. */

import { undefinedIfEmpty } from '@lvs/host/data'
import type { SiteDraft } from '../init/draft.ts'
import { examineCluster } from '../init/init.ts'
import { describeDraft, renderSite } from '../init/render.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import type { AdminLogin } from './machines.ts'
import type { MonitoringInstallation } from './monitoring.ts'
import { findExistingHosts } from './objects.ts'
import { listServers } from './real-servers.ts'
import type { SetupSession, SetupStep } from './session.ts'
import { makeOptionsWithoutSite, type SiteFile, writeNewSite } from './site.ts'
import { addTarget, findCommonJump, writeSshSection } from './ssh-settings.ts'

/**
 * Plans the step that writes a new site file.
 * It marks all real servers as without an agent, so the monitoring is correct however far the setup gets.
 */
export async function planSite(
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
