import {
  type Endpoint,
  isInSubnet,
  parseAddress,
  parseEndpoint,
  parseNetwork,
  type ServiceId,
} from '@lvs/host/addresses'
import {
  alerts,
  file,
  flag,
  type Given,
  type IneffectiveOptions,
  inSection,
  many,
  type OptionValueType,
  parseRange,
  percentRange,
  type Range,
  range,
  single,
  withDefault,
} from '@lvs/plugin'
import { parseDecimal } from '@lvs/plugin/text'
import { address } from '#runtime/address-kinds.ts'
import { familyIdle } from '#runtime/families.ts'
import {
  checkOrder,
  configDefault,
  configFile,
  configIdOption,
  keepalivedVersionOption,
  noKeepalivedOption,
  pidFile,
  serviceOfOption,
} from '#shared/config-options.ts'
import { roleChecksOption } from '#shared/role-checks.ts'

/** Selects the virtual servers of an address, of an address and a port, of a network, or of a firewall mark. */
export type ServiceFilter =
  | { readonly fwmark: number }
  | { readonly network: string; readonly prefix: number }
  | Endpoint

/** The value of an option that selects virtual servers. */
export const serviceFilter: OptionValueType<ServiceFilter> = {
  placeholder: 'VIP[:PORT]',
  expected:
    'a VIP with an optional port such as 192.0.2.10 or [2001:db8::10]:80, a network such as 198.51.100.0/24, or a firewall mark such as fwmark:5',
  example: '192.0.2.10:80',
  parse: words => {
    const [, digits] = /^(?:fwmark|fwm)[: ](\d{1,10})$/i.exec(words) ?? []
    if (digits !== undefined) return { fwmark: Number(digits) }
    if (words.includes('/')) return parseNetwork(words)
    const endpoint = parseEndpoint(words)
    return endpoint !== undefined && parseAddress(endpoint.host) !== undefined ? endpoint : undefined
  },
  advise: address.advise,
}

/**
 * The option type for a range of real server counts.
 * It refuses a plain number: as a range, `2` means "at most 2", which would stay OK while the real servers fail.
 */
export function serverCount(example: string): OptionValueType<Range> {
  const isNumber = (text: string): boolean => parseDecimal(text) !== undefined
  return {
    ...range('', example),
    expected: 'a lower threshold or a pair of thresholds',
    parse: text => (isNumber(text) ? undefined : parseRange(text)),
    advise: text =>
      isNumber(text)
        ? `use '${text}:' for at least ${text}, or '0:${text}' for at most ${text}`
        : `such as '${example}' or '2:10'`,
  }
}

/**
 * The option type for the share of real servers that are up.
 * It refuses a threshold without a lower limit, such as `75`, which would stay OK while they fail.
 * `0` is valid: it alarms if any of them is down.
 */
export function serverShare(example: string): OptionValueType<Range> {
  return {
    ...percentRange(example),
    expected: 'a lower threshold in percent',
    parse: text => {
      const share: Range | undefined = parseRange(text)
      // A range that alarms at 0.1 % has a lower limit. Any other must be no plain number, and must not alarm at 100 %.
      if (share === undefined || alerts(share, 0.1)) return share
      return alerts(share, 100) || parseDecimal(text) !== undefined ? undefined : share
    },
    advise: text => {
      const [, limit] = /^(?:[0~]:)?([\d.]+)%?$/.exec(text) ?? []
      return limit ? `use '${limit}:' for at least ${limit} % of the real servers` : `such as '${example}'`
    },
  }
}

const tableFile: OptionValueType<string> = { ...file, example: '/var/tmp/ip_vs' }

