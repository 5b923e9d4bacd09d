import { success } from '../../../lib/probe/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { replace, scene, vip } from './edit-facts.ts'

export const alsoDirectorScenarios: Scenarios = {
  'the active director is a real server too': {
    facts: scene('director-active'),
    state: 'OK',
    names: [vip, 'eth0', '80'],
  },
  'a director that does not balance the VIP must not have it': {
    facts: scene('director-active', replace({ director: undefined })),
    state: 'CRITICAL',
    rules: ['arp-answers'],
    names: ['eth0', vip],
  },
  'a director that balances firewall marks may have any VIP': {
    facts: scene('director-active', ({ director }) => {
      if (director !== undefined) Object.assign(director, { vips: [], shared: [], marks: true })
    }),
    state: 'OK',
  },
  // Requests went in circles.
  'the backup director balances the VIP again': {
    facts: scene('director-backup'),
    state: 'WARNING',
    rules: ['director-loop'],
    names: [vip, 'net.ipv4.vs.backup_only is 0'],
    hints: ['sysctl -w net.ipv4.vs.backup_only=1'],
  },
  'the backup director with backup_only': {
    facts: scene('director-backup', ({ director }) => {
      if (director !== undefined) director.backupOnly = success(1)
    }),
    state: 'OK',
  },
}
