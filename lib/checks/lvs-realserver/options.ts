import { type Protocol, parseAddress, parseEndpoint, type ServicePort } from '@lvs/host/addresses'
import type { Tunnel } from '@lvs/host/ipvs'
import {
  choice,
  file,
  flag,
  type Given,
  type IneffectiveOptions,
  inSection,
  integer,
  many,
  type OptionValueType,
  parseRange,
  port,
  type Range,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { canAlert, families, isGiven, whyRangeNeverTriggers } from '@lvs/plugin/runner'
import { address, host, interfaceName } from '#runtime/address-kinds.ts'
import { backupAgeOption, backupPath } from '#shared/backup/options.ts'
import {
  checkConfigId,
  checkFamily,
  checkOrder,
  configOptionsFor,
  serviceOfOption,
} from '#shared/config-options.ts'
import { firewallOption } from '#shared/firewall/option.ts'
import { path, statusTexts } from '#shared/requests/option-types.ts'
import { roleChecksOption } from '#shared/role-checks.ts'

/** The protocols that -p accepts after a port. */
const protocols: Readonly<Record<string, Protocol>> = { tcp: 'TCP', udp: 'UDP', sctp: 'SCTP' }

/** The option value for a port with an optional protocol: `80`, `53/udp`, `9899/sctp`. */
export const servicePort: OptionValueType<ServicePort> = {
  placeholder: 'PORT[/PROTOCOL]',
  expected: 'a port from 1 to 65535 such as 80 (TCP), 53/udp or 9899/sctp',
  example: '80',
  parse: text => {
    const [, digits = '', name = 'tcp'] = /^(\d{1,5})(?:\/(tcp|udp|sctp))?$/i.exec(text) ?? []
    const port = Number(digits)
    const protocol = protocols[name.toLowerCase()]
    return protocol === undefined || port < 1 || port > 65_535 ? undefined : { protocol, port }
  },
}

/** The option value for a VIP with a port: `192.0.2.10:80`, `[2001:db8::10]:443`, `192.0.2.10:53/udp`. */
const vipWithPort: OptionValueType<ServicePort & { readonly vip: string }> = {
  placeholder: 'VIP:PORT',
  expected: 'an address with a port such as 192.0.2.10:80, [2001:db8::10]:443 or 192.0.2.10:53/udp',
  example: '192.0.2.10:80',
  parse: text => {
    const { host = '', port } = parseEndpoint(text.replace(/\/udp$/, '')) ?? {}
    const vip = parseAddress(host)?.text
    return vip === undefined || !port
      ? undefined
      : { vip, port, protocol: text.endsWith('/udp') ? 'UDP' : 'TCP' }
  },
}

const tunnelType: OptionValueType<Tunnel> = {
  placeholder: 'TYPE',
  expected: 'ipip, gre, gre:csum, or gue with its port such as gue:6080',
  example: 'gre',
  parse: text => {
    if (text === 'ipip' || text === 'gre') return { type: text }
    if (text === 'gre:csum') return { type: 'gre', checksum: 'csum' }
    const port: number | undefined = servicePort.parse(/^gue:(\d+)$/.exec(text)?.[1] ?? '')?.port
    return port === undefined ? undefined : { type: 'gue', port }
  },
}

/** A firewall rule that the user declares. Without ports, a redirect keeps the port. */
export type AssumedRule =
  | { readonly kind: 'arp' }
  | { readonly kind: 'redirect'; readonly from?: number; readonly to?: number }

const assumedRule: OptionValueType<AssumedRule> = {
  placeholder: 'RULE',
  expected: 'redirect, redirect:PORT:PORT such as redirect:80:8080, or arp',
  example: 'redirect',
  parse: text => {
    if (text === 'arp' || text === 'redirect') return { kind: text }
    const ports: string[] = /^redirect:(\d+):(\d+)$/.exec(text)?.slice(1) ?? []
    const [from, to] = ports.map(port => servicePort.parse(port)?.port)
    return from === undefined || to === undefined ? undefined : { kind: 'redirect', from, to }
  },
}

/** Ranges for the averages over 1, 5 and 15 minutes. */
type LoadRanges = readonly [Range, Range, Range]

/** One range for all three averages, or three ranges as in check_load. */
export const loadRanges: OptionValueType<LoadRanges> = {
  placeholder: 'RANGE[,RANGE,RANGE]',
  expected: 'a range such as 1.5, or three ranges for 1, 5 and 15 minutes such as 2,1.5,1',
  example: '2,1.5,1',
  parse: text => {
    const ranges = text.split(',').map(parseRange)
    const [one, five = one, fifteen = five] = ranges
    if (ranges.includes(undefined) || ![1, 3].includes(ranges.length)) return undefined
    return one && five && fifteen && [one, five, fifteen]
  },
  // `0:,0:,2` judges only one average on purpose.
  whyNeverTriggers: ranges =>
    ranges.some(range => canAlert(range)) ? undefined : whyRangeNeverTriggers(ranges[0]),
}

const [here, script, remote] = ['On the real server', 'The VIP script', 'From the monitoring host'] as const

/** Options that only make sense on the real server itself. */
const localOptions = {
  vip: many(address, {
    help: 'A VIP of the service on this host. With --config: a VIP of a firewall mark.',
    section: here,
    main: true,
  }),
  ...configOptionsFor(
    here,
    "Take VIPs and ports from this copy of the directors' keepalived.conf. The check uses the entries with an address of this host.",
  ),
  ...inSection(here, {
    method: single(choice('DR', 'NAT', 'TUN'), {
      help: 'How the directors forward to the VIPs of --vip. Default: DR. With --config, the file contains the method.',
      main: true,
    }),
    tunnel: many(tunnelType, {
      help: 'With --method TUN: the tunnel that the directors use: ipip, gre, gre:csum or gue:PORT. Default: any type.',
    }),
    gateway: many(address, {
      help: 'NAT: the address of the active director to which answers must return, unless the directors use SNAT. Default: the VIPs of --config in the network of this host.',
      main: true,
    }),
    'health-port': many(port, {
      help: 'With --vip: a TCP port to which the health checks of the directors connect, on the own address of this host.',
    }),
    interface: many(interfaceName, {
      help: 'An interface that leads to the directors. Default: the interfaces in the network of a VIP or of the real server.',
    }),
    'local-service': many(vipWithPort, {
      help: 'On a director: a service that it serves itself, for example with HAProxy. Add /udp for UDP. Without the VIP, a problem is a WARNING. --config names its own keepalived.conf.',
    }),
    'unused-pool': many(text('POOL', 'old-shop'), {
      help: 'With --local-service: no client uses this pool of HAProxy or nginx, so it needs no backend.',
    }),
    'role-checks': roleChecksOption('backend of HAProxy'),
    'assume-rule': many(assumedRule, {
      help: 'A firewall rule that the check cannot read or follow. redirect: it replaces the VIP on lo. redirect:80:8080: it also changes the port. arp: it replaces the ARP settings.',
    }),
  }),
  firewall: firewallOption(here),
  ...inSection(script, {
    'vip-script': single(
      { ...file, example: '/etc/init.d/lvs_real' },
      {
        help: 'The script that adds the VIPs to this host. It must be able to run: mode, first line and line ends. The check does not run it.',
      },
    ),
    backup: single(
      { ...backupPath, example: '/var/backups/lvs_real' },
      {
        help: 'A backup that must be identical to the script, or a directory with such a backup.',
      },
    ),
    'backup-age': backupAgeOption,
  }),
  ...inSection('Thresholds', {
    warning: single(loadRanges, {
      short: 'w',
      help: 'WARNING if the load average per core over 1, 5 and 15 minutes is outside these ranges.',
      main: true,
    }),
    critical: single(loadRanges, {
      short: 'c',
      help: 'CRITICAL if the load average per core is outside these ranges.',
      main: true,
    }),
  }),
} as const

/** Options for the HTTP request of -u, which only the monitoring host sends. */
const pageOptions = {
  ...inSection(remote, {
    vhost: single(host, {
      help: 'Name for the Host header, SNI and the certificate. Default: the value of -H.',
    }),
    expect: single(statusTexts, {
      short: 'e',
      help: 'One of these texts must be in the status line. Default: any status below 400.',
    }),
    string: many(text('TEXT', 'welcome'), {
      short: 's',
      help: 'The page must contain this text.',
    }),
    ssl: flag({ short: 'S', help: 'Use HTTPS.', main: true }),
    'no-verify': flag({ help: 'Accept any certificate.' }),
  }),
} as const

/** The option table of check_lvs_realserver. */
export const realServerOptions = {
  port: many(servicePort, {
    short: 'p',
    help: 'A port of the service: it must be open on this host. With -H it must accept a TCP connection.',
    section: 'Service',
    main: true,
  }),
  ...localOptions,
  hostname: single(host, {
    short: 'H',
    help: 'Check this real server from the monitoring host: ping, the ports of -p, and the page of -u.',
    section: remote,
    main: true,
  }),
  url: single(path, {
    short: 'u',
    help: 'Request this path from the real server, on the first port of -p. Default port: 80, or 443 with -S.',
    section: remote,
    main: true,
  }),
  ...pageOptions,
  packets: withDefault(integer(0, 20, 'N', 'a number of packets'), '5', {
    short: 'n',
    help: 'Number of ping packets. With 0 the check does not ping.',
    section: remote,
  }),
  'service-of': serviceOfOption,
} as const

export type RealServerOptions = Given<typeof realServerOptions>

/** The options that have no effect in some combinations, with the condition for each. */
export const realServerIdle: readonly IneffectiveOptions<RealServerOptions>[] = [
  { options: ['packets'], when: 'without -H', applies: ({ hostname }) => hostname === undefined },
  { options: ['no-verify'], when: 'without -S', applies: ({ ssl }) => !ssl },
  {
    options: families,
    when: 'on the addresses of this host',
    applies: options =>
      options['local-service'].length > 0 || (options.hostname ?? options.config) === undefined,
  },
  {
    options: ['unused-pool', 'role-checks'],
    when: 'without --local-service',
    applies: options => options['local-service'].length === 0,
  },
  {
    options: ['health-port'],
    when: 'without --vip and -p, or with --config',
    applies: ({ vip, port, config }) => vip.length === 0 || port.length === 0 || config !== undefined,
  },
  {
    options: ['assume-rule'],
    when: 'with --local-service',
    applies: options => options['local-service'].length > 0,
  },
  {
    options: ['interface'],
    when: 'with NAT',
    applies: ({ method, config }) => method === 'NAT' && config === undefined,
  },
]

/** Returns one sentence about options that contradict each other, or undefined if they are valid. */
export function validateRealServer(options: RealServerOptions): string | undefined {
  return options.hostname === undefined ? validateLocal(options) : validateRemote(options)
}

function findGiven(options: RealServerOptions, table: object): string | undefined {
  return Object.entries(options).find(
    ([name, value]) => Object.hasOwn(table, name) && isGiven(undefined, value),
  )?.[0]
}

function validateRemote(options: RealServerOptions): string | undefined {
  const { port, url, packets } = options
  const local = findGiven(options, localOptions)
  if (local !== undefined) return `--${local} works only on the real server itself, without -H`
  const other = port.find(({ protocol }) => protocol !== 'TCP')
  if (other !== undefined)
    return `-p: with -H only TCP ports can be checked, not ${other.port}/${other.protocol.toLowerCase()}`
  const page = findGiven(options, pageOptions)
  if (page !== undefined && url === undefined) return `--${page} requires -u PATH`
  if (packets === 0 && port.length === 0 && url === undefined) return '-n 0 requires -p PORT or -u PATH'
  return undefined
}

function validateLocal(options: RealServerOptions): string | undefined {
  const { vip, port, config, method, tunnel, gateway, warning, critical } = options
  const remoteOnly = findGiven(options, { url: true, ...pageOptions })
  if (remoteOnly !== undefined) return `--${remoteOnly} requires -H HOST`
  if (options['backup-age'] !== undefined && options.backup === undefined)
    return '--backup-age requires --backup FILE'
  if (options.backup !== undefined && options['vip-script'] === undefined)
    return '--backup requires --vip-script FILE'
  if (options['local-service'].length > 0) {
    const other = findGiven(options, {
      vip,
      port,
      method,
      tunnel,
      gateway,
      warning,
      critical,
      'vip-script': true,
    })
    return other === undefined ? undefined : `use only one of --local-service and --${other}`
  }
  const isNat = method === 'NAT'
  if (config === undefined && vip.length === 0 && !(isNat && port.length > 0))
    return isNat
      ? 'the service is missing: use -p PORT or --config FILE'
      : 'the service is missing: use --vip VIP -p PORT, or --config FILE, or -H HOST from the monitoring host'
  const id = checkConfigId(options)
  if (id !== undefined) return id
  if (method !== undefined && config !== undefined && vip.length === 0)
    return '--method requires --vip VIP: with --config, the file contains the method'
  if (tunnel.length > 0 && method !== 'TUN') return '--tunnel requires --method TUN'
  if (gateway.length > 0 && !isNat && config === undefined)
    return '--gateway requires --method NAT: with DR and TUN, answers do not return through the director'
  return (
    checkFamily('--vip', vip, options) ??
    warning?.map((range, at) => checkOrder(range, critical?.[at])).find(Boolean)
  )
}
