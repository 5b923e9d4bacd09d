/** Compares the tunnels that the directors use with those that each real server can decapsulate. */

import { judgeUnpacking } from '@lvs/checks/rules'
import type { Finding } from '#rules/findings.ts'
import type { Facts } from '../facts.ts'
import { indexTunnels } from '../normalize/tunnels.ts'
import type { Problem } from '../problem.ts'
import { reportAs } from './report-as.ts'

/** Reports the real servers that cannot decapsulate the tunnels which the directors use (`sent`). */
export function judgeTunnels(facts: Facts): Problem[] {
  return [...indexTunnels(facts.snapshot, facts)].flatMap(([host, { sent, devices, ports, absent }]) => {
    const findings: Finding[] = sent.flatMap(traffic => judgeUnpacking(traffic, devices, ports, absent))
    return reportAs('check_lvs_realserver', host, findings, facts)
  })
}
