/** Small clusters from the text of their files. */
import { readConfig } from '../../../../lib/host/keepalived-conf/read.ts'
import type {
  Event,
  SimulatedCluster,
  SimulatedDirector,
  TrackerRef,
} from '../../../../lib/host/simulation/cluster-state.ts'
import type { VipFailoverResult } from '../../../../lib/host/simulation/vrrp/failover-result.ts'
import { simulateHealthyStart } from '../../../../lib/host/simulation/vrrp/settle.ts'
import { simulateEvent } from '../../../../lib/host/simulation/vrrp/simulate-event.ts'
import { sourcesOf } from '../../../support/config-sources.ts'

export const vip = '192.0.2.10'
export const check: TrackerRef = { kind: 'script', name: 'check' }

/** `;` ends a line. */
export function read(text: string, version = '2.2.7'): SimulatedDirector['model'] {
  const lines = text
    .replaceAll(/ *([{}]) */g, (_, brace) => (brace === '{' ? ' {\n' : '\n}\n'))
    .replaceAll(/; */g, '\n')
  return readConfig(sourcesOf(`${lines.replaceAll(/\n+/g, '\n')}\n`), { configId: 'lvs', version }).model
}

/** Later lines replace the interface and the VRID. */
export function instance(priority: number, lines = '', number = 1): string {
  const vips = `virtual_ipaddress { 192.0.2.${9 + number} }`
  return `vrrp_instance VI_${number} { interface eth0; virtual_router_id ${number}; priority ${priority}; ${vips} ${lines} }`
}

export function script(lines = '', name = 'check'): string {
  return `vrrp_script ${name} { script "/bin/${name} --password hunter2"; ${lines} }`
}

export const tracking = 'track_script { check }'

/** The healthy state of lvs1, lvs2 and so on. */
export function start(texts: readonly string[], version?: string): SimulatedCluster {
  return simulateHealthyStart(
    texts.map((text, at) => ({ name: `lvs${at + 1}`, model: read(text, version), addresses: [] })),
  ).after
}

export function alter(
  { directors }: SimulatedCluster,
  name: string,
  change: Partial<SimulatedDirector>,
): SimulatedCluster {
  return { directors: directors.map(each => (each.name === name ? { ...each, ...change } : each)) }
}

/** What happens to the first VIP. */
export function follow(situation: SimulatedCluster, event: Event): VipFailoverResult | undefined {
  return simulateEvent(situation, event).vips.find(({ vips }) => vips.includes(vip))
}
