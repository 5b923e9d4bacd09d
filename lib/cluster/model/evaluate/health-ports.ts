/**
 * Reports a real server on which nothing listens at the port of a health check. Its agent may not know the health checks, so it
 * only lists its closed ports (`observed.closed`). They are compared here with the configuration of the directors.
 */

import { isTcpChecker } from '@lvs/checks/facts'
import { reportHealthPorts } from '@lvs/checks/rules'
import { uniq } from 'es-toolkit/array'
import type { Facts } from '../facts.ts'
import type { Problem } from '../problem.ts'
import { reportAs } from './report-as.ts'

export function judgeHealthPorts(facts: Facts): Problem[] {
  const reports = facts.snapshot.reports.filter(({ observed }) => observed?.closed !== undefined)
  return [...Map.groupBy(reports, ({ host }) => host)].flatMap(([host, own]) => {
    if (facts.findings.some(each => each.host === host && each.rule === 'health-port-closed')) return []
    const closed = own.flatMap(({ observed }) => observed?.closed ?? [])
    const found = facts.services.flatMap(service => {
      const checks = service.servers.flatMap(({ address, checks = [] }) =>
        checks.filter(check => isTcpChecker(check) && check.address === address),
      )
      const asked = closed.filter(end =>
        checks.some(each => each.address === end.address && each.port === end.port),
      )
      return asked.length === 0 ? [] : { service, asked }
    })
    if (found.length === 0) return []
    const about = {
      vips: uniq(found.flatMap(({ service }) => service.vip ?? [])),
      services: found.map(({ service }) => service.key),
    }
    return reportAs(
      'check_lvs_realserver',
      host,
      [
        reportHealthPorts(
          found.flatMap(({ asked }) => asked),
          about,
        ),
      ],
      facts,
    )
  })
}
