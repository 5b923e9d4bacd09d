import { isDeepStrictEqual } from 'node:util'
import { driftOptions } from '../../checks/ipvs-drift/options.ts'
import { configOptions } from '../../checks/keepalived-config/options.ts'
import { directorOptions } from '../../checks/lvs-director/options.ts'
import { realServerOptions } from '../../checks/lvs-realserver/options.ts'
import { conflictOptions } from '../../checks/vip-conflict/options.ts'
import { pingOptions } from '../../checks/vip-ping/options.ts'
import { dnsOptions } from '../../checks/vip-service/dns/options.ts'
import { httpOptions } from '../../checks/vip-service/http/options.ts'
import { tcpOptions } from '../../checks/vip-service/tcp/options.ts'
import { udpOptions } from '../../checks/vip-service/udp/options.ts'
import { commonOptions } from '../../runtime/cli/common.ts'
import type { Kind, Option, Table } from '../../runtime/cli/option.ts'
import { file } from '../../runtime/cli/option-types.ts'
import { failoverOptions } from './failover-options.ts'
import { clusterOptions } from './options.ts'
import {
  type Path,
  type Reading,
  readSeconds,
  readYesOrNo,
  resolveLocal,
  typedText,
  Unquoted,
} from './site-typing.ts'

/** The options of some checks, and whether these run on the monitoring host. */
interface Receiver {
  readonly tables: readonly Table[]
  readonly isLocal: boolean
}

const service: Receiver = { tables: [httpOptions, tcpOptions, dnsOptions, udpOptions], isLocal: true }
const hostCheck: Receiver = { tables: [directorOptions, realServerOptions], isLocal: true }
const receivers = new Map<unknown, Receiver>([
  ['check_vip_service', service],
  ['check_vip_ping', { tables: [pingOptions], isLocal: true }],
  ['check_lvs_cluster', { tables: [clusterOptions], isLocal: true }],
  ['check_lvs_failover', { tables: [failoverOptions], isLocal: true }],
  ['check_lvs_director', { tables: [directorOptions], isLocal: false }],
  ['check_lvs_realserver', { tables: [realServerOptions], isLocal: false }],
  ['check_ipvs_drift', { tables: [driftOptions], isLocal: false }],
  ['check_keepalived_config', { tables: [configOptions], isLocal: false }],
  ['check_vip_conflict', { tables: [conflictOptions], isLocal: false }],
])

/**
 * Reads the value of an option of a check as it was meant. Later steps refuse unknown options and invalid values.
 * @param path its place in the site file, which ends with its name
 * @throws Refusal
 */
export function adaptOption(value: unknown, path: Path, reading: Reading): unknown {
  const [section, check] = path
  const receiver = section === 'options' ? receivers.get(check) : section === 'services' ? service : hostCheck
  const name = String(path.at(-1))
  const tables: readonly Table[] = [...(receiver?.tables ?? []), commonOptions]
  const option: Option | undefined = tables.find(table => Object.hasOwn(table, name))?.[name]
  if (value === null)
    throw reading.refuse(path, 'the value is missing: use yes or no for a flag, and quotes for a text')
  const switched: boolean | undefined = readSwitch(value, option)
  if (switched === false && (option?.type === 'single' || option?.type === 'many'))
    throw reading.refuse(path, `expected ${option.kind.expected}: only a flag can be switched off`)
  if (switched !== undefined) return switched
  const adaptOne = (each: unknown): unknown => {
    const text: string | undefined = typedText(each)
    if (text === undefined || option === undefined || !('kind' in option)) return text ?? each
    const { kind } = option
    if (kind.parse !== file.parse) return respell(text, each instanceof Unquoted ? each.value : text, kind)
    if (text === '' || text.startsWith('/') || isProgramName(text, kind)) return text
    if (receiver?.isLocal) return resolveLocal(text, path, reading)
    reading.doubt(path, 'write the full path: this check runs on another host')
    return text
  }
  return Array.isArray(value) ? value.map(adaptOne) : adaptOne(value)
}

/** undefined if the value is a text or a number for this option. */
function readSwitch(value: unknown, option: Option | undefined): boolean | undefined {
  const text: string = typedText(value) ?? ''
  if (option?.type === 'flag') return readYesOrNo(text)
  // `string: true` searches for this word, but `url: true` is a mistake that the check of the option names.
  if (option !== undefined && 'kind' in option && option.kind.parse(text) !== undefined) return undefined
  if (value instanceof Unquoted && typeof value.value === 'boolean') return value.value
  return (option?.type === 'maybe' || option?.type === 'count') && /^\D/.test(text)
    ? readYesOrNo(text)
    : undefined
}

function isProgramName(text: string, { placeholder }: Kind<unknown>): boolean {
  return placeholder === 'PROGRAM' && !text.includes('/')
}

/** A text stays as it was typed. A number or a time gets its usual spelling: `5.0` and `5s` become `5`. */
function respell(text: string, value: unknown, kind: Kind<unknown>): string {
  const typed: unknown = kind.parse(text)
  const isTime: boolean = typed === undefined && ['SECONDS', 'TIME'].includes(kind.placeholder)
  const number: unknown = (isTime ? readSeconds(text) : undefined) ?? value
  if (typeof number !== 'number') return text
  const plain: unknown = kind.parse(String(number))
  const isSame: boolean =
    typed === undefined ? plain !== undefined && typeof plain !== 'string' : isDeepStrictEqual(typed, plain)
  return isSame ? String(number) : text
}
