import type { AddressIndex } from '../address-index.ts'
import { readData } from '../diagnose/statements.ts'
import type { Layout, Report, VirtualService } from '../facts.ts'

/** The real servers and VIPs that some problem points to. Real servers that it names come first. */
export function findSuspects(reports: readonly Report[], layout: Layout, index: AddressIndex): string[] {
  const subjects = reports.flatMap(report =>
    report.problems.map(problem =>
      index.findSubjects(report, readData(problem, report.check, { layout, index }).about),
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
