/** Finds the hosts of a cluster that `ssh-setup` and `setup` must log in to. */

import { type Check, listRiskyOptions } from '@lvs/checks/runtime'
import { failure, type Probes } from '@lvs/host/probes'
import { type Checks, checkOf, wordsOf, writeCall } from '@lvs/objects/plan'
import { findOwnPort, type Site, setupDirectory } from '@lvs/objects/site'
import type { Deadline } from '@lvs/plugin'
import { defaultsOf } from '@lvs/plugin/runner'
import { findCluster } from '#collect/find-cluster.ts'
import type { DirectorSource } from '#load/file/directors.ts'
import { readCluster } from '#load/file/read-cluster.ts'
import { directorsOptions } from '#load/options/directors-options.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { validateCalls } from '../objects/validate-plan.ts'
import { nameRequest } from './allowed.ts'
import { writeTrialSite } from './own-keys.ts'
import type { ClusterHosts } from './plan-undo.ts'
import type { SshSetupTarget } from './script.ts'

/** What the command needs from the program around it. */
export interface SetupDependencies {
  readonly checks: readonly Check[]
  readonly probes: Probes
}

/**
 * Queries the directors of a site file for all hosts that need the agent. `login` is the user of --login.
 * The result `isIncomplete` if no director has sent its `description`, and none has a local `copy` of its keepalived.conf.
 */
export async function queryClusterHosts(
  path: string,
  login: string | undefined,
  { checks, probes }: SetupDependencies,
  deadline: Deadline,
): Promise<ClusterHosts<SshSetupTarget>> {
  const asLogin: string[] = login === undefined ? [] : [`User=${login}`]
  const options = { ...defaultsOf(directorsOptions), site: path, ssh: true }
  const { site } = await readCluster(options, probes, deadline)
  const ask = async (using: Probes): Promise<readonly DirectorSource[]> =>
    (await findCluster({ ...options, 'ssh-option': asLogin }, { probes: using, deadline })).sources
  let sources = await ask(probes)
  // Try again with the login of the administrator: the restricted key only has the options and host keys of the last setup.
  // `runAsAdmin` is set if the first query has used that login already.
  if (countSilent(sources) > 0 && login === undefined && probes.runAsAdmin === undefined) {
    const asAdmin = await ask(withoutRestrictedKey(probes))
    if (countSilent(asAdmin) < countSilent(sources)) sources = asAdmin
  }
  return {
    isIncomplete: sources.every(({ copy, description }) => (copy ?? description) === undefined),
    targets: listTargets(sources, site, new Map(checks.map(check => [check.name, check]))),
    files: sources.flatMap(({ description }) => description?.file ?? []),
  }
}

function countSilent(sources: readonly DirectorSource[]): number {
  return sources.filter(({ description }) => description === undefined).length
}

/** Hides the files of the setup, so that ssh uses the login of the administrator, as before the first setup. */
function withoutRestrictedKey(probes: Probes): Probes {
  return {
    ...probes,
    describeFile: async path =>
      path.startsWith(`${setupDirectory}/`) ? failure('missing', 'it is hidden') : probes.describeFile(path),
  }
}

/** Lists the hosts that need the agent, each with its check calls and the options that its key must allow. */
export function listTargets(
  sources: readonly DirectorSource[],
  site: Site,
  checks: Checks,
): SshSetupTarget[] {
  const plan = makeClusterPlan(sources, site)
  validateCalls(plan, checks)
  const servicesOf = Map.groupBy(plan.services, ({ host }) => host)
  return plan.hosts.flatMap(({ name, kind, address, local }) => {
    // A service with a `command` runs in the agent. Any other one runs on the monitoring host.
    const calls = (servicesOf.get(name) ?? []).flatMap(({ call, command }) => (call && command ? call : []))
    if (calls.length === 0) return []
    // A director may send test requests to its own services. The key must allow each of them with all its arguments.
    const requests = (local?.requests ?? []).flatMap(({ agentCall: call }) =>
      call ? nameRequest(wordsOf(call, checkOf(call, checks))) : [],
    )
    return {
      name,
      isDirector: kind === 'director',
      address,
      port: findOwnPort(name, site),
      trialSite: writeTrialSite(name, site),
      allowed: [...new Set(calls.flatMap(listRiskyOptions)), ...requests],
      calls: calls.map(call => writeCall(call, checks)),
    }
  })
}
