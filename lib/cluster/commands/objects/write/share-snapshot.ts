import type { Site } from '#site/file/site.ts'
import type { Plan, PlanService } from '#site/plan/plan.ts'

type CheckPace = Site['check']

/**
 * Lets all services that would log in share one look. `Clients` always takes a new one, so nothing delays its alarms.
 * `Cluster` does too if it runs more often.
 */
export function shareSnapshot(plan: Plan, { check, share, transport }: Site): Plan {
  const { whole, questions, services, configuration, standby, failover, certificates } = plan
  const paceOf = ({ interval, retry, attempts }: PlanService): CheckPace => ({
    interval: interval ?? check.interval,
    retry: retry ?? check.retry,
    attempts: attempts ?? check.attempts,
  })
  const [clients] = questions[0]?.services ?? []
  if (!share || whole === undefined || clients === undefined) return plan
  const period: number = Math.min(paceOf(clients).interval, check.interval)
  // The next look may begin a little late, and takes some seconds.
  const seconds: number = Math.ceil((period * 7) / 6)
  const follow = (service: PlanService): PlanService => ({ ...service, shared: { seconds, isNew: false } })
  const lead = (service: PlanService): PlanService => ({ ...service, shared: { seconds, isNew: true } })
  const notify = (service: PlanService): PlanService => {
    const pace = service === clients ? undefined : catchUp(paceOf(service), period)
    return pace === undefined ? lead(service) : { ...follow(service), ...pace }
  }
  // The question for the version of NRPE starts no agent.
  const asksAgent = ({ call, command }: PlanService): boolean =>
    command !== undefined || (call === undefined && transport === 'ssh')
  return {
    ...plan,
    whole: period < paceOf(clients).interval ? lead(whole) : follow(whole),
    configuration: configuration && follow(configuration),
    standby: standby && follow(standby),
    failover: failover && follow(failover),
    certificates: certificates && { ...certificates, ...follow(certificates) },
    services: services.map(each => (asksAgent(each) ? follow(each) : each)),
    questions: questions.map(question => ({
      ...question,
      services: question.services.map((each, at) => (at === 0 ? notify(each) : each)),
    })),
  }
}

/**
 * A pace at which a service that reads the looks of another alarms no later than with looks of its own. It reads more often,
 * and its retries make up for the time that a look has waited. undefined if they would need less than half their time.
 * @param period seconds between two looks
 */
function catchUp({ interval, retry, attempts }: CheckPace, period: number): Partial<CheckPace> | undefined {
  const spare: number = interval - period
  const often: number = Math.max(spare, Math.min(retry, interval))
  const shorter: number = often === spare ? retry : Math.floor(retry - (often - spare) / (attempts - 1))
  return spare >= 0 && shorter >= retry / 2 ? { interval: often, retry: shorter } : undefined
}
