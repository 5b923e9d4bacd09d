import {
  duration,
  file,
  flag,
  type Given,
  type IneffectiveOptions,
  inSection,
  many,
  type Option,
  type OptionValueType,
  percentRange,
  port,
  type Range,
  range,
  single,
} from '@lvs/plugin'
import { families, isGiven } from '@lvs/plugin/runner'
import { host } from '#runtime/address-kinds.ts'
import {
  checkOrder,
  configDefault,
  configFile,
  configIdOption,
  leaderScriptOption,
  noKeepalivedOption,
  pidFile,
  serviceOfOption,
} from '#shared/config-options.ts'
import { firewallOption } from '#shared/firewall/option.ts'
import { conntrackLimits } from '#shared/kernel/facts.ts'
import { reloadSeconds } from '#shared/loaded-config/pending-edit.ts'

export interface ExpectedRole {
  /** undefined for all instances. */
  readonly instance: string | undefined
  readonly role: 'MASTER' | 'BACKUP'
}

const expectedRole: OptionValueType<ExpectedRole> = {
  placeholder: '[INSTANCE=]ROLE',
  expected: 'master, backup or INSTANCE=ROLE such as VI_1=master',
  example: 'VI_1=master',
  parse: words => {
    // Refuses a list such as VI_1=master,VI_2=backup. The option parser then splits it at the commas.
    if (/=(?:master|backup),/i.test(words)) return undefined
    const at = words.lastIndexOf('=')
    const [instance, role] = at < 0 ? [undefined, words] : [words.slice(0, at), words.slice(at + 1)]
    const upper = role.toUpperCase()
    if (instance === '' || (upper !== 'MASTER' && upper !== 'BACKUP')) return undefined
    return { instance, role: upper }
  },
}

const logFile: OptionValueType<string> = { ...file, example: '/var/log/keepalived.log' }
const onDirector = 'On the director'
const fromMonitor = 'From the monitoring host'

/** Defaults that are not in the table of options: there, a default would count as given together with -H. */
export const directorDefaults = {
  config: '/etc/keepalived/keepalived.conf',
  /** Seconds. */
  since: 900,
  /** Seconds: somebody may load a change a moment after writing it. */
  loadedWithin: reloadSeconds,
  port: 22,
  nrpePort: 5666,
} as const

/** The option table of check_lvs_director. */
export const directorOptions = {
  config: single(configFile, {
    short: 'f',
    help: `The configuration file of keepalived. ${configDefault}`,
    section: onDirector,
    main: true,
  }),
  'config-id': configIdOption(onDirector, 'i'),
  'no-keepalived': noKeepalivedOption(onDirector),
  'pid-file': single(pidFile, {
    help: 'Pid file of the keepalived to check, if several run. Default: its usual pid files in /run, then all processes.',
    section: onDirector,
  }),
  role: many(expectedRole, {
    help: 'Expected role: master or backup for all instances, VI_1=master for one.',
    replacesFile: true,
    section: onDirector,
    main: true,
  }),
  'leader-script': leaderScriptOption,
  firewall: firewallOption(onDirector),
  'no-ping': flag({
    help: 'Do not ping real servers that work. These pings find loss, delay and a small MTU.',
    section: onDirector,
  }),
  since: single(duration, {
    help: 'How far back events in the log count. Faults that last are reported until they end. Default: 15m.',
    section: 'Log',
    main: true,
  }),
  'loaded-within': single(duration, {
    help: 'How long keepalived may take to load a changed keepalived.conf. Default: 5m.',
    section: onDirector,
  }),
  ...inSection('Log', {
    log: single(logFile, {
      help: 'Read this log file instead of the journal or the usual files of syslog.',
      main: true,
    }),
    'no-log': flag({ help: 'Ignore the log.' }),
    'ignore-empty-pools': flag({
      help: 'Ignore the log messages about a virtual server that has no usable real server. Use it if another service reports that.',
    }),
  }),
  ...inSection('Thresholds', {
    'errors-warning': single(range('', '0'), {
      help: 'WARNING if the number of errors in the log is outside this range. Default: 0.',
      main: true,
    }),
    'errors-critical': single(range('', '10'), {
      help: 'CRITICAL if the number of errors is outside this range. Default: if an error means an outage.',
    }),
    'transitions-warning': single(range('', '4'), {
      help: 'WARNING if the number of role changes of an instance is outside this range. Default: 4.',
      main: true,
    }),
    'transitions-critical': single(range('', '20'), {
      help: 'CRITICAL if the number of role changes is outside this range.',
    }),
    'conntrack-warning': single(percentRange(`${conntrackLimits.warning}`), {
      help: 'WARNING if the connection tracking table is fuller than this, in percent. Default: 80.',
    }),
    'conntrack-critical': single(percentRange(`${conntrackLimits.critical}`), {
      help: 'CRITICAL if it is fuller than this. Default: 95.',
    }),
  }),
  ...inSection(fromMonitor, {
    hostname: single(host, {
      short: 'H',
      help: 'Host check: test from here whether this director answers ping and on a TCP port.',
      main: true,
    }),
    port: single(port, {
      short: 'p',
      help: 'The TCP port on which the director answers, for example 5666 for NRPE. Default: 22.',
      main: true,
    }),
    nrpe: flag({
      help: 'An NRPE agent uses this port: ask for its version, so that it does not log an error. Default for port 5666.',
    }),
    'ping-first': flag({
      help: 'Connect to the port only if ping gets no answer. Its server then logs nothing, but a closed port goes unnoticed.',
    }),
  }),
  'service-of': serviceOfOption,
} as const

