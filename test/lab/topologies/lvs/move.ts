import { awaitDirector, isMaster, reloadKeepalived, type Step } from './cluster.ts'
import { addressOf, configFile, type DirectorName, type HostName } from './network.ts'

/** Moves all VIPs to d2: it gets a higher priority than d1, and loads its configuration. */
export const moveToSecond: readonly Step[] = [prioritize(100, 200), ...untilHeld('d2')]
/** Moves them back. */
export const moveBack: readonly Step[] = [prioritize(200, 100), ...untilHeld('d1')]

/** Waits until a director holds all VIPs, and other hosts have received its gratuitous ARP. */
function untilHeld(on: DirectorName): readonly Step[] {
  return [awaitDirector(on, isMaster), { [on]: 'sleep 0.5' }]
}

function prioritize(from: number, to: number): Step {
  return { d2: `sed -i 's/priority ${from}/priority ${to}/' ${configFile}\n${reloadKeepalived}` }
}

/** The hosts that answer the monitoring host learn its MAC. A switch that floods nothing to it would keep their questions from it. */
export function meetMonitor(family: 4 | 6): Step {
  const answering: readonly HostName[] = ['d1', 'd2', 'r1', 'r2', 'r3', 'r4']
  return { m: answering.map(each => `ping -q -c 1 ${addressOf(each, family)} >/dev/null`).join('\n') }
}
