import { edit, restore } from '../edits.ts'
import type { Fault } from '../fault.ts'

/** Until the file is loaded, keepalived continues with the old configuration. */
export const fault: Fault = {
  title: 'the interface of an instance is misspelled, but the file is not loaded yet',
  kind: 'configuration',
  cause: [edit('d1', '/^vrrp_instance VI_WEB {/,/^}/s/interface eth0$/interface eht0/')],
  seen: [
    {
      by: 'config d1',
      rule: 'interface-missing',
      state: 'CRITICAL',
      names: ['eht0', 'VI_WEB'],
      advice: 'eth0',
      within: 3,
    },
    {
      by: 'director d1',
      rule: 'interface-down',
      state: 'WARNING',
      names: ['eht0', 'VI_WEB', '/etc/keepalived/keepalived.conf'],
      within: 5,
    },
  ],
  reader: { byHand: 'fix' },
  fix: restore('d1'),
}
