import { aQuarterOf8, ifTheyReachIt } from '../clients.ts'
import { isComplete, startService, stopService } from '../cluster.ts'
import type { Fault } from '../fault.ts'
import { addressOf, vips } from '../network.ts'

const [rip, rip6] = [addressOf('r1'), addressOf('r1', 6)]

/** The health checks pass: they use the own address of the real server. */
export const fault: Fault = {
  title: 'the service of a real server listens only on the own addresses of the server, not on the VIPs',
  kind: 'real server',
  cause: [
    {
      on: 'r1',
      run: `${stopService}${startService(rip)}mv /run/service.pid /run/other.pid\n${startService(rip6)}`,
    },
    // The directors notice that the service is running again.
    { on: 'd1', run: 'sleep 4' },
    { on: 'd1', until: isComplete },
    { on: 'd2', until: isComplete },
  ],
  seen: [
    {
      by: 'real server r1',
      rule: 'service-not-on-vip',
      state: 'CRITICAL',
      names: [rip, vips.web],
      within: 3,
    },
    {
      by: 'web IPv4',
      rule: 'vip-failed',
      state: 'CRITICAL',
      names: [aQuarterOf8, 'all 4 real servers'],
      advice: `check_lvs_realserver --firewall --vip ${vips.web} -p 80`,
      within: 3,
    },
    {
      by: 'web IPv6',
      rule: 'connections-failed',
      state: 'CRITICAL',
      names: [aQuarterOf8],
      within: 3,
    },
    {
      by: 'with sorry server',
      rule: 'connections-failed',
      state: 'CRITICAL',
      names: [`${vips.web}:8000`],
      within: 3,
    },
    {
      by: 'by tunnel',
      rule: 'connections-failed',
      state: 'CRITICAL',
      names: [`${vips.web}:8082`],
      within: 3,
    },
  ],
  maySpeak: ifTheyReachIt('refused'),
  reader: { byHand: 'fix' },
  fix: [{ on: 'r1', run: `${stopService}kill $(cat /run/other.pid)\nsleep 0.5\n${startService()}` }],
}
