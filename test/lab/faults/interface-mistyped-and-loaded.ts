import { restartKeepalived } from '../changes.ts'
import { edit, reload } from '../edits.ts'
import { roleOfSecond, servicesMayFail, takenOver } from '../failover.ts'
import type { Fault } from '../fault.ts'
import { configFile } from '../network.ts'

/** The instance is in a sync group, so the VRRP process crashes again and again. Its VIPs stay on the director. */
export const fault: Fault = {
  title:
    'the interface of an instance is misspelled, and the file is loaded: VRRP crashes and leaves its VIPs behind',
  kind: 'configuration',
  watch: roleOfSecond,
  cause: [edit('d1', '/^vrrp_instance VI_WEB {/,/^}/s/interface eth0$/interface eht0/'), reload('d1')],
  seen: [
    {
      by: 'config d1',
      rule: 'interface-missing',
      state: 'CRITICAL',
      names: ['eht0', 'VI_WEB'],
      within: 3,
    },
    {
      by: 'director d1',
      rule: 'child-missing',
      or: ['interface-down'],
      state: 'CRITICAL',
      names: [/VRRP process|eht0/],
      within: 8,
    },
    {
      by: 'conflict',
      rule: 'split-brain',
      state: 'CRITICAL',
      names: ['d1', 'd2'],
      within: 15,
    },
    takenOver,
  ],
  maySpeak: servicesMayFail,
  reader: { byHand: 'fix' },
  fix: [{ on: 'd1', run: `cp -p /run/keepalived.conf ${configFile}\n${restartKeepalived}` }],
}
