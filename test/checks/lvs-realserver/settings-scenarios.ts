import { failure } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { replace, scene } from './edit-facts.ts'

const unreadable = failure('denied', 'cannot read /proc/net/tcp: permission denied')

export const settingsScenarios: Scenarios = {
  'an interface of --interface does not exist': {
    facts: scene(
      'dr-well',
      replace({
        arp: failure('missing', 'cannot read /proc/sys/net/ipv4/conf/eth9/arp_ignore: no such file'),
      }),
    ),
    state: 'UNKNOWN',
    rules: ['settings-unreadable'],
    names: ['/proc/sys/net/ipv4/conf/eth9/arp_ignore'],
  },
  'settings of the kernel cannot be read': {
    facts: scene('tun-well', replace({ rpFilter: { tunl0: unreadable }, defaultRoutes: { 4: unreadable } })),
    state: 'UNKNOWN',
    rules: ['settings-unreadable', 'settings-unreadable'],
    names: ['tunl0'],
  },
}
