import type { Fault } from '../fault.ts'

/** Health checks and small pages pass. */
export const fault: Fault = {
  title: 'the switch port of the active director drops packets above 1400 bytes',
  kind: 'director',
  cause: [{ on: 'lab', run: 'ip link set outer-d1 mtu 1400' }],
  seen: [
    {
      by: 'director d1',
      rule: 'large-packets-lost',
      state: 'WARNING',
      names: ['MTU'],
      advice: 'ping -s 1472',
      within: 10,
    },
  ],
  fix: [{ on: 'lab', run: 'ip link set outer-d1 mtu 1500' }],
}
