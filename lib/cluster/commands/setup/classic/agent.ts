/**
 * Surveys, sets up and removes NRPE and the permissions of the six checks on a director or real server.
 * Each cluster has one generated file there. Its `NrpePlace` has the `path` for it, and in `old` the installed ones, the current
 * one first. `host.record` lists the changes of earlier runs. "The site" is the administrator's own configuration.
 */

import { fix, inspect } from '@lvs/host/findings'
import { type DistributionFamily, systems } from '@lvs/host/system'
import { UserError } from '@lvs/objects/site'
import { joinWords } from '@lvs/plugin/text'
import { type NrpeLine, nrpeMainFile } from '#agent/nrpe-lines.ts'
import { isAllowedHosts, planAllowedHosts } from '../../permissions/allowed-hosts.ts'
import { hostRecord } from '../../ssh/host-start.ts'
import type { Machine } from '../root-shell.ts'
import type { SetupSession } from '../session.ts'
import { type NrpeHost, readNrpeHost, runOnHost, usualPort } from './agent-host.ts'
import {
  findPlace,
  listOurFiles,
  listReleases,
  type NrpePlace,
  renderConfiguration,
  renderInstallation,
  replaceFile,
} from './agent-nrpe.ts'
import { grantRights, listClosed, readRights } from './agent-rights.ts'
import { renderUndo } from './agent-undo.ts'

export interface AgentState {
  readonly family: DistributionFamily
  /** The server_port of NRPE, if it is not 5666. */
  readonly port?: number | undefined
  /** The text of our NRPE file of this cluster, with allowed_hosts as it was generated. */
  readonly installed?: string | undefined
  /** Where that file is, or will be. */
  readonly path: string
  /** Lines for the plan: what `setUpClassicAgent` would change apart from that file. */
  readonly changes: readonly string[]
}

const allowing: string = 'Add the monitoring host to allowed_hosts of NRPE, if it is missing there'
const recording = `Record each change in ${hostRecord}, for --undo`
const granting: string =
  "Let NRPE's user read what the checks need: ACLs on keepalived's files, fixed rules in /etc/sudoers.d and /etc/lvs-checks-sudo, and missing programs such as acl"

/** Lines for the plan of a host that cannot be surveyed yet. */
export const agentChanges: readonly string[] = [
  'Install and start NRPE if it is missing. Its own settings and commands stay',
  allowing,
  granting,
  recording,
]

/**
 * Reads the state of a host, and changes nothing. Throws `UserError` on failure.
 * @param others the generated paths of all other hosts, because one machine may be two hosts
 */
