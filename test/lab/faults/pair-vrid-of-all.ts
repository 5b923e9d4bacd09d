import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import { servicesMayFail } from '../failover.ts'
import type { Fault } from '../fault.ts'

/**
 * The directors ignore each other's adverts. After the fix no director announces the VIPs, because the first one never
 * stopped being MASTER. So hosts that use the second one must forget its MAC.
 */
export const fault: Fault = {
  title: 'virtual_router_id differs between the directors, and both become MASTER',
  kind: 'configuration',
  cause: [edit('d2', 's/virtual_router_id 5/virtual_router_id 6/'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'pair',
      rule: 'pair-vrid',
      state: 'CRITICAL',
      names: ['virtual_router_id 51', '61'],
      within: 3,
    },
    {
      by: 'conflict',
      rule: 'split-brain',
      state: 'CRITICAL',
      names: ['d1', 'd2'],
      within: 15,
    },
  ],
  maySpeak: servicesMayFail,
  reader: { byHand: 'fix' },
  fix: [
    ...restore('d2'),
    copyToMonitor,
    ...(['m', 'n1'] as const).map(on => ({ on, run: 'ip neigh flush dev eth0' })),
  ],
}
