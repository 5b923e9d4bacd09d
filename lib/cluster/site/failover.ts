import { type Call, dropSwitchedOff } from './call.ts'
import type { PlanHost, PlanService } from './plan.ts'
import type { Site } from './site.ts'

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
