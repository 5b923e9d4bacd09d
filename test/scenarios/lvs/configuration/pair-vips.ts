import { isNewer } from '../../../../lib/host/keepalived-conf/version.ts'
import { copyToMonitor, edit, reload, restore } from '../../../lab/topologies/lvs/edits.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'
import { near } from '../../../lab/topologies/lvs/watches.ts'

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
export const scenario = (version: string): LvsScenario => ({
  title: 'only one director has a VIP in its configuration',
  topology: lvs(),
  cause: [edit('d2', '/192.0.2.11.24/d'), reload('d2'), copyToMonitor],
  clients: 'are served',
  expect: {
    state: 'CRITICAL',
    rule: 'pair-vips',
    alarms: [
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
    quiet: near.configuration,
  },
  reader: { byHand: 'repair' },
  repair: [...restore('d2'), copyToMonitor],
})
