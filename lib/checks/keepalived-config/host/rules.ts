import { declareValues, type Rule } from '@lvs/host/findings'
import type { ConfigRule, Diagnostic } from '@lvs/host/keepalived-conf'
import type { Phrase } from '@lvs/plugin/text'
import { lintAdvice, majorRisk, minorRisk } from '#core/rule-defaults.ts'

const runsNoScript = 'keepalived -t reports this for a vrrp_script only.'

const unreadScript = 'keepalived does not look into scripts.'
const cannotRun = {
  ...majorRisk,
  values: declareValues<{ script?: string }>(),
  breaks: ['tracker'],
  traits: ['script cannot run'],
} as const

const failsAlways = { ...majorRisk, breaks: ['tracker'], traits: ['script misleads'] } as const

/**
 * The rules for scripts, users, key files, interfaces and addresses that a configuration names, but that fail on this host.
 * `silence` tells the manual why keepalived does not report it. `refusal` is what keepalived would log about the script.
 * `leavesBlock`: the effect may concern every instance. `isFatal`: the VRRP process ends when it reads the file.
 */
export const hostRules = {
  'script-missing': {
    ...cannotRun,
    refusal: 'missing',
    when: 'a script that keepalived should run does not exist or is not a file',
    silence: runsNoScript,
  },
  'script-not-executable': {
    ...cannotRun,
    refusal: 'not executable',
    when: 'a script that keepalived should run is not executable',
    silence: runsNoScript,
  },
  'script-linked-folder': {
    ...cannotRun,
    when: 'a directory in the path of a script of root is a symbolic link, as /bin often is: keepalived 2.3.0 and later do not run the script',
    silence: runsNoScript,
  },
  'script-needs-path': {
    ...cannotRun,
    refusal: 'not executable',
    when: 'a script has no path and does not run as root: keepalived 2.2.5 and later do not run the script',
    silence: runsNoScript,
  },
  'script-interpreter': {
    ...cannotRun,
    refusal: 'cannot start',
    when: 'the first line of a script names a program that does not exist, ends in CR LF, or lacks #! although keepalived needs it',
    silence: unreadScript,
  },
  'script-wrong-name': {
    ...failsAlways,
    values: declareValues<{ script?: string }>(),
    when: 'a checking script is a link to a program that acts by its name, as pidof on Debian: keepalived before 2.3.0 runs it under the wrong name',
    silence: 'keepalived follows the link without a message.',
  },
  'script-needs-shell': {
    ...failsAlways,
    cases: { 'if it works on this MASTER': 'advice' },
    when: 'a checking script always fails, because its line needs a shell or bash: a pipe, &&, a redirection or /dev/tcp',
    silence: 'keepalived does not look into the arguments of a script.',
  },
  'script-may-not-signal': {
    ...failsAlways,
    cases: { 'if it works on this MASTER': 'advice' },
    when: 'a checking script only sends the signal 0, as killall -0 does, but runs as keepalived_script or nobody',
    silence: 'keepalived does not look into scripts. The same command works for root.',
  },
  'script-command-lost': {
    ...minorRisk,
    traits: ['script misleads'],
    when: 'the line of a checking script has a second command after a pipe, && or ||: keepalived never runs it',
    silence: 'keepalived uses no shell.',
  },
  'script-finds-itself': {
    ...minorRisk,
    values: declareValues<{ script?: string }>(),
    traits: ['script misleads'],
    explains: ['vip-would-stay:finds itself'],
    when: 'a tracked script searches for a process with pgrep or ps, but always finds itself',
    silence: unreadScript,
  },
  'script-stops-keepalived': {
    ...lintAdvice,
    values: declareValues<{ script?: string }>(),
    when: 'a tracked script stops keepalived: the director does not come back by itself',
    silence: unreadScript,
  },
  'script-insecure': {
    ...cannotRun,
    state: 'WARNING',
    refusal: 'unsafe',
    when: 'enable_script_security is set, but a user other than root may change a script or a directory above it',
    silence: 'keepalived disables such a script if it would run as root.',
  },
  'script-security': {
    ...minorRisk,
    values: declareValues<{ script?: string }>(),
    when: 'keepalived runs a script as root, but another user can change it or a directory above it, and enable_script_security is not set',
  },
  'start-script-security': {
    ...minorRisk,
    when: 'the same, for startup_script or shutdown_script',
  },
  'script-unseen': {
    state: 'OK',
    basis: 'lint',
    when: 'this user may not see a script, so the check could not test it',
    silence: 'keepalived runs as root and can see it: only this check cannot.',
  },
  'script-user-missing': {
    ...cannotRun,
    when: 'the user or group for scripts does not exist: keepalived runs none of these scripts',
    silence:
      'keepalived -t names no line for a notify script, and does not report the lost health checks and tracking.',
  },
  'script-user-unseen': {
    state: 'OK',
    basis: 'lint',
    when: 'the check could not find out whether the user or group for scripts exists',
    silence: 'keepalived asks the system itself: only this check could not.',
  },
  'hmac-key-missing': {
    ...majorRisk,
    breaks: ['adverts'],
    when: 'the file of a key of auth_hmac does not exist, or cannot contain a key: keepalived ignores the key',
  },
  'hmac-key-readable': {
    ...minorRisk,
    when: 'users other than root may read the file of a key of auth_hmac',
  },
  'interface-missing': {
    ...majorRisk,
    isFatal: true,
    breaks: ['interface', 'instance', 'keepalived', 'adverts'],
    leavesBlock: true,
    when: 'a configured interface does not exist on this host, and dynamic_interfaces is not set: VRRP ends or crashes at the next start or reload',
  },
  'interface-made-later': {
    ...minorRisk,
    leavesBlock: true,
    when: 'an address or track_interface names the interface that use_vmac creates: keepalived looks for it before it creates it, and ends at its next start',
    silence:
      'The interface exists as long as keepalived runs, so neither a reload nor keepalived -t reports anything.',
  },
  'sync-interface-missing': {
    ...minorRisk,
    explains: ['sync-would-not-help'],
    when: 'the interface of lvs_sync_daemon does not exist on this host: a failover breaks all connections',
    silence: 'keepalived -t does not look for it: the kernel refuses it when keepalived runs.',
  },
  'unicast-source-elsewhere': {
    ...majorRisk,
    breaks: ['instance', 'adverts'],
    explains: ['unicast-peer-here'],
    when: 'unicast_src_ip of a VRRP instance is not an address of this host: the instance receives no adverts',
    silence: 'keepalived -t does not compare addresses.',
  },
  'bind-address-missing': {
    ...majorRisk,
    breaks: ['health check'],
    explains: ['log-errors:no-sockets'],
    when: 'health checks connect from an address that this host does not have (bindto): they fail',
    silence: 'keepalived reports it only when it runs.',
  },
  'unicast-peer-here': {
    ...majorRisk,
    breaks: ['adverts'],
    when: 'all unicast peers of a VRRP instance are addresses of this host: both directors become MASTER',
    silence: 'keepalived -t does not compare addresses.',
  },
  'interface-unseen': {
    state: 'OK',
    basis: 'lint',
    when: 'the check could not read the interfaces or addresses of this host, and did not test them',
    silence: 'keepalived asks the kernel itself: only this check cannot.',
  },
} as const satisfies Readonly<Record<string, Rule & ConfigRule>>

/** A mistake in keepalived.conf that only shows on its host, such as a missing script. */
export type HostDiagnostic = Diagnostic<keyof typeof hostRules, Phrase>
