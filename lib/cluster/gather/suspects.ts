import type { Atlas } from '../address-index.ts'
import type { Report, VirtualService } from '../facts.ts'

/** The real servers and VIPs that some problem points to. Real servers that it names come first. */
export function findSuspects(reports: readonly Report[], atlas: Atlas): string[] {
  const subjects = reports.flatMap(report =>
    report.problems.map(problem => atlas.findSubjects(report, problem)),
  )
  const behind = subjects.flatMap(({ servers, services }) =>
    servers.size > 0 ? [] : [...services].flatMap(service => listHosts(service, atlas)),
  )
  return [...new Set([...subjects.flatMap(({ servers }) => [...servers]), ...behind])]
}

/** The VIP and the real servers of a service. */
export function listHosts(service: VirtualService | undefined, atlas: Atlas): string[] {
  return service === undefined ? [] : [service.vip ?? [], atlas.serversOf(service)].flat()
}
