/** The plan of `--classic`: the six checks, and the service of the cluster tool that compares the directors. */

import { namesOf } from '@lvs/host/data'
import {
  type CheckCall,
  type Checks,
  callOfDescription,
  completeService,
  dropSwitchedOff,
  makePlan,
  nameClusterHost,
  type Plan,
  type PlanService,
  planSixChecks,
  type SixChecksPlan,
  valuesOf,
  writeDirector,
} from '@lvs/objects/plan'
import { emptySite, type Site } from '@lvs/objects/site'
import { quoteWords } from '@lvs/plugin/text'
import type { DirectorSource } from '#load/file/directors.ts'
import { agentCommands } from '#load/options/agent-commands.ts'
import { type GeneratedFingerprint, writeGenerated } from '#load/options/generated-option.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { describeCluster } from '#load/plan/plan-layout.ts'
import { validateCalls, validatePlan } from '../validate-plan.ts'
import { secondsOf } from '../write/agent-commands.ts'

/** The attempts of the service Configuration. They are many, because a change reaches the directors one after the other. */
const changeAttempts: number = 10

/** How the files are generated again. */
export interface Regeneration {
  readonly format: GeneratedFingerprint['format']
  /** Returns the command line for directors with these names and addresses. */
  writeCommand(directors: readonly string[]): string
}

/**
 * Returns the hosts, services and NRPE commands. Each director also gets a command that describes its configuration.
 * @param earlierHosts the names in the files of an earlier run
 * @throws UserError
 */
export function planClassic(
  { site, sources }: { readonly site: Site; readonly sources: readonly DirectorSource[] },
  regeneration: Regeneration,
  checks: Checks,
  earlierHosts?: ReadonlySet<string>,
): SixChecksPlan {
  const base: Plan = makePlan(sources, site, earlierHosts)
  // A setting that names a host which is gone is no error here: planSixChecks() has a note about it.
  const mismatches = base.mismatches.filter(({ isAboutNames }) => !isAboutNames)
  const withoutHostSettings: Site = {
    ...site,
    systems: {},
    nrpe: { ...site.nrpe, ports: {} },
    ssh: emptySite.ssh,
  }
  validatePlan({ ...base, mismatches }, withoutHostSettings, checks)
  const plan: SixChecksPlan = planSixChecks(base, site)
  validateCalls(plan, checks)
  // No service runs these NRPE commands: Configuration calls them. `--call` says which keepalived to describe, if the site does.
  const descriptionCommands = plan.directors.map(({ name: host, given }): PlanService => {
    const words: string[] = callOfDescription(given, site)
    const call: string[] = words.length === 0 ? [] : [quoteWords(words)]
    const options = { agent: true, timeout: `${secondsOf(site)}`, call, describe: true } as const
    return {
      host,
      name: 'Description',
      groups: [],
      command: agentCommands.describe,
      call: { check: 'check_lvs_cluster', options },
    }
  })
  return {
    ...plan,
    services: [...plan.services, planConfiguration(base, sources, site, regeneration)],
    commands: [...plan.commands, ...descriptionCommands],
  }
}

/**
 * Plans the service Configuration, which compares the directors with each other and with the generated files (`generated`).
 * It reads neither the site file nor a copy, so its options contain all that it needs.
 */
function planConfiguration(
  plan: Plan,
  sources: readonly DirectorSource[],
  site: Site,
  { format, writeCommand }: Regeneration,
): PlanService {
  // `generated` is a fingerprint of the cluster. The service must get the same one without the site file, so defaults are used.
  const defaultSite: Site = { ...emptySite, cluster: site.cluster }
  const namedSources = sources.map((source, at): DirectorSource => {
    const { name, address } = plan.directors[at] ?? {}
    return { ...source, given: { ...source.given, name, address } }
  })
  const config: string[] = plan.directors.map(director => writeDirector(director, site))
  // The user accepts a difference with the option `state` of check_keepalived_config. Its rules `pair-*` compare directors.
  const { state = [] } = dropSwitchedOff(site.options.check_keepalived_config)
  const { timeout } = dropSwitchedOff(site.options.check_lvs_cluster)
  const options: CheckCall['options'] = {
    configuration: true,
    config,
    ...(site.cluster !== emptySite.cluster && { cluster: site.cluster }),
    state: valuesOf(state).filter(each => each.startsWith('pair-')),
    ...(timeout && { timeout }),
    generated: writeGenerated(
      format,
      describeCluster(makeClusterPlan(namedSources, defaultSite), namedSources, defaultSite),
    ),
    regenerate: writeCommand(config),
  }
  const call: CheckCall = { check: 'check_lvs_cluster', options }
  return {
    ...completeService(
      { host: nameClusterHost(plan.hosts, site), name: 'Configuration', groups: [], call },
      site,
    ),
    call,
    // `call` above undoes the options that completeService() adds. While one of `agents` is down, the service does not notify.
    retry: site.check.interval,
    attempts: changeAttempts,
    agents: namesOf(plan.directors),
  }
}
