/**
 * Sets up and removes the agent on a host.
 * These are the steps of `lvs-checks ssh-setup`, run with the login of the administrator.
 */

import { fix } from '@lvs/host/findings'
import { setupUser, UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import { readSiteFile } from '#load/file/read-cluster.ts'
import { leaveSteps } from '../ssh/authorized-keys.ts'
import { queryClusterHosts } from '../ssh/cluster-hosts.ts'
import { setupSteps } from '../ssh/host-steps.ts'
import { renderClusterIds } from '../ssh/other-clusters.ts'
import { renderKeySteps } from '../ssh/own-keys.ts'
import { locateHostList } from '../ssh/plan-undo.ts'
import { renderSettings, type SshSetupTarget } from '../ssh/script.ts'
import { undoSteps } from '../ssh/undo-steps.ts'
import type { NamedDirector } from './directors.ts'
import { SshKeyInstaller } from './keys.ts'
import { queryWithSiteFile } from './real-servers.ts'
import type { Machine } from './root-shell.ts'
import type { SetupSession } from './session.ts'
import { matchDirectors, type SiteFile } from './site.ts'

/** A host that needs the agent. Only a director has its `machine` at this point. */
export interface AgentTarget extends SshSetupTarget {
  readonly machine: Machine | undefined
}

export interface AgentSettings {
  readonly site: SiteFile
  /** The user of the monitoring system. */
  readonly owner: string
  /** True to enable the privileged helper on each host too. */
  readonly opensHelper: boolean
}

/**
 * Queries the directors for the hosts that need the agent. It reads the site file again, because an earlier step may have
 * written it. Throws `UserError` if no director sends its description (`isIncomplete`).
 */
export async function findAgentTargets(
  session: SetupSession,
  file: SiteFile,
  directors: readonly NamedDirector[],
): Promise<AgentTarget[]> {
  const site = await readSiteFile(file.path, session.program.probes)
  const { targets, isIncomplete } = await queryWithSiteFile(
    session,
    { ...file, site },
    directors,
    ({ probes, deadline }) =>
      queryClusterHosts(file.path, undefined, { ...session.program, probes }, deadline),
  )
  if (isIncomplete)
    throw new UserError('no director reports its configuration', [
      fix('Try it on a director', 'sudo lvs-checks check_lvs_cluster --agent --describe'),
    ])
  const matched = matchDirectors(site, directors)
  return targets.map(target => ({
    ...target,
    machine: target.isDirector ? matched.get(target.address)?.machine : undefined,
  }))
}

/** Creates the ssh keys, and records the host for the undo. */
export async function prepareKey(
  session: SetupSession,
  address: string,
  { site, owner }: AgentSettings,
): Promise<void> {
  await new SshKeyInstaller(session, owner).run(renderKeySteps(locateHostList(site.path), [address]))
}

/**
 * Sets up the agent and its ssh key on one host. `give` runs the script there, and then tests a login with the key.
 * `ids` sets the shell variables that identify the clusters of this monitoring host. Throws `UserError` on failure.
 */
export async function setUpAgent(
  session: SetupSession,
  machine: Machine,
  target: SshSetupTarget,
  settings: AgentSettings,
): Promise<void> {
  await prepareKey(session, target.address, settings)
  const ids: string = await renderClusterIds(settings.site.path, session.program.probes)
  const steps = `${ids} ${renderSettings(target, settings.opensHelper)}\n${setupSteps}`
  await new SshKeyInstaller(session, settings.owner).give(machine, target, steps)
}

/** Removes the setup of the agent from a host. `keys` are the public keys to remove, one per line. */
export async function undoAgent(session: SetupSession, machine: Machine, keys: string): Promise<void> {
  const script = `user=${setupUser} ours=${quoteWord(keys)}\n${undoSteps}`
  const { stderr } = await session.runScript(machine, script)
  // Show the lines in which the script says what it has kept, or that it has found nothing to remove.
  session.report(...(stderr.match(/^(?:.* stays?, because .*|This host has nothing .*)$/gm) ?? []))
}

/** Removes the options of this site file from a host that another cluster still needs. */
export async function leaveAgent(
  session: SetupSession,
  machine: Machine,
  keys: string,
  site: string,
): Promise<void> {
  const ids: string = await renderClusterIds(site, session.program.probes)
  await session.runScript(machine, `user=${setupUser} ours=${quoteWord(keys)} ${ids}\n${leaveSteps}`)
}