export async function surveyAgent(
  session: SetupSession,
  machine: Machine,
  cluster: string,
  others: readonly string[] = [],
): Promise<AgentState> {
  const host: NrpeHost = await readNrpeHost(session, machine)
  const place: NrpePlace = findPlace(host, cluster, others)
  const installed: string | undefined = host.files.get(place.old[0] ?? '')
  // `hasProgram`: the host has a version of lvs-checks that can report the rights. Without a report, the plan has a general line.
  const rights =
    host.hasNrpe && host.hasProgram
      ? await readRights(session, machine, host.user).catch(error => {
          // Ignore a failure before our file exists: the command must then guess the calls, and refuses that for two keepaliveds.
          if (installed !== undefined || !(error instanceof UserError)) throw error
        })
      : undefined
  return {
    family: host.family,
    port: host.port === usualPort ? undefined : host.port,
    installed: installed?.replace(/^#allowed_hosts=/gm, 'allowed_hosts='),
    path: place.path,
    changes: [
      ...listNrpeChanges(host, place),
      ...(rights?.grants.map(({ title }) => title) ?? [granting]),
      ...(host.record.length === 0 ? [recording] : []),
    ],
  }
}

function listNrpeChanges(host: NrpeHost, { old, path, needsInclude }: NrpePlace): string[] {
  const { unit } = systems[host.family].nrpe
  if (!host.hasNrpe) return [`Install ${unit}, and let it answer the monitoring host`]
  // `addition` has the addresses of our installed file that the site's allowed_hosts lacks. Without a file, they are unknown.
  // `problems` without an addition are about an active allowed_hosts of ours, or about a line of the site without room.
  const { addition, problems } = planAllowedHosts(host.lines)
  return [
    // If another program has the port, such as xinetd, the unit stays as it is.
    !host.isPortTaken && !(host.isEnabled && host.isActive) && `Enable and start ${unit}`,
    needsInclude && `Include ${path} in ${nrpeMainFile}`,
    ...old.map(each => each !== path && `Remove ${each}`),
    addition === undefined
      ? old.length === 0 && allowing
      : `Add ${joinWords(addition.addresses)} to allowed_hosts in ${addition.path}`,
    addition === undefined && problems.length > 0 && "Move our allowed_hosts to the site's own line",
    host.needsRestart && `Restart ${unit}`,
  ].filter(each => each !== false)
}

/**
 * Sets up NRPE on a host that has our package: installs it, removes the addresses that an earlier run has added to allowed_hosts
 * and our files do not name any more, writes our file, and grants the rights. Throws `UserError` on failure.
 * @param text the generated NRPE file; undefined keeps the installed one
 * @param others as for `surveyAgent`
 */
export async function setUpClassicAgent(
  session: SetupSession,
  machine: Machine,
  cluster: string,
  text: string | undefined,
  others: readonly string[] = [],
): Promise<void> {
  let host: NrpeHost = await installNrpe(session, machine)
  const place: NrpePlace = findPlace(host, cluster, others)
  const installed: string = host.files.get(place.old[0] ?? '') ?? ''
  const allowedHostsLines: NrpeLine[] = host.lines.filter(({ content }) => isAllowedHosts(content))
  const areAllOurs: boolean = allowedHostsLines.length > 0 && allowedHostsLines.every(({ isOurs }) => isOurs)
  // Our allowed_hosts is only active if the installed ones are all ours. Beside a line of the administrator, it could lock out
  // other monitoring hosts if NRPE restarts, so it is written as a comment.
  const content: string = (areAllOurs ? text : text?.replace(/^allowed_hosts=/gm, '#$&')) ?? installed
  const addressRemovals: string[] = listReleases(host, replaceFile(machine.name, host, place, content))
  if (addressRemovals.length > 0) {
    await runOnHost(session, machine, addressRemovals.join('\n'))
    host = await readNrpeHost(session, machine)
  }
  const lines: NrpeLine[] = replaceFile(machine.name, host, place, content)
  await runOnHost(session, machine, renderConfiguration(machine.name, host, place, lines, content), [
    inspect('See the log of NRPE there', `journalctl -u ${systems[host.family].nrpe.unit}`),
  ])
  await grantRights(session, machine, host)
}

/** Installs NRPE if it is missing, and returns the state afterwards. */
async function installNrpe(session: SetupSession, machine: Machine): Promise<NrpeHost> {
  const host: NrpeHost = await readNrpeHost(session, machine)
  if (host.hasNrpe) return host
  if (host.isPortTaken || host.isActive)
    throw new UserError(`${machine.name} seems to run an NRPE without ${nrpeMainFile}`, [
      fix('Install the files for this host by hand', 'lvs-checks docs classic'),
    ])
  await runOnHost(session, machine, renderInstallation(host.family), [
    fix(host.family === 'debian' ? 'Update the package lists there' : 'Enable the repository EPEL there'),
  ])
  return readNrpeHost(session, machine)
}

/**
 * Removes all that the setup of this cluster has added to a host. Throws `UserError` on failure.
 * @param others as for `surveyAgent`
 */
export async function undoClassicAgent(
  session: SetupSession,
  machine: Machine,
  cluster: string,
  others: readonly string[] = [],
): Promise<void> {
  const host: NrpeHost = await readNrpeHost(session, machine)
  // These paths may have an ACL of the setup. Without a record, it has granted none.
  const closed: string[] = host.record.length === 0 ? [] : await listClosed(session, machine)
  const { stderr } = await runOnHost(
    session,
    machine,
    renderUndo(host, listOurFiles(host, cluster, others), closed),
  )
  session.report(...(stderr.match(/^.* stays?, because .*$/gm) ?? []))
}
