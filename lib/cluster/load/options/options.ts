/**
 * The option table of check_lvs_cluster, and the rules for combining the options. In a table, `main`
 * marks the options of the short help, `single` and `many` say how often one may occur, and `inSection` gives its heading.
 */

import { leaderScriptOption } from '@lvs/checks/options'
import {
  choice,
  duration,
  flag,
  type Given,
  type IneffectiveOptions,
  inSection,
  integer,
  many,
  type OptionValueType,
  seconds,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { commonOptions, defaultsOf, families, idleOnMetrics } from '@lvs/plugin/runner'
import { alarmCount, previousResults } from '#wire/alarm-state.ts'
import { handoverLine } from '#wire/handover.ts'
import {
  type DirectorsOptions,
  directorsOptions,
  usedByServices,
  validateSshOptions,
} from './directors-options.ts'
import { type GeneratedFingerprint, readGenerated } from './generated-option.ts'
import { siteEnding } from './positional-arguments.ts'
import { sharedOption } from './sharing.ts'

/** The value of `--memory`. It may be empty, because Icinga 2 passes an empty text if a function returns nothing. */
const memoryName: OptionValueType<string> = {
  placeholder: 'NAME',
  expected: 'a name',
  example: 'shop',
  parse: String,
}

/** Parses `0,1 lvs1,lvs2` to the hosts in a downtime. Nagios has no macro for these hosts, only lists for a whole host group. */
const hostsInDowntime: OptionValueType<readonly string[]> = {
  placeholder: "'DEPTHS HOSTS'",
  expected: 'a list of numbers of downtimes and a list of as many hosts, such as 1,0 lvs1,lvs2',
  example: '1,0 lvs1,lvs2',
  parse(text) {
    if (text === '') return []
    const [depths = [], hosts = [], rest] = text.split(' ', 3).map(part => part.split(','))
    const isValid =
      rest === undefined && depths.length === hosts.length && depths.every(depth => /^-?\d+$/.test(depth))
    return isValid ? hosts.filter((_, at) => Number(depths[at]) > 0) : undefined
  },
}

const generatedFiles: OptionValueType<GeneratedFingerprint> = {
  placeholder: 'FORMAT:HASHES',
  expected: 'the value that lvs-checks objects has written',
  example: 'nagios:0a1b',
  parse: readGenerated,
}

/** The options of check_lvs_cluster. Without a site file and without directors, it checks this host. */
export const clusterOptions = {
  ...directorsOptions,
  ...inSection('Alarms', {
    about: single(choice('clients', 'redundancy'), {
      help: 'Alarm only if clients are affected, or only if something is broken that does not affect them yet.',
      main: true,
    }),
    planned: many(text('HOST', 'lvs1'), {
      help: 'This director or real server is in maintenance: its absence is shown, but only alarms if clients are affected. Repeatable.',
      main: true,
    }),
    downtimes: single(hostsInDowntime, {
      help: `Like --planned, for the hosts that have a downtime. ${usedByServices}`,
    }),
    previous: single(previousResults, {
      help: `The last results of the services with this --about, to find what is new. ${usedByServices}`,
    }),
    memory: single(memoryName, {
      help: `Store what the next check needs under this name, instead of printing it. ${usedByServices}`,
    }),
    handover: single(handoverLine, {
      help: `Print what another host needs to continue the alarms, and continue this line of the last output. ${usedByServices}`,
    }),
    alarm: single(integer(2, alarmCount), {
      help: 'Check nothing, but report the alarm that --previous has for the service with this number.',
    }),
    preference: many(text('NAME', 'chk_ingress'), {
      help: 'The weight of this tracker is a mere preference: its failure need not move a VIP. Repeatable.',
    }),
    'leader-script': leaderScriptOption,
    configuration: flag({
      help: 'Only compare the directors: with each other, with their copies, with the site file and with --generated.',
    }),
    standby: flag({
      help: 'Only report whether each standby could serve the services that the directors serve themselves.',
    }),
    certificates: single(choice('only', 'ignore'), {
      help: 'Only report the certificates that are about to expire, or ignore them because another service reports them.',
    }),
    generated: single(generatedFiles, {
      help: `What the generated files monitor. ${usedByServices}`,
    }),
    regenerate: single(text('COMMAND', 'lvs-checks objects nagios'), {
      help: `With --generated: the command to print. What the cluster no longer has is then left to its own services. ${usedByServices}`,
    }),
  }),
  shared: sharedOption,
  ...inSection('Agents', {
    'max-hosts': withDefault(integer(1, 100_000), '100', {
      help: 'Above this number of real servers or VIPs, ask only those that a director or a connection finds at fault.',
    }),
    call: many(text("'CHECK OPTIONS'", 'check_vip_ping 192.0.2.10'), {
      help: 'Run this check here too. Without a site file or directors: run only these. Repeatable.',
    }),
    agent: flag({
      help: 'Print the results of this host as JSON, for the monitoring host. NRPE and ssh use this option.',
    }),
    describe: flag({
      help: 'With --agent: print the configuration of this director instead, without secrets. One --call of check_lvs_director may name its file.',
    }),
    with: many(text("'CHECK OPTIONS'", 'check_lvs_director'), {
      help: 'With --agent: add the description for this call of check_lvs_director, or the results of this call of check_lvs_realserver. The exit code is then the worst of the checks. Repeatable.',
    }),
    boot: flag({
      help: 'With --agent: print what this host would restore after a reboot instead.',
    }),
    readiness: flag({
      help: 'With --agent: check this host as a real server instead, for each VIP and each open port that it has.',
    }),
  }),
  since: single(duration, {
    help: 'Also list what has happened within this time, according to the logs of the directors.',
    section: 'Output',
    main: true,
  }),
  timeout: withDefault(seconds(0.1, 3600), '30', {
    short: 't',
    help: 'Time limit of all checks together, in seconds.',
    lastWins: true,
    section: 'Common',
    main: true,
  }),
} as const

export type ClusterOptions = Given<typeof clusterOptions>

/** The examples for the help of both checks of a whole cluster. */
export const clusterExamples = {
  withSite: { argv: ['--site', 'shop.yaml'], about: 'On the monitoring host: the whole cluster.' },
  withoutSite: { argv: ['lvs1', 'lvs2', '--ssh'], about: 'Without a site file, and without NRPE.' },
}

/** The options of check_lvs_cluster without any argument. A command that takes a snapshot adds its own. */
export function defaultClusterOptions(): ClusterOptions {
  return defaultsOf({ ...commonOptions, ...clusterOptions })
}

/** True if the options name a whole cluster, and not only this host. */
export function namesCluster({ site, config }: Pick<ClusterOptions, 'site' | 'config'>): boolean {
  return site !== undefined || config.length > 0
}

/** Declares --check-nrpe as without effect with --ssh, for each check that queries agents. */
export const transportIdle: IneffectiveOptions<DirectorsOptions> = {
  options: ['check-nrpe'],
  when: 'with --ssh',
  applies: ({ ssh }) => ssh,
}

/** Declares --skip-copy as without effect without a site file. */
export const skippingIdle: IneffectiveOptions<DirectorsOptions> = {
  options: ['skip-copy'],
  when: 'without a site file',
  applies: ({ site, config }) => site === undefined && !config.some(word => siteEnding.test(word)),
}

/** True for plain output: without -v, and not JSON. */
export function isBrief({ verbose, output }: ClusterOptions): boolean {
  return verbose === 0 && output !== 'json'
}

/** The options that have no effect in some calls. The output then notes "--OPTION has no effect", followed by `when`. */
export const clusterIdle: readonly IneffectiveOptions<ClusterOptions>[] = [
  {
    options: [
      ...families,
      ...(['config', 'config-id', 'site', 'cluster', 'ssh', 'ssh-option', 'check-nrpe'] as const),
      ...(['planned', 'preference', 'generated', 'shared', 'max-hosts', 'call', 'since'] as const),
      ...(['leader-script', 'certificates', 'no-keepalived', 'handover', 'skip-copy'] as const),
    ],
    when: 'with --alarm, which checks nothing',
    applies: ({ alarm }) => alarm !== undefined,
  },
  transportIdle,
  skippingIdle,
  idleOnMetrics('cluster'),
  {
    options: [...families, 'config-id', 'cluster', 'check-nrpe', 'preference', 'shared', 'max-hosts'],
    when: 'on the checks of this host: use --site FILE, or name the directors',
    applies: options => !namesCluster(options),
  },
  {
    options: ['no-keepalived'],
    when: 'with --call: add it to each call',
    applies: options => options.call.length > 0 && !namesCluster(options),
  },
  { options: ['output', 'verbose'], when: 'with --agent', applies: ({ agent }) => agent },
  {
    options: ['since', 'with'],
    when: 'with --describe or --boot',
    applies: ({ describe, boot }) => describe || boot,
  },
  { options: ['since', 'with', 'call'], when: 'with --readiness', applies: ({ readiness }) => readiness },
  {
    options: ['cluster'],
    when: 'with --about or --standby',
    applies: options => (options.about !== undefined || options.standby) && isBrief(options),
  },
  {
    options: ['preference'],
    when: 'without --about redundancy',
    applies: options => options.about !== 'redundancy' && isBrief(options),
  },
  {
    options: ['planned', 'downtimes', 'generated'],
    when: 'with --certificates only',
    applies: ({ certificates }) => certificates === 'only',
  },
  { options: ['max-hosts'], when: 'with --standby', applies: ({ standby }) => standby },
  {
    options: ['max-hosts', 'call', 'certificates'],
    when: 'with --configuration',
    applies: ({ configuration }) => configuration,
  },
]

/** What is wrong with these options together, in one sentence. */
export function validateCluster(options: ClusterOptions): string | undefined {
  if (options.strict)
    return '--strict has no effect here: use it for single checks, in the options of the site file'
  const mistake: string | undefined = validateSshOptions(options)
  if (mistake !== undefined) return mistake
  if (options.previous !== undefined && options.about === undefined) return '--previous requires --about'
  // The output comes back as a part of a command line, so it must not contain quotes.
  if (options.previous !== undefined && (options.verbose > 2 || options.output !== 'text'))
    return '--previous requires plain output: remove -vvv and --output'
  if (options.memory !== undefined && options.previous === undefined) return '--memory requires --previous'
  if (options.handover !== undefined && options.previous === undefined)
    return '--handover requires --previous'
  if (options.handover && options.memory) return 'use only one of --memory and --handover'
  if (options.alarm !== undefined && options.previous === undefined) return '--alarm requires --previous'
  if (
    options.agent &&
    (options.about !== undefined || options.planned.length > 0 || options.downtimes !== undefined)
  )
    return '--agent only reports results: use --about and --planned on the monitoring host'
  if (options.describe && !options.agent) return '--describe requires --agent'
  if (options.with.length > 0 && !options.agent) return '--with requires --agent'
  if (options.boot && (!options.agent || options.describe))
    return '--boot requires --agent, without --describe'
  if (options.readiness && (!options.agent || options.describe || options.boot))
    return '--readiness requires --agent, without --describe and --boot'
  if (options.regenerate !== undefined && options.generated === undefined)
    return '--regenerate requires --generated'
  if (options.configuration && options.about !== undefined)
    return 'use only one of --about and --configuration'
  if (options.standby && (options.configuration || options.about !== undefined))
    return `use only one of --standby and --${options.configuration ? 'configuration' : 'about'}`
  const other = (['about', 'configuration', 'standby'] as const).find(name => options[name])
  if (options.certificates === 'only' && other) return `use only one of --certificates only and --${other}`
  if (namesCluster(options))
    return options.agent ? '--agent only checks this host: remove the files' : undefined
  const needsCluster = (['ssh', 'configuration', 'standby', 'certificates', 'generated'] as const).find(
    name => options[name],
  )
  return needsCluster && `--${needsCluster} requires --site FILE, or the names of the directors`
}

/**
 * The options that decide which hosts and checks are queried, and how. A call by hand takes these from the site file too.
 * The others only have an effect on the process of a generated service.
 */
export const collectionOptions = [
  'ssh',
  'ssh-option',
  'check-nrpe',
  'max-hosts',
  'call',
  'planned',
  'preference',
  'leader-script',
  'since',
  'state',
  'use-ipv4',
  'use-ipv6',
] as const
export type CollectionOption = (typeof collectionOptions)[number]

/** True if the options are those of a generated service, which a monitoring system runs repeatedly. */
export function isService({ shared, generated, previous }: ClusterOptions): boolean {
  return (shared ?? generated ?? previous) !== undefined
}
