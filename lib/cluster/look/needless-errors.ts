import type { Gathered } from '../agent/run-check.ts'

/** An agent does not know whether the requests of the monitoring host fail. The last error of a program only stays if they do. */
export function dropNeedlessErrors(gathered: Gathered): Gathered {
  const { reports, views, direct = [] } = gathered
  const failing = new Set([
    ...reports.flatMap(({ check, problems }) =>
      check === 'check_vip_service' ? problems.flatMap(({ about }) => about?.services ?? []) : [],
    ),
    ...direct.flatMap(({ key, problem }) => (problem === undefined ? [] : key)),
  ])
  return {
    ...gathered,
    views: views.map(view =>
      view.programs === undefined
        ? view
        : {
            ...view,
            programs: view.programs.map(({ error, ...program }) =>
              program.services.some(key => failing.has(key)) ? { ...program, error } : program,
            ),
          },
    ),
  }
}
