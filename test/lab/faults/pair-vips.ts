import { isNewer } from '../../../lib/parsers/keepalived/version.ts'
import { copyToMonitor, edit, reload, restore } from '../edits.ts'
import type { FaultByVersion } from '../fault.ts'

const rejected = {
  by: 'director d2',
  rule: 'log-errors',
  state: 'CRITICAL',
  names: ['VI_WEB', 'VIPs'],
  within: 8,
} as const

/**
 * The other director does not take this VIP in a failover. Until 2.3.2 it also rejects the adverts. Later versions accept them, and
 * the check on the director only advises to compare both files.
 */
export const fault: FaultByVersion = version => ({
  title: 'only one director has a VIP in its configuration',
  kind: 'configuration',
  cause: [edit('d2', '/192.0.2.11.24/d'), reload('d2'), copyToMonitor],
  seen: [
    {
      by: 'pair',
      rule: 'pair-vips',
      state: 'CRITICAL',
      names: ['VI_WEB', '192.0.2.11'],
      within: 3,
    },
    { by: 'config d2', rule: 'vip-in-no-instance', state: 'WARNING', names: ['192.0.2.11:443'], within: 5 },
    ...(isNewer('2.3.3', version) ? [rejected] : []),
  ],
  reader: { byHand: 'fix' },
  fix: [...restore('d2'), copyToMonitor],
})
