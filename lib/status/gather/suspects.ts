import { Atlas } from '../atlas.ts'
import type { Layout, Report } from '../facts.ts'

/** The real servers and VIPs that some problem points to. Real servers that it names come first. */
export function findSuspects(reports: readonly Report[], layout: Layout): string[] {
  const atlas = new Atlas(layout)
  const subjects = reports.flatMap(report =>
    report.problems.map(problem => atlas.findSubjects(report, problem)),
  )
  const behind = subjects.flatMap(({ servers, services }) =>
    servers.size > 0
      ? []
      : [...services].flatMap(service => [service.vip ?? [], atlas.serversOf(service)].flat()),
  )
  return [...new Set([...subjects.flatMap(({ servers }) => [...servers]), ...behind])]
}
