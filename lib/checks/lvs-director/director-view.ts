/** Derives from the facts what all judges of check_lvs_director need, such as the role of each VRRP instance. */

import { addressesOf, familyOf, isInSubnet, isLoopbackAddress, vipsOf } from '@lvs/host/addresses'
import { describeAge } from '@lvs/host/data'
import {
  type Action,
  type Impact,
  inspect,
  joinAbout,
  type ProblemSubjects,
  type Values,
} from '@lvs/host/findings'
import type { Keepalived } from '@lvs/host/keepalived'
import type { LogError } from '@lvs/host/log'
import { valueIfOk } from '@lvs/host/probes'
import { type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import { type ConfigLoadState, findLoaded, findStartTime } from '#shared/loaded-config/config-loaded.ts'
import { ifNotLoadedYet, type softerCases } from './downgrade-cases.ts'
import type { ExpectedFacts, ExpectedInstance, LocalDirectorFacts, NetworkFacts } from './facts.ts'
import type { InstanceLog, LogFacts } from './log/facts.ts'
import { type DirectorOptions, directorDefaults } from './options.ts'
import type { Ipv6Loss } from './path/facts.ts'
import {
  failedScriptsOf,
  listIpv6Interfaces,
  locateVips,
  roleOf,
  type VipLocation,
  type VipRole,
} from './roles/vip-locations.ts'
import type { LastRole } from './sentences.ts'

/** The facts, and what several rules conclude from them. */
export interface DirectorView {
  readonly facts: LocalDirectorFacts
  readonly options: DirectorOptions
  readonly expected: ExpectedFacts | undefined
  readonly keepalived: Keepalived | undefined
  /** True if keepalived should run, but does not, and the check could see all processes. */
  readonly absent: boolean
  /** Seconds since the start of keepalived. */
  readonly age: number | undefined
  /** Start of keepalived, in milliseconds since the epoch. */
  readonly started: number | undefined
  readonly loaded: ConfigLoadState
  readonly network: NetworkFacts | undefined
  readonly instances: readonly InstanceView[]
  readonly log: LogFacts | undefined
}

export interface InstanceView {
  readonly expected: ExpectedInstance
  readonly locations: readonly VipLocation[]
  readonly role: VipRole
  /** Interfaces that do not exist, are down or have no carrier, so that the instance is in FAULT state. */
  readonly downInterfaces: readonly string[]
  /** Set if its interface, or one of its sync group, has lost IPv6. */
  readonly withoutIpv6: Ipv6Loss | undefined
  readonly log: InstanceLog | undefined
  /** Its tracked scripts that have failed and not succeeded since. */
  readonly failedScripts: readonly LogError[]
  /** The failed scripts that fail on purpose, because this host is not the leader of its database. */
  readonly leaderScripts: readonly LogError[]
  /** Its role according to the log, if its VIPs must show it by now. */
  readonly lastRole: LastRole | undefined
}

export function viewDirector(facts: LocalDirectorFacts, options: DirectorOptions): DirectorView {
  const expected = valueIfOk(facts.expected)
  const keepalived = valueIfOk(facts.keepalived)?.running
  const network = valueIfOk(facts.network)
  const log = valueIfOk(facts.log)
  const started = findStartTime(facts)
  return {
    facts,
    options,
    expected,
    keepalived,
    absent: facts.keepalived.ok && keepalived === undefined && !facts.needsNoKeepalived,
    age: started === undefined ? undefined : (facts.now - started) / 1000,
    started,
    loaded: findLoaded(facts, options['loaded-within'] ?? directorDefaults.loadedWithin),
    network,
    instances: (expected?.instances ?? []).map(instance => {
      const locations = network === undefined ? [] : locateVips(instance, network.holdings)
      const logged = log?.instances.find(log => log.instance === instance.name)
      const members = membersOf(instance, expected)
      const failedScripts = log === undefined ? [] : failedScriptsOf(instance, log)
      return {
        expected: instance,
        locations,
        role: roleOf(locations),
        downInterfaces: findDown(members, network),
        withoutIpv6: network?.withoutIpv6?.find(loss => listIpv6Interfaces(members).includes(loss.interface)),
        log: logged,
        failedScripts,
        leaderScripts: failedScripts.filter(script => isOnPurpose(script, options)),
        lastRole: findLastRole(facts, logged),
      }
    }),
    log,
  }
}

/**
 * True if a script of --leader-script has failed without a timeout.
 * A script that hangs says nothing about the role of its database.
 */
function isOnPurpose({ subject = '', logged }: LogError, options: DirectorOptions): boolean {
  return options['leader-script'].includes(subject) && !/timed/.test(`${logged}`)
}

/** Returns an instance and the others of its sync group. If one of them is in FAULT state, all are. */
function membersOf(instance: ExpectedInstance, expected: ExpectedFacts | undefined): ExpectedInstance[] {
  const group = expected?.groups?.find(({ members }) => members.includes(instance.name))
  if (expected === undefined || group === undefined) return [instance]
  const names = new Set(group.members)
  return expected.instances.filter(({ name }) => names.has(name))
}

function findDown(instances: readonly ExpectedInstance[], network: NetworkFacts | undefined): string[] {
  if (network === undefined) return []
  const stateOf = (name: string) => network.interfaces.find(link => link.name === name)?.state
  const isDown = (name: string) => [undefined, 'down', 'no-carrier'].includes(stateOf(name))
  const found = instances.flatMap(({ interface: own, ownInterface: vmac, trackedInterfaces = [] }) => {
    const down = [own, ...trackedInterfaces].filter(name => name !== undefined && isDown(name))
    // A vmac only counts if it is down. keepalived recreates a missing vmac, and a lost carrier comes from the interface below.
    return vmac !== undefined && stateOf(vmac) === 'down' ? [...down, vmac] : down
  })
  return uniq(found.flatMap(name => name ?? []))
}

/**
 * The seconds after which the VIPs must show a logged change of role.
 * The check reads the addresses before the log, so the addresses may not show a change that has just happened.
 */
const roleSettleSeconds = 10

function findLastRole(
  { now, keepalived }: LocalDirectorFacts,
  log: InstanceLog | undefined,
): LastRole | undefined {
  if (log?.last === undefined || !keepalived.ok || keepalived.value.running === undefined) return undefined
  const seconds = (now - log.last.time) / 1000
  return seconds > roleSettleSeconds ? { role: log.last.to, seconds } : undefined
}

/** True if the instance is not in FAULT state: it has its VIPs, or is BACKUP according to the log. */
export function isWorking({ role, lastRole }: InstanceView): boolean {
  return lastRole === undefined ? role === 'MASTER' : lastRole.role === role
}

export function namesOf(instances: readonly InstanceView[]): string[] {
  return instances.map(({ expected }) => expected.name)
}

/** Returns the subjects of a problem of whole instances, which include all their VIPs. */
export function aboutInstances(instances: readonly InstanceView[]): ProblemSubjects {
  return joinAbout(
    instances.map(({ expected }) => ({ instances: [expected.name], vips: addressesOf(expected.vips) })),
  )
}

/** True if the kernel has no IPVS, although virtual servers are configured. */
export function isWithoutModule({ facts, expected }: DirectorView): boolean {
  return facts.ipvs?.ok === true && facts.ipvs.value.noModule && (expected?.virtualServers ?? 0) > 0
}

/** Returns the hint to run the check in the network namespace of IPVS or keepalived. */
export function hintToEnter({ expected, keepalived }: DirectorView): Action[] {
  const name = expected?.ipvsNamespace ?? expected?.netNamespace ?? keepalived?.arguments.namespace
  const enter =
    name === undefined
      ? `nsenter -t ${keepalived?.parent.pid ?? 'PID'} -n`
      : `ip netns exec ${quoteWord(name)}`
  return [inspect('Run the check there', `${enter} check_lvs_director`)]
}

/** Seconds that keepalived needs to start. */
const startUpSeconds = 10

/**
 * Softens a difference between the configuration and this host. While keepalived starts, it is not a problem. If
 * keepalived may not have loaded the configuration yet, the difference may be the latest change: WARNING is enough.
 * The rule needs `cases: softerCases`. Usage: `report('table-empty', ...allowForChange(view, text, facts))`.
 */
export function allowForChange<const Facts extends { readonly values?: Values; readonly case?: string }>(
  { age, loaded, expected, facts: { now }, keepalived }: DirectorView,
  text: Phrase,
  facts: Facts,
): [Phrase, Facts | (Omit<Facts, 'case'> & { readonly case: keyof typeof softerCases })] {
  if (keepalived === undefined) return [text, facts]
  if (age !== undefined && age < startUpSeconds) {
    return [
      say`${text}, but keepalived was started only ${describeAge(age)} ago`,
      { ...facts, actions: [], case: 'while keepalived starts' },
    ]
  }
  if (loaded === 'yes' || expected?.newest === undefined || expected.isAsLoaded) return [text, facts]
  const { path, modified } = expected.newest
  return [
    say`${text}; ${path} was changed ${describeAge((now - modified) / 1000)} ago and may not be loaded`,
    {
      ...facts,
      values: { ...facts.values, changedFile: path },
      case: ifNotLoadedYet,
    },
  ]
}

/** True if this director has a VIP, or the given one. Without VRRP, it is always true, because every director serves. */
export function holdsVips({ network, instances }: DirectorView, vip?: string): boolean {
  if (instances.length === 0 || network === undefined) return true
  // A `quiet` VIP is on lo or a dummy interface, where a real server has it.
  return network.holdings.some(({ address, quiet }) => !quiet && (vip === undefined || vip === address))
}

/**
 * True if this director is a real server too.
 * Another director may then send clients to it, so it needs the VIPs as standby too.
 */
export function isRealServer({ network }: DirectorView): boolean {
  return network?.localServers?.some(address => !isLoopbackAddress(address)) === true
}

/** Returns the impact if this director has VIPs, and otherwise none. Clients do not notice the problems of a standby. */
export function ifServing(view: DirectorView, impact: Impact): Impact {
  return holdsVips(view) ? impact : 'nothing yet'
}

/** The configured VIPs of one family; undefined if there are none. */
export function listVips({ expected }: DirectorView, family: 4 | 6): string[] | undefined {
  const own = vipsOf(expected?.instances ?? []).filter(address => familyOf(address) === family)
  return own.length === 0 ? undefined : own
}

/** True if the address is in a network of this interface, or if that is unknown. */
export function isInNetworkOf(link: string | undefined, address: string, { network }: DirectorView): boolean {
  const own = network?.interfaces.find(({ name }) => name === link)?.addresses
  return own?.some(each => isInSubnet(address, each.address, each.prefix)) ?? true
}
