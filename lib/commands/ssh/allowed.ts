import type { Call } from '../../cluster/site/options/call.ts'

const common: readonly string[] = [
  'timeout',
  'use-ipv4',
  'use-ipv6',
  'state',
  'strict',
  'output',
  'verbose',
  'version',
  'config-id',
]
const limits = (...kinds: readonly string[]): string[] =>
  kinds.flatMap(kind => [`${kind}warning`, `${kind}critical`])

/**
 * The checks that the restricted key may run, with the options that may have any value. None of them names a file, a program
 * or a host to ask. A new option is refused until it is listed here.
 */
const harmless: Readonly<Record<string, readonly string[]>> = {
  check_lvs_cluster: ['agent', 'describe', 'boot', 'since', 'call', 'with'],
  check_lvs_director: [
    'role',
    'firewall',
    'no-ping',
    'since',
    'loaded-within',
    'no-log',
    ...limits('errors-', 'transitions-', 'conntrack-'),
  ],
  check_ipvs_drift: ['ipvsadm', 'no-health-checks', 'virtual-server', 'ignore', 'per-service', ...limits('')],
  check_keepalived_config: ['keepalived-version', 'copy', 'backup-age', 'peer-id'],
  check_vip_conflict: ['interface', 'owner', 'count'],
  check_lvs_realserver: [
    'vip',
    'local-service',
    'port',
    'method',
    'gateway',
    'interface',
    'firewall',
    ...limits(''),
  ],
}

export function isAgentCheck(name: string): boolean {
  return Object.hasOwn(harmless, name)
}

/** The options of a call that need `--allow`, as `NAME=VALUE` or `NAME`. */
export function listRiskyOptions({ check, options }: Call): string[] {
  const free: readonly string[] = [...common, ...(harmless[check] ?? [])]
  return Object.entries(options)
    .filter(([name]) => !free.includes(name))
    .flatMap(([name, given]) => [given].flat().map(value => nameOption(check, name, value)))
    .filter(option => option !== 'config=/etc/keepalived/keepalived.conf')
}

/** These options of check_lvs_cluster would make it ask other hosts, so a value for the other checks must not allow them. */
function nameOption(check: string, name: string, value: string | true): string {
  const known: string = check === 'check_lvs_cluster' ? `${check} --${name}` : name
  return value === true ? known : `${known}=${value}`
}
