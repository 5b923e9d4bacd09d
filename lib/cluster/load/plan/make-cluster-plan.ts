/**
 * Adds the services of the cluster tool to the plan: the list of hosts and services for the monitoring system.
 * These are Cluster (`whole`), Clients and Redundancy (`questions`), Failover and Certificates. Intervals are in seconds.
 */

import { namesOf } from '@lvs/host/data'
import {
  addDirectRequests,
  type CheckCall,
  callOfDescription,
  completeService,
  dropSwitchedOff,
  makePlan,
  nameClusterHost,
  type Plan,
  type PlanHost,
  type PlanService,
} from '@lvs/objects/plan'
import type { Site } from '@lvs/objects/site'
import { alarmCount } from '#wire/alarm-state.ts'
import type { DirectorSource } from '../file/directors.ts'
import { describeSkippedOptions } from '../file/site-options.ts'
import type {
  ClusterHost,
  ClusterPlan,
  ClusterService,
  PlanAlarmServices,
  PlanReminder,
} from './cluster-plan.ts'
import { addLocalCalls } from './local-calls.ts'

/**
 * Decides what the cluster tool monitors: the single checks of makePlan(), and the services for the whole cluster.
 * @param files the options with which check_lvs_cluster finds the cluster; without them, it gets no service
 * @param earlier the names of the hosts of an earlier plan, which stay the same
 * @param isForRun true if the plan is run at once, and not written to files. The real servers may then be planned on demand
 * @throws UserError
 */
export function makeClusterPlan(
  sources: readonly DirectorSource[],
  site: Site,
  files?: CheckCall['options'],
  earlier?: ReadonlySet<string>,
  isForRun = false,
): ClusterPlan {
  const plan: Plan = makePlan(sources, site, earlier, isForRun)
  const { directors } = plan
  const related = plan.hosts.map((host, at): ClusterHost => {
    // The hosts of a plan begin with the directors, in the same order.
    const director = directors[at]
    if (director !== undefined) return { ...host, description: callOfDescription(director.given, site) }
    return host.kind === 'VIP' ? { ...host, parents: namesOf(directors) } : host
  })
  const hosts: ClusterHost[] = addLocalCalls(related, directors, plan, site)
  const services: ClusterService[] = addDirectRequests(plan, site)
  const whole = files && planWhole(files, hosts, site)
  const failover = files && planFailover(files, hosts, site)
  return {
    ...plan,
    hosts,
    services,
    whole,
    failover: whole && failover && completeService({ ...failover, host: whole.host }, site),
    ...planAlarms(whole, services, site),
    notes: [...plan.notes, ...describeSkippedOptions(site)],
  }
}

/** Plans the service Cluster. The other services for the whole cluster are derived from it. */
function planWhole(options: CheckCall['options'], hosts: readonly PlanHost[], site: Site): PlanService {
  const host: string = nameClusterHost(hosts, site)
  const call = { check: 'check_lvs_cluster', options }
  return completeService({ host, name: 'Cluster', groups: [], call }, site)
}

const serviceNames = { clients: 'Clients', redundancy: 'Redundancy' } as const

/** Plans the services that notify about the whole cluster and about certificates. `services` are those of the single checks. */
function planAlarms(
  whole: PlanService | undefined,
  services: readonly PlanService[],
  site: Site,
): Pick<ClusterPlan, 'questions' | 'certificates'> {
  if (whole === undefined) return { questions: [] }
  // The output returns in the next command line, so it must be plain.
  const { output: _, verbose: _verbose, ...options } = whole.call?.options ?? {}
  // If a test request has thresholds for its certificate, the service Certificates reports an expiry, and the others ignore it.
  if (!services.some(({ call }) => call?.options.certificate !== undefined))
    return { questions: planQuestions(whole, options, site) }
  return {
    questions: planQuestions(whole, { ...options, certificates: 'ignore' }, site),
    certificates: planCertificates(whole, options, site),
  }
}

/** Plans the services Clients and Redundancy, which notify instead of the single checks. */
function planQuestions(whole: PlanService, options: CheckCall['options'], site: Site): PlanAlarmServices[] {
  return (['clients', 'redundancy'] as const).map(about => {
    const { contacts, period, check: ownSchedule } = site.notify[about] ?? {}
    const check = { ...site.check, ...ownSchedule }
    const make = (name: string, own: CheckCall['options']) => ({
      ...whole,
      name,
      call: { check: 'check_lvs_cluster', options: { ...own, about } },
    })
    const numbered = Array.from({ length: alarmCount - 1 }, (_, at) =>
      make(`${serviceNames[about]} ${at + 2}`, { alarm: `${at + 2}` }),
    )
    // A numbered service (Clients 2) only reports what the main one has confirmed, so it runs often and needs no retry.
    const minGap = Math.min(check.interval, check.retry)
    return {
      services: [
        { ...make(serviceNames[about], options), ...check },
        ...numbered.map(each => ({ ...each, interval: minGap, retry: minGap, attempts: 1 })),
      ],
      contacts,
      period,
    }
  })
}

/**
 * The factor by which the services Failover and Certificates run less often.
 * Each run queries all agents, but a failover risk comes with a change and lasts. So does an old certificate.
 */
const slowdown = 10

/**
 * Plans the service Certificates, whose name is in the subject of a notification.
 * No client is affected yet, so it notifies the contacts of `Redundancy`.
 */
function planCertificates(
  whole: PlanService,
  options: CheckCall['options'],
  { check, notify }: Site,
): PlanReminder {
  const { contacts, period } = notify.redundancy ?? {}
  return {
    ...whole,
    name: 'Certificates',
    call: { check: 'check_lvs_cluster', options: { ...options, certificates: 'only' } },
    interval: check.interval * slowdown,
    retry: Math.max(check.interval, check.retry),
    repeat: 86_400,
    contacts,
    period,
  }
}

/**
 * Plans the service that simulates every single failure. One director has no failover.
 * `files` are the options with which a check finds the cluster.
 */
function planFailover(
  files: CheckCall['options'],
  hosts: readonly PlanHost[],
  { check, options }: Site,
): Omit<PlanService, 'host'> | undefined {
  if (hosts.filter(({ kind }) => kind === 'director').length < 2) return undefined
  // The check queries the same hosts. It finds the other options of check_lvs_cluster in the site file.
  const { timeout } = dropSwitchedOff({ ...options.check_lvs_cluster, ...options.check_lvs_failover })
  return {
    name: 'Failover',
    groups: [],
    call: { check: 'check_lvs_failover', options: { ...files, ...(timeout !== undefined && { timeout }) } },
    interval: check.interval * slowdown,
    // The retries must outlast a failover or a reload.
    retry: Math.max(check.interval, check.retry),
  }
}
