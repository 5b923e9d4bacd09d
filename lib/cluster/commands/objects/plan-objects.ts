import type { CheckCall, Checks } from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import type { DirectorSource } from '#load/file/directors.ts'
import { monitoringSystems, writeGenerated } from '#load/options/generated-option.ts'
import type { ClusterPlan, ClusterService } from '#load/plan/cluster-plan.ts'
import { keepFormerContacts } from '#load/plan/former-contacts.ts'
import { makeClusterPlan } from '#load/plan/make-cluster-plan.ts'
import { describeCluster } from '#load/plan/plan-layout.ts'
import type { Format } from './files.ts'
import { validatePlan } from './validate-plan.ts'

/**
 * Plans and validates the hosts and services that the files of a format contain.
 * @param clusterOptions the options with which check_lvs_cluster finds the same cluster
 * @param earlierHosts the names in the files of an earlier run
 * @throws UserError
 */
export function planObjects(
  format: Format,
  { site, sources }: { readonly site: Site; readonly sources: readonly DirectorSource[] },
  clusterOptions: CheckCall['options'],
  checks: Checks,
  earlierHosts?: ReadonlySet<string>,
): ClusterPlan {
  const plan: ClusterPlan = keepFormerContacts(
    makeClusterPlan(sources, site, clusterOptions, earlierHosts),
    site,
  )
  validatePlan(plan, site, checks)
  const system = monitoringSystems.find(system => system === format)
  return system === undefined
    ? plan
    : watchConfiguration(plan, writeGenerated(system, describeCluster(plan, sources, site)))
}

/**
 * Adds the service Configuration, which notices a change on the directors. Two more services get --generated:
 * that of the whole cluster (`whole`), and Redundancy without its numbered services, which have the option `alarm`.
 * @param generated the value of --generated: a fingerprint of the cluster for which the files were made
 */
export function watchConfiguration(plan: ClusterPlan, generated: string): ClusterPlan {
  const { whole, questions } = plan
  if (whole === undefined) return plan
  const add = (service: ClusterService, more = {}): ClusterService => ({
    ...service,
    call: { check: 'check_lvs_cluster', options: { ...service.call?.options, ...more, generated } },
  })
  const isRedundancy = ({ call }: ClusterService) =>
    call?.options.about === 'redundancy' && call.options.alarm === undefined
  return {
    ...plan,
    whole: add(whole),
    questions: questions.map(question => ({
      ...question,
      services: question.services.map(service => (isRedundancy(service) ? add(service) : service)),
    })),
    configuration: add({ ...whole, name: 'Configuration' }, { configuration: true }),
  }
}
