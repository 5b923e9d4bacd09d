import type { Fault } from '../fault.ts'

/** The sync group keeps the standby from taking over the inner gateway. */
export const fault: Fault = {
  title: 'the inner switch port of the standby is in the wrong VLAN',
  kind: 'director',
  cause: [{ on: 'lab', run: 'ip link set inner-d2 nomaster' }],
  seen: [
    {
      by: 'director d2',
      rule: 'link-silent',
      state: 'CRITICAL',
      names: ['eth1', 'VLAN'],
      advice: 'switch port',
      within: 20,
    },
  ],
  maySpeak: { 'drift d2': ['no-real-server'] },
  fix: [{ on: 'lab', run: 'ip link set inner-d2 master inner' }],
}