/** The option table of check_ipvs_drift. */
export const driftOptions = {
  config: single(configFile, {
    short: 'f',
    help: `The keepalived.conf to compare with, or a rules file of ipvsadm-save. ${configDefault}`,
    section: 'Configuration',
    main: true,
  }),
  'config-id': configIdOption('Configuration', 'i'),
  'keepalived-version': keepalivedVersionOption('Configuration'),
  'no-keepalived': noKeepalivedOption('Configuration'),
  'table-only': flag({
    help: 'Compare with no file: each virtual server needs a usable real server, and nothing may leave the table. Default if no file has a virtual server.',
    section: 'Configuration',
  }),
  ...inSection('IPVS table', {
    table: single(tableFile, {
      help: 'Read a saved table instead of the kernel: a copy of /proc/net/ip_vs, or the output of ipvsadm -Sn or -Ln.',
      main: true,
    }),
    ipvsadm: flag({
      help: 'Run ipvsadm with sudo, for the settings that /proc/net/ip_vs lacks, such as tunnel types and thresholds. As root, the check runs it anyway.',
    }),
    'pid-file': single(pidFile, {
      help: 'Pid file of keepalived. The check reads the table of its network namespace. Default: its usual pid files in /run, then all processes.',
    }),
  }),
  ...inSection('Health checks', {
    'no-health-checks': flag({
      help: 'Do not connect to real servers. By default the check repeats the health checks of those that are down, and of a few others.',
    }),
    'role-checks': roleChecksOption('real server'),
    'run-scripts': flag({
      help: 'Run the programs of MISC_CHECK, too, for real servers that are down.',
    }),
  }),
  ...inSection('Thresholds', {
    warning: withDefault(serverShare('100:'), '100:', {
      short: 'w',
      help: 'WARNING if the percentage of real servers that are up is outside this range, for any virtual server.',
      main: true,
    }),
    critical: single(serverShare('50:'), {
      short: 'c',
      help: 'CRITICAL if this percentage is outside this range. Without any usable real server it is always CRITICAL.',
      main: true,
    }),
    'up-warning': single(serverCount('3:'), {
      help: 'WARNING if the number of real servers that are up is outside this range, for any virtual server. It replaces the default of -w.',
      main: true,
    }),
    'up-critical': single(serverCount('2:'), {
      help: 'CRITICAL if this number is outside this range.',
      main: true,
    }),
    'connections-warning': single(range('', '5000'), {
      help: 'WARNING if the open connections or UDP flows of a virtual server are outside this range. A standby has no lower threshold.',
    }),
    'connections-critical': single(range('', '8000'), {
      help: 'CRITICAL if they are outside this range.',
    }),
    'server-connections-warning': single(range('', '1000'), {
      help: 'WARNING if those of a real server are outside this range. With weight 0, it has no lower threshold.',
    }),
    'server-connections-critical': single(range('', '2000'), {
      help: 'CRITICAL if they are outside this range.',
    }),
  }),
  ...inSection('Selection', {
    'virtual-server': many(serviceFilter, {
      help: 'Check only these virtual servers. Also takes a network, or fwmark:MARK.',
      main: true,
    }),
    ignore: many(serviceFilter, {
      help: 'Skip these virtual servers. Also takes a network such as 198.51.100.0/24, or fwmark:MARK.',
      main: true,
    }),
  }),
  ...inSection('Output', {
    'only-differences': flag({
      help: 'Leave failed real servers and the outages of single virtual servers to the services with --remote, and an edit that waits for its reload to check_lvs_director.',
    }),
    agent: flag({
      help: 'Print the state of each pool and real server for --remote, in place of the result.',
    }),
    'per-service': flag({
      help: 'Add performance data for each virtual server: the percentage of real servers that are up, and its connections.',
      main: true,
    }),
    'per-real-server': flag({
      help: 'Add performance data for each real server: its weight and its connections.',
    }),
    counters: flag({
      help: 'Add the counters of packets and bytes. Those of each virtual server or real server need root or --ipvsadm.',
    }),
  }),
  'service-of': serviceOfOption,
} as const

export type DriftOptions = Given<typeof driftOptions>

export const driftIdle: readonly IneffectiveOptions<DriftOptions>[] = [
  familyIdle,
  {
    options: ['config-id', 'keepalived-version', 'no-keepalived', 'no-health-checks'],
    when: 'with --table-only',
    applies: options => options['table-only'],
  },
  {
    options: ['role-checks'],
    when: 'with --no-health-checks, --table or --table-only',
    applies: options => options['no-health-checks'] || options['table-only'] || options.table !== undefined,
  },
  {
    options: ['only-differences'],
    when: 'with --table-only',
    applies: options => options['table-only'] && !options.agent,
  },
  { options: ['no-keepalived'], when: 'with --config', applies: ({ config }) => config !== undefined },
  {
    options: ['counters'],
    when: 'with --table: a saved table has no counters',
    applies: ({ table }) => table !== undefined,
  },
]

export function validateDrift(options: DriftOptions): string | undefined {
  const { table, ipvsadm, 'pid-file': pid, warning, critical } = options
  if (options['table-only'] && options.config !== undefined)
    return 'use only one of --table-only and --config'
  if (options['table-only'] && pid !== undefined) return 'use only one of --table-only and --pid-file'
  if (table !== undefined && ipvsadm) return 'use only one of --table and --ipvsadm'
  if (table !== undefined && pid !== undefined) return 'use only one of --table and --pid-file'
  const withoutChecks = (['no-health-checks', 'table-only', 'table'] as const).find(name => options[name])
  if (withoutChecks && options['run-scripts']) return `use only one of --${withoutChecks} and --run-scripts`
  const ofKinds = (['up', 'connections', 'server-connections'] as const).map(kind =>
    checkOrder(options[`${kind}-warning`], options[`${kind}-critical`], kind),
  )
  return checkOrder(warning, critical) ?? ofKinds.find(Boolean)
}

/** True if --virtual-server and --ignore select this virtual server. */
export function isSelected(
  service: ServiceId,
  { 'virtual-server': selected, ignore }: Pick<DriftOptions, 'virtual-server' | 'ignore'>,
): boolean {
  const isOneOf = (filters: readonly ServiceFilter[]) => filters.some(filter => matches(service, filter))
  return (selected.length === 0 || isOneOf(selected)) && !isOneOf(ignore)
}

/** True if the check is not limited to single virtual servers. Only then do the global settings of IPVS concern it. */
export function isWholeTable(options: Pick<DriftOptions, 'virtual-server'>): boolean {
  return options['virtual-server'].length === 0
}

export function matches(service: ServiceId, filter: ServiceFilter): boolean {
  if ('fwmark' in filter) return service.kind === 'fwmark' && service.mark === filter.fwmark
  if (service.kind === 'fwmark') return false
  if ('network' in filter) return isInSubnet(service.address, filter.network, filter.prefix)
  if (service.address !== filter.host) return false
  return filter.port === undefined || service.port === filter.port
}
