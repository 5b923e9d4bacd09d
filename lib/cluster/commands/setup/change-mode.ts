/** Changes the site file when a cluster moves between the six checks and the cluster tool. */

import { undefinedIfEmpty } from '@lvs/host/data'
import type { Site } from '@lvs/objects/site'
import { parseDocument } from 'yaml'
import { readSite } from '#load/file/read-site.ts'
import { removeAgentMarks } from '../init/render.ts'
import { AgentRecord } from './classic/record.ts'
import { findDirector, type NamedDirector } from './directors.ts'
import { callAsRoot } from './internal-calls.ts'
import type { MonitoringInstallation } from './monitoring.ts'
import { findCommonLogin } from './real-servers.ts'
import type { SetupSession, SetupStep } from './session.ts'
import { rewriteSite, type SiteFile } from './site.ts'
import { findCommonJump, writeSshSection } from './ssh-settings.ts'

/** A value of the site file, with its place. An undefined one stays as it is. */
type SiteEdit = readonly [path: readonly string[], value: unknown]

interface ModeChange {
  /** The site file as it will be. */
  readonly file: SiteFile
  readonly steps: SetupStep[]
}

/**
 * Plans the step that writes the mode, its transport and the `more` edits to an existing site file. Its comments stay, but
 * the lines that mark a real server as "no agent yet" are removed. There is no step without a file, or if it has this mode.
 * Mode `classic` is the six checks by NRPE, and `cluster` is the cluster tool by ssh.
 */
export async function planModeChange(
  session: SetupSession,
  file: SiteFile,
  mode: NonNullable<Site['mode']>,
  more: readonly SiteEdit[] = [],
): Promise<ModeChange> {
  const { path, site } = file
  if (site === undefined || site.mode === mode) return { file, steps: [] }
  const document = parseDocument(removeAgentMarks(await session.readText(path)))
  const transport: string = mode === 'cluster' ? 'ssh' : 'nrpe'
  const edits: SiteEdit[] = [[['mode'], mode], [['transport'], transport], ...more]
  const changes: SiteEdit[] = edits.filter(([, value]) => value !== undefined)
  for (const [place, value] of changes) document.setIn(place, document.createNode(value, { flow: true }))
  const text: string = document.toString({ lineWidth: 0 })
  // The rest of the plan must read the new text, although the step has not written it yet.
  session.plannedFiles.set(path, text)
  const step: SetupStep = {
    title: `Set these keys in ${path}: ${changes.map(([place]) => place.join('.')).join(', ')}`,
    run: () => rewriteSite(session, path, text, `write mode: ${mode} to ${path}`),
  }
  return { file: { ...file, site: readSite(text, path) }, steps: [step] }
}

/** Plans the change of the site file for `--no-classic`. Any other site file stays. */
export async function planLeavingClassic(
  session: SetupSession,
  file: SiteFile,
  directors: readonly NamedDirector[],
  monitoring: MonitoringInstallation,
): Promise<ModeChange> {
  const { site } = file
  if (site?.mode !== 'classic') return { file, steps: [] }
  const edits: SiteEdit[] = await listClusterEdits(session, { ...file, site }, directors, monitoring)
  return planModeChange(session, file, 'cluster', edits)
}

/**
 * Lists what the cluster tool needs in a site file of the six checks: the ssh settings, the real servers that only the record of
 * the setup has, and as `existing-hosts` those that the user's own objects define.
 */
async function listClusterEdits(
  session: SetupSession,
  { site, cluster }: SiteFile & { readonly site: Site },
  directors: readonly NamedDirector[],
  monitoring: MonitoringInstallation,
): Promise<SiteEdit[]> {
  // `agents` are the hosts with the six checks. `hosts` are the host objects of Nagios or Icinga 2; `isOurs` means generated.
  const { agents } = new AgentRecord(session, cluster)
  const { hosts } = await callAsRoot(session, 'list', { monitoring, cluster })
  const listedAddresses: string[] = Object.values(site['real-servers']).flat()
  const unlistedServers = agents.filter(
    each => !each.isDirector && !each.addresses.some(one => listedAddresses.includes(one)),
  )
  const definedByUser: string[] = agents.flatMap(({ name }) =>
    !site['existing-hosts'].includes(name) && hosts.some(host => host.name === name && !host.isOurs)
      ? name
      : [],
  )
  // A real server gets the user and the port that all directors have in common.
  const logins = new Map(
    agents.map(({ name, addresses }) => [
      name,
      findDirector(directors, ...addresses)?.login ?? {
        ...findCommonLogin(directors),
        host: addresses[0] ?? name,
      },
    ]),
  )
  const read = session.readSshConfig
  const jump: string | undefined = await findCommonJump(
    directors.map(({ login }) => login),
    read,
  )
  const ssh = Object.entries((await writeSshSection(logins, jump, read)) ?? {})
  return [
    ...unlistedServers.map(({ name, addresses }): SiteEdit => [['real-servers', name], addresses]),
    [['existing-hosts'], undefinedIfEmpty(definedByUser) && [...site['existing-hosts'], ...definedByUser]],
    ...ssh.map(([key, value]): SiteEdit => [['ssh', key], value]),
  ]
}
