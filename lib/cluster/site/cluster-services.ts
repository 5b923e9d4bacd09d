import { alarmCount } from '../wire/memory.ts'
import { type Call, dropSwitchedOff } from './call.ts'
import type { PlanHost, PlanQuestion, PlanService } from './plan.ts'
import type { Site } from './site.ts'

const names = { clients: 'Clients', redundancy: 'Redundancy' } as const

/**
 * The services that notify about the whole cluster. Those about clients always do: the single checks depend on hosts and
 * acknowledgements that may hide an outage.
 */
export function planQuestions(whole: PlanService, site: Site): PlanQuestion[] {
  const asked = site.alarms === 'cluster' ? (['clients', 'redundancy'] as const) : (['clients'] as const)
  // The output returns in the next command line, so it must be plain.
  const { output: _, verbose: _verbose, ...options } = whole.call?.options ?? {}
  return asked.map(about => {
    const { contacts, period, check: pace } = site.notify[about] ?? {}
    const check = { ...site.check, ...pace }
    const make = (name: string, own: Call['options']) => ({
      ...whole,
      name,
      call: { check: 'check_lvs_cluster', options: { ...own, about } },
    })
    const numbered = Array.from({ length: alarmCount - 1 }, (_, at) =>
      make(`${names[about]} ${at + 2}`, { alarm: `${at + 2}` }),
    )
    // The main service has confirmed what a numbered one reports.
    const often = Math.min(check.interval, check.retry)
    return {
      services: [
        { ...make(names[about], options), ...check },
        ...numbered.map(each => ({ ...each, interval: often, retry: often, attempts: 1 })),
      ],
      contacts,
      period,
    }
  })
}

/** Each run asks all agents, but a weakness comes with a change and lasts. */
const slowdown = 10

/**
 * The service that plays every single failure. One director has no failover.
 * @param files the options with which a check finds the cluster
 */
export function planFailover(
  files: Call['options'],
  hosts: readonly PlanHost[],
  { check, options }: Site,
): Omit<PlanService, 'host'> | undefined {
  if (hosts.filter(({ kind }) => kind === 'director').length < 2) return undefined
  // It asks the same hosts. It finds the other options of check_lvs_cluster in the site file.
  const { timeout } = dropSwitchedOff({ ...options.check_lvs_cluster, ...options.check_lvs_failover })
  return {
    name: 'Failover',
    groups: [],
    call: { check: 'check_lvs_failover', options: { ...files, ...(timeout !== undefined && { timeout }) } },
    interval: check.interval * slowdown,
    // It must outlast a failover or a reload.
    retry: Math.max(check.interval, check.retry),
  }
}
