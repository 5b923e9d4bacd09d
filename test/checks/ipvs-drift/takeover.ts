import type { DriftFacts } from '../../../lib/checks/ipvs-drift/facts.ts'
import { expectServers } from '../../../lib/checks/ipvs-drift/inputs/gather/without-keepalived.ts'
import type { TakeoverEvidence } from '../../../lib/checks/shared/takeover/facts.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { modelOf } from '../../cluster/description/support.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { web } from './situations.ts'

function emptyStandby(seen: TakeoverEvidence['seen']): DriftFacts {
  return {
    config: '/etc/keepalived/keepalived.conf',
    expected: success({ ...expectServers(modelOf(web).virtualServers, 'table'), origin: undefined }),
    table: success({ source: 'proc', from: '/proc/net/ip_vs', pid: 1, services: [] }),
    takeover: { by: 'notify_master /bin/script', seen },
  }
}

export const takeover: Scenarios = {
  'a standby with a notify script has an empty table': {
    facts: emptyStandby('never'),
    state: 'WARNING',
    rules: ['takeover-unproven'],
    hints: ['--state takeover-unproven=ok', 'reload'],
  },
  'its script has filled the table at a failover': { facts: emptyStandby('at a failover'), state: 'OK' },
  'it has had its table as standby': {
    facts: emptyStandby('on the standby'),
    argv: ['--state', 'takeover-unproven=ok'],
    state: 'CRITICAL',
    rules: ['virtual-server-missing'],
  },
}
