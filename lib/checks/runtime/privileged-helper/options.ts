/** Decides which options the privileged helper and the restricted ssh key accept only with `--allow`. */

import { type AgentCheck, isAgentCheck } from '@lvs/host/system'
import type { GivenOption } from '@lvs/plugin/runner'
import { findOwnUser, nameHelper, readAllowed } from './settings.ts'

/** A check and the options on its command line. */
interface WrittenCall {
  readonly check: string
  readonly options: Readonly<Record<string, true | string | readonly string[]>>
}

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
  'keepalived-version',
  'no-keepalived',
  'service-of',
]
const thresholdPairs = (...kinds: readonly string[]): string[] =>
  kinds.flatMap(kind => [`${kind}warning`, `${kind}critical`])

/**
 * The options that may have any value. None of them names a file, a program or a host to contact.
 * A new option is refused until it is listed here.
 */
const harmless: Readonly<Record<AgentCheck, readonly string[]>> = {
  check_lvs_cluster: ['agent', 'describe', 'boot', 'readiness', 'since', 'call', 'with'],
  check_lvs_director: [
    'role',
    'firewall',
    'no-ping',
    'since',
    'loaded-within',
    'no-log',
    'ignore-empty-pools',
    ...thresholdPairs('errors-', 'transitions-', 'conntrack-'),
  ],
  check_ipvs_drift: [
    'ipvsadm',
    'table-only',
    'no-health-checks',
    'role-checks',
    'virtual-server',
    'ignore',
    'only-differences',
    'agent',
    'per-service',
    'per-real-server',
    'counters',
    ...thresholdPairs('up-', 'connections-', 'server-connections-'),
    ...thresholdPairs(''),
  ],
  check_keepalived_config: ['copy', 'backup-age', 'peer-id'],
  check_vip_conflict: ['interface', 'owner', 'count'],
  check_lvs_realserver: [
    'vip',
    'local-service',
    'unused-pool',
    'role-checks',
    'assume-rule',
    'port',
    'health-port',
    'method',
    'tunnel',
    'gateway',
    'interface',
    'firewall',
    ...thresholdPairs(''),
  ],
}

/** The options of a call that need `--allow`, as `NAME=VALUE` or `NAME`. */
export function listRiskyOptions({ check, options }: WrittenCall): string[] {
  const free: readonly string[] = [...common, ...(isAgentCheck(check) ? harmless[check] : [])]
  return (
    Object.entries(options)
      // An id with path or pattern characters is risky: it replaces ${_INSTANCE}, also in the path of an include.
      .filter(
        ([name, given]) => !free.includes(name) || (name.endsWith('-id') && /[/*?[{$]|\.\./.test(`${given}`)),
      )
      .flatMap(([name, given]) => [given].flat().map(value => nameOption(check, name, value)))
      .filter(option => option !== 'config=/etc/keepalived/keepalived.conf')
  )
}

/**
 * Returns the name under which `--allow` lists an option. Options of check_lvs_cluster get a prefix: they would make it
 * contact other hosts, so a value for the other checks must not allow them.
 */
function nameOption(check: string, name: string, value: string | true): string {
  const known: string = check === 'check_lvs_cluster' ? `${check} --${name}` : name
  return value === true ? known : `${known}=${value}`
}

/**
 * Returns the options on a command line that root has not allowed for the privileged helper of this user.
 * Returns none if that is unknown.
 */
export function listUnallowed(check: string, given: readonly GivenOption[]): string[] {
  const risky: string[] = given.flatMap(({ name, value }) =>
    listRiskyOptions({ check, options: { [name]: value ?? true } }),
  )
  const allowed: string[] = (risky.length > 0 && readAllowed(nameHelper(findOwnUser()))) || risky
  return risky.filter(option => !allowed.includes(option))
}
