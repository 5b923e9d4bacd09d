import { quoteWord } from '@lvs/plugin/text'
import { readSite } from '#site/file/read-site.ts'
import { siteFolder } from '#site/file/site-folder.ts'
import type { Draft } from '../init/draft.ts'
import { examineCluster } from '../init/init.ts'
import { describeDraft, renderSite } from '../init/render.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import type { Login } from './machines.ts'
import type { Monitoring } from './monitoring.ts'
import { findExistingHosts } from './objects.ts'
import { listServers } from './real-servers.ts'
import { locateRecords } from './record.ts'
import type { Session, Step } from './session.ts'
import { askWithoutSite, type SiteFile } from './site.ts'
import { findCommonJump, findSshRoute, writeSshSection } from './ssh-settings.ts'

/** All real servers begin without an agent. So the monitoring is right, however far the setup gets. */
export async function planSite(
  session: Session,
  { path, cluster }: SiteFile,
  directors: readonly NamedDirector[],
  monitoring: Monitoring,
  mail: readonly string[],
): Promise<Step> {
  const jump: string | undefined = await findCommonJump(
    directors.map(({ login }) => login),
    session.readSshConfig,
  )
  const given = {
    ...askWithoutSite(cluster, directors),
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
      const found: Draft = await session.ask(
        address => findDirector(directors, address)?.machine,
        context => examineCluster(given, false, path, context),
      )
      const logins: Map<string, Login> = await listLogins(session, found, directors)
      const servers: string[] = [...logins.keys()].slice(directors.length)
      const existing: string[] = await findExistingHosts(session, monitoring, cluster, [
        ...logins.keys(),
        ...found.unreachable,
      ])
      const settings = {
        ...found.settings,
        ssh: await writeSshSection(logins, jump, session.readSshConfig),
        contacts: mail.length === 0 ? undefined : { mail },
        'existing-hosts': existing.length === 0 ? undefined : existing,
      }
      const text: string = renderSite({
        ...found,
        directors: await Promise.all(
          found.directors.map(each => addTarget(session, each, logins.get(each.name))),
        ),
        withoutAgent: servers,
        settings: Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined)),
      })
      readSite(text, path)
      await session.runHere(`mkdir -p ${siteFolder}
write ${locateRecords(cluster).site} ${quoteWord(text.trimEnd())} 2>/dev/null
step=${quoteWord(`make sure that ${path} is new`)}; [ ! -e ${quoteWord(path)} ]
write ${quoteWord(path)} ${quoteWord(text.trimEnd())}`)
      session.report(...describeDraft(found))
    },
  }
}

/** How the administrator would log in to each host, by its name in the site file. The directors come first, in their order. */
async function listLogins(
  session: Session,
  found: Draft,
  directors: readonly NamedDirector[],
): Promise<Map<string, Login>> {
  const logins = new Map(directors.map(({ login }, at) => [found.directors[at]?.name ?? login.host, login]))
  const servers = found.realServers.filter(({ key }) => !logins.has(key) && !found.unreachable.includes(key))
  const listed = await listServers(
    session,
    servers.flatMap(({ value }) => value?.[0] ?? []),
    directors,
  )
  for (const { key, value } of servers) {
    const login: Login | undefined = listed.find(({ address }) => address === value?.[0])?.login
    if (login !== undefined) logins.set(key, login)
  }
  return logins
}

/** The name of a director may be in DNS, although HostName leads ssh elsewhere. */
async function addTarget(
  session: Session,
  director: Draft['directors'][number],
  login: Login | undefined,
): Promise<Draft['directors'][number]> {
  const target: string | undefined = login && (await findSshRoute(login, session.readSshConfig)).target
  return target === undefined || target.toLowerCase() === login?.host.toLowerCase()
    ? director
    : { ...director, address: target }
}
