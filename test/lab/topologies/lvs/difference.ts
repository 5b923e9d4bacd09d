import type { Step } from './cluster.ts'
import { copyToMonitor, edit, reload, restore } from './edits.ts'
import { servicesMayFail } from './failover.ts'
import { type DirectorName, directors } from './network.ts'
import { type LvsScenario, lvs } from './topology.ts'
import { near } from './watches.ts'

interface Difference extends Pick<LvsScenario, 'title' | 'since'> {
  /** The lines that each director has in VI_WEB, in addition to `advert_int 1` or instead of it. */
  readonly lines: Readonly<Record<DirectorName, readonly string[]>>
  /** Words that the report of the log contains. */
  readonly names: readonly string[]
  /** The rule of the check that compares both files. */
  readonly pair: string
}

/** This watch reads only log lines that are newer than the fault. */
const late = 'director d2, last 10 s'

/**
 * VI_WEB differs between the directors, so that each rejects the adverts of the other. Without a sync group both become MASTER. Since
 * 2.3.3 keepalived logs this only once, while the fault lasts.
 */
export function differing({ title, since, lines, names, pair }: Difference): LvsScenario {
  const write = (on: DirectorName): Step => {
    const interval = lines[on].some(line => line.startsWith('advert_int')) ? [] : ['advert_int 1']
    const added = [...interval, ...lines[on]].join('\\n    ')
    return edit(on, `/^vrrp_sync_group/,/^}/d\n/^vrrp_instance VI_WEB {/,/^}/{/advert_int/c\\    ${added}\n}`)
  }
  const log = { rule: 'log-errors', state: 'CRITICAL', names: ['VI_WEB', ...names], within: 15 } as const
  return {
    title,
    since,
    topology: lvs({
      watch: { [late]: { on: 'd2', check: 'check_lvs_director', argv: ['--since', '10s', '-t', '30'] } },
    }),
    cause: [...directors.map(write), ...directors.map(reload), copyToMonitor, { d2: 'sleep 15' }],
    expect: {
      state: 'CRITICAL',
      rule: pair,
      alarms: [
        { by: 'pair', rule: pair, state: 'CRITICAL', names: ['VI_WEB'], within: 5 },
        { by: late, ...log },
        { by: 'director d2', ...log },
        {
          by: 'conflict',
          rule: 'split-brain',
          // Only one of them may answer for a moment.
          before: ['hand-over'],
          state: 'CRITICAL',
          names: ['192.0.2.10', 'd1', 'd2'],
          within: 25,
        },
      ],
      quiet: near.configuration,
      // Two directors that are MASTER keep each other from sending, so d1 may have received no advert yet.
      mayAlarm: { ...servicesMayFail, 'director d1': ['log-errors'] },
    },
    reader: { byHand: 'repair' },
    repair: [...directors.flatMap(restore), copyToMonitor],
  }
}

/** An authentication block for VRRP version 2. */
export function authentication(password: string): readonly string[] {
  return ['version 2', 'authentication {', '    auth_type PASS', `    auth_pass ${password}`, '}']
}

/** An auth_hmac block with a key that repeats a byte. */
export function signed(byte: string): readonly string[] {
  return ['auth_hmac {', `    key 1 hex:${byte.repeat(32)}`, '    active_key 1', '}']
}
