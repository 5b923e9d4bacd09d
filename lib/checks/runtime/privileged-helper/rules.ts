import type { Rules } from '@lvs/host/findings'

/** The rules that show that a check lacks a privilege which the privileged helper has. */
export const lackingRights: readonly string[] = [
  'backup-unreadable',
  'config-unreadable',
  'file-unreadable',
  'firewall-unreadable',
  'include-unreadable',
  'keepalived-unknown',
  'log-unreadable',
  'not-permitted',
  'peer-unreadable',
  'script-unseen',
  'script-user-unseen',
  'table-unreadable',
  'vip-script-unreadable',
]

/** The rule for a failed privileged helper. Each check of a director or a real server has it. */
export const helperRules = {
  'door-failed': {
    state: 'UNKNOWN',
    basis: 'risk',
    when: 'the check needs the privileged helper, but the helper is stopped, frozen or busy, or distrusts a file',
    traits: ['hides configuration', 'no result'],
    breaks: [],
    explains: lackingRights,
  },
} as const satisfies Rules
