import { groupAlike } from '@lvs/host/data'
import {
  type Action,
  disruptiveStep,
  elsewhere,
  fix,
  inspect,
  runCommand,
  thisHost,
} from '@lvs/host/findings'
import { effectiveSetting, isPermanent, isUnanswered, parseRouteError } from '@lvs/host/network'
import { networkDirectories } from '@lvs/host/system'
import { count, formatPhrase, type Phrase, quoteWord, say } from '@lvs/plugin/text'
import { cuttingRoute, ipFor, looseRpFilter, neighbourRemoval } from '#advice/kernel.ts'
import { keepNetwork, setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import type { ClientPath } from '../facts.ts'
import { ifFewClients, ifLostLater, report } from '../rules.ts'

/** Why packets of a client stop. */
interface ClientLoss {
  readonly rule: 'vrf' | 'rp-filter' | 'no-route-back'
  readonly text: Phrase
  readonly action: Action
  /** Losses with the same cause are reported once: `gateway 192.0.2.1`. */
  readonly cause: string
}

/** The hint for a missing default route. Without that route, the kernel does not know the gateway. */
export const findGateway: Action = inspect(
  'Find the gateway in the network settings, then add the default route again',
  `grep -rsiw -e gateway -e via ${Object.values(networkDirectories).join(' ')} /etc/systemd/network /etc/NetworkManager /etc/sysconfig`,
)

/**
 * Reports where packets of clients stop on this host, with DR and TUN. A path stands for `clients` of `all` known clients.
 * `arrival` and `answer` are the kernel's routes for its request and its response. `special` is a route that leads the response
 * away from `link`, and `waitsFor` the port of a half-open connection.
 */
export function judgeClientPaths(paths: readonly ClientPath[]): Finding[] {
  const found = paths.filter(isJudgedHere).flatMap(path => {
    const problem = isBan(path) ? undefined : (judgeArrival(path) ?? judgeAnswer(path))
    return problem === undefined ? [] : { way: path, problem }
  })
  return groupAlike(found, ({ problem }) => problem.cause).map(same => {
    const [{ way: path, problem }, ...others] = same
    const { rule, text, action, cause } = problem
    return report(rule, text, {
      case: same.some(({ way: route }) => route.clients * 2 >= route.all) ? undefined : ifFewClients,
      values: {
        cause,
        client: path.client,
        clients: path.clients,
        address: path.served,
        interface: path.link,
      },
      actions: [action],
      details: others.map(other => formatPhrase(other.problem.text)),
    })
  })
}

/** Reports that all earlier clients have several half-open connections (`allWait`), although this host stops no response. */
export function judgeHalfOpen(paths: readonly ClientPath[] = []): Finding[] {
  const path = paths.find(({ allWait, isBehindNat }) => allWait && !isBehindNat)
  if (path === undefined) return []
  const text = say`answers from ${path.served} leave ${thisHost}, but no client confirms them: a filter elsewhere, such as anti-spoofing, probably drops packets`
  const actions = [
    elsewhere(
      inspect('If other real servers report this too, run on the director', 'check_lvs_director --firewall'),
    ),
    inspect(`Otherwise check that the switch port or the hypervisor allows the source ${path.served}`),
  ]
  return [
    report('no-route-back', text, {
      case: ifLostLater,
      variant: 'unconfirmed',
      values: { address: path.served },
      actions,
    }),
  ]
}

/**
 * True if this file reports on the path.
 * Behind NAT, the topic `gateway` judges the return path, unless a route drops the responses to a known client.
 */
function isJudgedHere({ isBehindNat, isKnown, special, answer }: ClientPath): boolean {
  return !isBehindNat || (isKnown && special !== undefined && !answer.ok)
}

/**
 * True for a ban, which is intended: a route blocks one client of another network, or fewer than half of them.
 * Behind NAT, a blocked client with a half-open connection counts as banned.
 */
function isBan({ answer, isNear, special, clients, all, isBehindNat, waitsFor }: ClientPath): boolean {
  if (isBehindNat) return waitsFor !== undefined
  return !answer.ok && special !== undefined && !isNear && clients * 2 < Math.max(all, 4)
}

/** Returns the cause if the kernel drops packets of the client before the service sees them. */
function judgeArrival(path: ClientPath): ClientLoss | undefined {
  const { arrival, answer, link, served, vrf, rpFilter } = path
  if (arrival === undefined || (arrival.ok && arrival.value.type === 'local')) return undefined
  if (vrf !== undefined)
    return {
      rule: 'vrf',
      cause: `vrf ${link}`,
      text: say`${link} belongs to the VRF ${vrf}, but ${served} does not: ${thisHost} drops packets from the directors`,
      action: keepNetwork(
        fix(
          'Remove the interface from the VRF',
          disruptiveStep(`ip link set ${quoteWord(link)} nomaster`, 'the services in this VRF'),
        ),
      ),
    }
  if (rpFilter === undefined || !answer.ok || !leadsAway(path)) return undefined
  const { device } = answer.value
  const removal = removeRoute(path)
  return {
    rule: 'rp-filter',
    cause: `device ${device}`,
    text: `${link} drops packets from ${nameClients(path)}: rp_filter is ${effectiveSetting(rpFilter)}, and the return path leads to ${device}`,
    action:
      path.isNear && removal !== undefined
        ? keepNetwork(
            fix(
              `Remove the route, because ${path.client} is in the network of ${quoteWord(link)}`,
              cuttingRoute(removal),
            ),
          )
        : setSysctls([looseRpFilter(link)]),
  }
}

/**
 * True if the response leaves by another interface than the one on which the request has arrived.
 * Containers of this host do not count: they are clients at the other interface, and when they have ended, nobody is there.
 */
function leadsAway(path: ClientPath): boolean {
  const { answer, link, isNear, waitsFor } = path
  if (!answer.ok || answer.value.type === 'local' || answer.value.device === link) return false
  return answer.value.gateway !== undefined || (isLost(path) && (isNear || waitsFor !== undefined))
}

/** True if nobody receives the response. */
function isLost({ nextHop, isDead }: ClientPath): boolean {
  return isDead === true || isUnanswered(nextHop)
}

/** Returns the cause if the responses do not leave this host, or leave it for a dead end. */
function judgeAnswer(path: ClientPath): ClientLoss | undefined {
  const { answer, client, served, link, nextHop, isDead, special } = path
  const [rule, who] = ['no-route-back', nameClients(path)] as const
  const ip = ipFor(client)
  const find = inspect(
    'Find out which rule or route leads there',
    `${ip} rule; ${ip} route get ${client} from ${served}`,
  )
  if (!answer.ok) {
    if (answer.kind !== 'unreachable') return undefined
    const type = parseRouteError(answer.text)
    if (type === undefined) {
      const text = say`${thisHost} has no route to ${who}: answers from ${served} do not leave`
      return { rule, cause: 'no route', text, action: findGateway }
    }
    const text = `${type === 'unreachable' ? 'an' : 'a'} ${type} route drops all answers to ${who}`
    const action = special === undefined ? find : keepNetwork(runCommand(`ip route del ${type} ${special}`))
    return { rule, cause: `${type} ${special ?? 'rule'}`, text, action }
  }
  const { type, device = 'nowhere', gateway } = answer.value
  // The VIP has the prefix length of a network: `judgeNetmasks` reports this.
  if (type === 'local') return undefined
  // Without the client that waits, nothing proves that the entry is wrong: many hosts ignore ping.
  if (isPermanent(nextHop) && path.waitsFor !== undefined) {
    const hop = gateway ?? client
    const text = `answers to ${who} get lost: the MAC address of ${hop} was entered by hand, and ${hop} does not answer`
    const command: string = neighbourRemoval(hop, device)
    const action = keepNetwork(
      gateway === undefined
        ? runCommand(command)
        : fix(`If ${hop} is the right gateway, remove the entry`, command),
    )
    return { rule, cause: `permanent ${hop}`, text, action }
  }
  const removal = removeRoute(path)
  // A route to a router that has failed is not wrong.
  const remove: string =
    gateway !== undefined && isLost(path)
      ? `If ${gateway} is a router, bring it back. Otherwise remove`
      : 'Remove'
  const action = removal === undefined ? find : keepNetwork(fix(`${remove} the route`, removal))
  if (path.isNear && path.waitsFor !== undefined && gateway !== undefined && !isLost(path)) {
    const text = `answers to ${who} leave through ${gateway}, although ${client} is in the network of ${link}, and do not arrive`
    return { rule, cause: `detour ${gateway}`, text, action }
  }
  if (!isLost(path)) return undefined
  if (gateway !== undefined && isDead !== true) {
    const text = `answers to ${who} leave through ${gateway}, but no host has this address`
    return { rule, cause: `gateway ${gateway}`, text, action }
  }
  // A client that does not answer any more is not this host's problem.
  if (!leadsAway(path)) return undefined
  const text = `answers to ${who} leave by ${device} instead of ${link}, and nobody receives them there`
  return { rule, cause: `device ${device}`, text, action }
}

function nameClients({ client, clients }: ClientPath): string {
  return clients > 1 ? `${client} and ${count(clients - 1, 'more client')}` : client
}

function removeRoute({ special, answer }: ClientPath): string | undefined {
  if (special === undefined || !answer.ok) return undefined
  const { gateway, device } = answer.value
  return `${ipFor(special)} route del ${special}${gateway === undefined ? '' : ` via ${gateway}`} dev ${quoteWord(device)}`
}
