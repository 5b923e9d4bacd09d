import type { OwnTableFacts } from '../../../lib/checks/lvs-realserver/facts.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { replace, scene, vip } from './edit-facts.ts'

const standby = (change: Partial<OwnTableFacts>) =>
  scene('director-backup', ({ director }) => void Object.assign(director ?? {}, change))
const marked = { vips: [], shared: [], marks: true }
const loop = { vips: [vip], director: '192.0.2.2', mac: '00:00:5e:00:53:02', connections: 5 }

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
  'the backup director has neither backup_only nor its sync daemon': {
    facts: standby({ lacksBackupDaemon: true }),
    state: 'WARNING',
    rules: ['director-loop'],
    hints: ['lvs_sync_daemon', 'sysctl -w net.ipv4.vs.backup_only=1'],
  },
  'backup_only without its sync daemon': {
    facts: standby({ backupOnly: success(1), lacksBackupDaemon: true }),
    state: 'WARNING',
    rules: ['director-loop'],
    names: ['has no effect'],
    hints: ['lvs_sync_daemon'],
  },
  'backup_only would stop another VIP, for which this director is MASTER': {
    facts: standby({ isActive: true }),
    state: 'WARNING',
    rules: ['director-loop'],
    hints: ['firewall mark'],
  },
  'requests loop without backup_only': {
    facts: standby({ loop }),
    state: 'CRITICAL',
    rules: ['director-loop'],
    names: [vip, '192.0.2.2', '5 connections'],
    hints: ['sysctl -w net.ipv4.vs.backup_only=1'],
  },
  'the backup director balances a firewall mark': { facts: standby(marked), state: 'OK' },
  'it also marks the packets of the active director': {
    facts: standby({ ...marked, loop }),
    state: 'CRITICAL',
    rules: ['director-loop'],
    hints: [`-d ${vip} -m mac --mac-source 00:00:5e:00:53:02 -j ACCEPT`],
  },
}
