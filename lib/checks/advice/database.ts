/** The hints for problems of MySQL, MariaDB and PostgreSQL. Any `protocol` other than `mysql` gets those of PostgreSQL. */

import { type Action, fix, inspect, orElse } from '@lvs/host/findings'
import type { CommitStall, Replication } from '@lvs/host/requests'
import { quoteWord } from '@lvs/plugin/text'

/** Returns the next step for the replica `name`, which has stopped replicating or is behind. */
export function adviseOnReplication(
  protocol: string,
  { state, reason, isDesynced }: Replication,
  name: string,
): Action {
  if (isDesynced)
    return fix(`Unless a backup or a joining node needs it, run SET GLOBAL wsrep_desync = OFF on ${name}`)
  if (protocol === 'mysql')
    return reason === 'paused'
      ? fix(`Unless a backup has stopped it, run START REPLICA on ${name}`)
      : inspect(`Run SHOW REPLICA STATUS on ${name}, and read its ${state === 'behind' ? 'state' : 'errors'}`)
  if (reason === 'paused')
    return fix(`Unless a backup has paused it, run SELECT pg_wal_replay_resume() on ${name}`)
  if (state === 'behind') return inspect(`Check the disk, the network and the long queries of ${name}`)
  return inspect(`Read the log of the database on ${name}: it shows why it cannot follow`)
}

/** Returns the next steps for commits that hang: because of a full disk, a missing synchronous replica, or an unknown cause. */
export function adviseOnStall(protocol: string, cause: CommitStall['cause']): Action[] {
  if (cause === 'disk')
    return [
      fix(
        'Free some space on the disk of the database, but delete none of its files. It continues within a minute',
      ),
    ]
  if (cause === 'unknown')
    return [inspect('Check the disk of the database, and read its log and SHOW PROCESSLIST')]
  const step: string =
    protocol === 'mysql'
      ? 'turn off rpl_semi_sync_master_enabled'
      : 'empty synchronous_standby_names and reload'
  return [
    fix('Start the synchronous replica, or repair its link'),
    orElse(fix(`To continue without it, ${step}. A failover may then lose writes`)),
  ]
}

/** Returns the privilege that the account of the check needs to see the replication. */
export function adviseGrant(protocol: string): Action {
  return fix(
    protocol === 'mysql'
      ? 'Give the account of the check: GRANT PROCESS, SLAVE MONITOR ON *.*. In MySQL, the second one is REPLICATION CLIENT'
      : 'Give the role of the check: GRANT pg_monitor',
  )
}

/** Says how to declare a tracked script that only the leader of a database passes. */
export function describeLeaderHint(script: string): string {
  return `If only a database leader passes ${quoteWord(script)}, add it to leader-scripts: in the site file, or use --leader-script`
}
