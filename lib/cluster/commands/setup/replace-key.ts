import { isIP } from 'node:net'
import { fix } from '@lvs/host/findings'
import { agentServices } from '@lvs/objects/plan'
import { findSshPort, findSshUser, UserError } from '@lvs/objects/site'
import { quoteWord } from '@lvs/plugin/text'
import { listJumps } from '#collect/jump-host.ts'
import { newKeySteps } from '../ssh/authorized-keys.ts'
import { describeNewKey, jumpAdvice, keyChanges } from '../ssh/changes.ts'
import { listDirectors, planReplacement } from '../ssh/plan-replacement.ts'
import type { KeyHolder } from '../ssh/script.ts'
import type { NamedDirector } from './directors.ts'
import { SshKeyInstaller } from './keys.ts'
import type { AdminLogin } from './machines.ts'
import { findMonitoring, type MonitoringInstallation } from './monitoring.ts'
import type { SetupOptions } from './options.ts'
import { findCommonLogin, listServers } from './real-servers.ts'
import { readSetupRecord, type SetupRecord } from './record.ts'
import type { Machine } from './root-shell.ts'
import type { SetupPlan, SetupSession, SetupStep } from './session.ts'
import { matchDirectors, type SiteFile } from './site.ts'
import { planVerification } from './verify/step.ts'
import type { ServiceToVerify } from './verify/verify-services.ts'

/**
 * Builds the plan of `lvs-checks setup --replace-key`: make a new key, replace the old one on each host, remove it here, and
 * let the monitoring system check the agents. All clusters of this monitoring host share the key, so `holders` has the hosts
 * of all of them. `hasBegun` is true if an earlier run has made the new key. Throws `UserError` if the cluster has no setup.
 */
export async function planNewKey(
  session: SetupSession,
  _: SetupOptions,
  file: SiteFile,
  directors: readonly NamedDirector[],
): Promise<SetupPlan> {
  const { path, cluster, site } = file
  const record: SetupRecord | undefined = readSetupRecord(cluster)
  if (record === undefined || site === undefined)
    throw new UserError(`this host has no record of a setup for the cluster ${cluster}`, [
      fix(
        'Check --cluster. After a setup by hand, use',
        `sudo lvs-checks ssh-setup --site ${quoteWord(path)} --replace-key --run`,
      ),
    ])
  const monitoring: MonitoringInstallation = await findMonitoring(record.format, record.folder)
  const { holders, hasBegun } = await planReplacement(path, session.program.probes)
  const keys = new SshKeyInstaller(session, monitoring.user)
  const directorsByAddress = matchDirectors(site, directors)
  const steps: SetupStep[] = []
  for (const holder of holders) {
    const machine: Machine =
      directorsByAddress.get(holder.address)?.machine ?? (await openOther(session, holder, directors))
    steps.push(planHolder(keys, holder, machine))
  }
  const begin: SetupStep = {
    title: describeNewKey(hasBegun),
    details: keyChanges,
    run: async () => void (await keys.run('begin_replacement')),
  }
  const end: SetupStep = {
    title: 'Remove the old key from this host',
    async run() {
      // This shell function removes the old key, or else prints which hosts may still have it.
      const remark: string = await keys.run('end_replacement')
      if (remark !== '') throw new UserError('the old key is not removed everywhere', undefined, [remark])
    },
  }
  // The final test only covers this cluster. A real server may have the key although it has left the objects (`mayBeMissing`).
  const servers: KeyHolder[] = holders.filter(
    holder => holder.site.cluster === cluster && !directorsByAddress.has(holder.address),
  )
  const agents: ServiceToVerify[] = [...listDirectors(site), ...servers].map(({ name, address }) => ({
    host: name,
    service: agentServices.ssh,
    address,
    mayBeMissing: !directorsByAddress.has(address),
  }))
  return {
    title: 'replace the key of this monitoring host',
    steps: [begin, ...steps, end, planVerification(session, monitoring, file, 'agent', () => agents)],
    // Let sudo ask for its password before the first step.
    begin: async () => void (await session.runHere('true')),
    listAdvice: () => (holders.some(holder => listJumps(holder.site).length > 0) ? [jumpAdvice] : []),
  }
}

/** Plans the step for a host with the old key. If its setup has failed halfway (not `isSetUp`), it only loses that key. */
function planHolder(keys: SshKeyInstaller, holder: KeyHolder, machine: Machine): SetupStep {
  const { address, isSetUp, site } = holder
  return {
    title: `Log in to ${machine.name} of ${site.cluster}, and ${isSetUp ? 'replace' : 'remove'} the old key`,
    mayFail: true,
    async run() {
      if (isSetUp) await keys.give(machine, holder, newKeySteps)
      else await keys.removeOld(machine, address, await keys.run('list_public_keys'))
    },
  }
}

/** Opens the connection to a real server, or to a host of another cluster. The port comes from the site file of that host. */
async function openOther(
  session: SetupSession,
  { address, port, site }: KeyHolder,
  directors: readonly NamedDirector[],
): Promise<Machine> {
  const [listed] = isIP(address) === 0 ? [] : await listServers(session, [address], directors)
  const login: AdminLogin = {
    host: listed?.login.host ?? address,
    user: findCommonLogin(directors).user ?? findSshUser(site),
    port: port ?? findSshPort(site),
  }
  return session.connections.open(login)
}