/** The values of one call of check_lvs_director. */
export type DirectorOptions = Given<typeof directorOptions>

interface Limits {
  readonly warning: Range
  readonly critical: Range | undefined
}

const upTo = (end: number): Range => ({ start: 0, end, inside: false })

const usualLimits = {
  errors: { warning: upTo(0), critical: undefined },
  // A failover and a failback are at most two changes of role each.
  transitions: { warning: upTo(4), critical: undefined },
  conntrack: { warning: upTo(conntrackLimits.warning), critical: upTo(conntrackLimits.critical) },
} as const satisfies Readonly<Record<string, Limits>>

export function limitsOf(kind: keyof typeof usualLimits, options: DirectorOptions): Limits {
  return {
    warning: options[`${kind}-warning` as const] ?? usualLimits[kind].warning,
    critical: options[`${kind}-critical` as const] ?? usualLimits[kind].critical,
  }
}

/** The options that have no effect in some calls. */
export const directorIdle: readonly IneffectiveOptions<DirectorOptions>[] = [
  { options: families, when: 'without -H', applies: ({ hostname }) => hostname === undefined },
  { options: ['ignore-empty-pools'], when: 'with --no-log', applies: options => options['no-log'] },
]

/** Returns the usage error for options that contradict each other; undefined if the call is valid. */
export function validateDirector(options: DirectorOptions): string | undefined {
  if (options.hostname !== undefined) return validateRemote(options)
  if (options.port !== undefined) return '-p requires -H ADDRESS'
  if (options.nrpe) return '--nrpe requires -H ADDRESS'
  if (options['ping-first']) return '--ping-first requires -H ADDRESS'
  const ofLog = [
    'log',
    'errors-warning',
    'errors-critical',
    'transitions-warning',
    'transitions-critical',
  ] as const
  const needsLog: string | undefined = ofLog.find(name => options[name] !== undefined)
  if (needsLog !== undefined && options['no-log']) return `use only one of --${needsLog} and --no-log`
  for (const kind of ['errors', 'transitions', 'conntrack'] as const) {
    const { warning, critical } = limitsOf(kind, options)
    const problem = checkOrder(warning, critical, kind)
    if (problem !== undefined) return problem
  }
  const names = options.role.map(({ instance }) => instance ?? 'the role of all instances')
  const twice = names.find((name, at) => names.indexOf(name) !== at)
  return twice === undefined ? undefined : `--role: ${twice} is given twice`
}

/** Refuses the options for the director itself. With -H, the check reads nothing there. */
function validateRemote(options: DirectorOptions): string | undefined {
  const [local] =
    Object.entries<Option>(directorOptions).find(
      ([name, option]) =>
        option.section !== fromMonitor &&
        option !== serviceOfOption &&
        isGiven(option, options[name as keyof DirectorOptions]),
    ) ?? []
  return local === undefined ? undefined : `use only one of -H and --${local}`
}
