import type { AddressIndex } from '../site/address-index.ts'
import type { Report } from '../wire/answer.ts'
import type { VirtualService } from '../wire/layout.ts'

/** The real servers and VIPs that some problem points to. Real servers that it names come first. */
export function findSuspects(reports: readonly Report[], index: AddressIndex): string[] {
  const subjects = reports.flatMap(report =>
    report.problems.map(problem =>
      index.findSubjects(report, problem.about ?? index.readMentions(problem.mentions)),
    ),
  )
  const behind = subjects.flatMap(({ servers, services = [] }) =>
    servers !== undefined ? [] : [...services].flatMap(service => listHosts(service, index)),
  )
  return [...new Set([...subjects.flatMap(({ servers = [] }) => [...servers]), ...behind])]
}

/** The VIP and the real servers of a service. */
export function listHosts(service: VirtualService | undefined, index: AddressIndex): string[] {
  return service === undefined ? [] : [service.vip ?? [], index.serversOf(service)].flat()
}
