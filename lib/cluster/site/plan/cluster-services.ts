import { alarmCount } from '#wire/memory.ts'
import type { Site } from '../file/site.ts'
import { type Call, dropSwitchedOff } from '../options/call.ts'
import type { Plan, PlanHost, PlanQuestion, PlanReminder, PlanService } from './plan.ts'

const names = { clients: 'Clients', redundancy: 'Redundancy' } as const

/** @param services those of the single checks */
export function planAlarms(
  whole: PlanService | undefined,
  services: readonly PlanService[],
  site: Site,
): Pick<Plan, 'questions' | 'certificates'> {
  if (whole === undefined) return { questions: [] }
  // The output returns in the next command line, so it must be plain.
  const { output: _, verbose: _verbose, ...options } = whole.call?.options ?? {}
  if (!services.some(({ call }) => call?.options.certificate !== undefined))
    return { questions: planQuestions(whole, options, site) }
  return {
    questions: planQuestions(whole, { ...options, certificates: 'ignore' }, site),
    certificates: planCertificates(whole, options, site),
  }
}

/**
 * The services that notify about the whole cluster. Those about clients always do: the single checks depend on hosts and
 * acknowledgements that may hide an outage.
 */
function planQuestions(whole: PlanService, options: Call['options'], site: Site): PlanQuestion[] {
  const asked = site.alarms === 'cluster' ? (['clients', 'redundancy'] as const) : (['clients'] as const)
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

/** Each run asks all agents, but a weakness comes with a change and lasts. So does an old certificate. */
const slowdown = 10

/** Its name is in the subject of a mail. Nobody is hurt yet, so it notifies the contacts of `Redundancy`. */
function planCertificates(
  whole: PlanService,
  options: Call['options'],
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
