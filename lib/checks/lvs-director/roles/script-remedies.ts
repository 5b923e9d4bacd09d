import type { Remedies } from '../../../core/remedy.ts'
import type { directorRules } from '../rules.ts'

const showScript = {
  run: 'grep -rn -A 6 vrrp_script /etc/keepalived',
  text: 'The command that keepalived runs. Run it as its script_user, and look at its exit code: 0 is success.',
} as const
const showResults = {
  run: 'journalctl -u keepalived -g vrrp_script -n 20',
  text: 'When the script failed and succeeded. keepalived only logs changes.',
} as const
const startService = {
  run: 'systemctl restart haproxy',
  text: 'Start the service that the script checks, for example HAProxy or nginx. keepalived notices it by itself.',
} as const
const repairScript = {
  text: 'If the service works, the script is wrong: correct its path, its user or its timeout. Then reload keepalived.',
} as const

const allowFailure = {
  text: 'If a failure is normal, because the script only decides which director is preferred, use --state script-failed=OK --state no-takeover=OK.',
} as const

/** Problems with the programs of vrrp_script, which decide whether a director may have the VIPs. */
export const scriptRemedies = {
  'no-takeover': {
    means:
      'The service behind the VIPs does not work here, and no other director has taken over. Probably it works on none of them, so clients get no answer.',
    confirm: [
      {
        run: 'check_lvs_director',
        text: 'Run it on the other directors: it shows whether the script fails there too, or keepalived is not running.',
      },
      showResults,
      showScript,
    ],
    fix: [
      startService,
      {
        text: 'If the service works on another director, find out why it does not take over: its effective priority must be higher. With nopreempt, it never takes over from a director that is alive.',
      },
      repairScript,
      allowFailure,
    ],
    never:
      'Do not remove the script from track_script to get the VIPs back: clients would reach a host without the service.',
  },
  'script-failed': {
    means:
      'The service behind the VIPs does not work on this director. Another director serves the clients. If it fails too, nobody does.',
    confirm: [showResults, showScript],
    fix: [startService, repairScript, allowFailure],
    never:
      'Do not make the script succeed without the service: the VIPs would move to a host that cannot serve.',
  },
} as const satisfies Partial<Remedies<typeof directorRules>>
