import type { Plan, PlanService } from '#site/plan/plan.ts'

/**
 * Adds the service that notices a change on the directors. The services that report all faults learn about it too.
 * @param generated the value of --generated
 */
export function watchConfiguration(plan: Plan, generated: string): Plan {
  const { whole, questions } = plan
  if (whole === undefined) return plan
  const add = (service: PlanService, more = {}): PlanService => ({
    ...service,
    call: { check: 'check_lvs_cluster', options: { ...service.call?.options, ...more, generated } },
  })
  const isRedundancy = ({ call }: PlanService) =>
    call?.options.about === 'redundancy' && call.options.alarm === undefined
  return {
    ...plan,
    whole: add(whole),
    questions: questions.map(question => ({
      ...question,
      services: question.services.map(each => (isRedundancy(each) ? add(each) : each)),
    })),
    configuration: add({ ...whole, name: 'Configuration' }, { configuration: true }),
  }
}
