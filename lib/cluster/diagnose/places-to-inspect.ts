/** Chooses what to inspect if a failure has no known cause. */

import { formatLogCommand } from '@lvs/balancers/pools'
import { shortenKey } from '@lvs/host/addresses'
import { namesOf } from '@lvs/host/data'
import { type Action, inspect } from '@lvs/host/findings'
import { joinWords, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Cluster } from '#model/cluster.ts'
import { chooseSsCommand } from '#model/names.ts'
import { isUnanswered, type PlacedAction, type Problem } from '#model/problem.ts'

/** `where` follows the label: `on lvs1, as root`. Without `words`, the command needs no explanation. */
type PlaceToInspect = readonly [where: string, command: string, words?: string]

/**
 * Lists the steps for a failure without a known cause. Each step shows something that this run has not seen: the checks as root
 * on the hosts that were not fully examined, the log of the program, and tcpdump. `failing` are the failed requests, of which the
 * first gives the VIP and the service. `first` is the label of the first step.
 */
export function listPlacesToInspect(
  failing: readonly Problem[],
  cluster: Cluster,
  first = 'next step',
): PlacedAction[] {
  const { index, findVip } = cluster
  // The hosts on which root would see more: their agent is not known to work, or could not read the firewall (`filterGrant`).
  const unexamined = new Set(
    [...cluster.directors, ...cluster.realServers].flatMap(({ name, agent, filterGrant }) =>
      agent.or(false) && filterGrant === undefined ? [] : name,
    ),
  )
  const [vip = failing[0]?.host ?? ''] = failing[0]?.vips ?? []
  const [service] = failing[0]?.services ?? []
  const vipOwners = findVip(vip).holders
  const directors = vipOwners.length > 0 ? vipOwners : namesOf(cluster.directors)
  const servers = uniq(
    failing.flatMap(({ services = [] }) => [...services].flatMap(service => index.serversOf(service))),
  )
  const on = (hosts: readonly string[]) => `on ${joinWords(hosts, 3)}, as root`
  // Without a scheduler, a program on the directors serves the service, and not IPVS.
  const isLocal = service !== undefined && service.scheduler === undefined
  // The program of a real server that answers a direct request is not the cause of silence.
  const isCleared = (name: string): boolean =>
    failing.slice(0, 1).some(isUnanswered) &&
    service?.servers.some(
      server => index.nameOf(server.address) === name && service.findDirect(server)?.answers,
    ) === true
  const serving = isLocal ? directors : servers.filter(name => !isCleared(name))
  const ssCommand = service && chooseSsCommand(service) + (isLocal ? ` sport = :${service.port}` : '')
  const daemon = cluster
    .findDirector(directors[0])
    ?.programs.find(program => service && program.services.includes(service.key))
  const log: string | undefined = daemon && formatLogCommand(daemon)
  const logSteps: PlaceToInspect[] =
    log !== undefined
      ? [[on(serving), log, `Read the log of ${daemon?.name}`]]
      : ssCommand && serving.length > 0
        ? [[on(serving), ssCommand, 'Find the program, and read its log']]
        : []
  // A wrong response proves that the network path works.
  if (failing[0]?.shows === 'content' && logSteps.length > 0) return makeSteps(logSteps, first)
  const checkCommand = isLocal
    ? `lvs-checks check_lvs_realserver --local-service ${quoteWord(shortenKey(service.key))} --firewall`
    : 'lvs-checks status'
  const checkSteps = [directors, servers]
    .map(hosts => hosts.filter(name => unexamined.has(name)))
    .flatMap((hosts): PlaceToInspect[] => (hosts.length === 0 ? [] : [[on(hosts), checkCommand]]))
  const packets = `host ${vip}${service?.port === undefined ? '' : ` and port ${service.port}`}`
  const watch: PlaceToInspect = [
    on(directors),
    `tcpdump -ni any ${packets}`,
    'Watch whether requests arrive and answers leave',
  ]
  // With IPVS, tcpdump comes first, because it shows whether the director or a real server refuses.
  return makeSteps([...checkSteps, ...(isLocal ? [...logSteps, watch] : [watch, ...logSteps])], first)
}

function makeSteps(places: readonly PlaceToInspect[], first: string): PlacedAction[] {
  return places.map(([where, command, words], at) => [
    `${at === 0 ? first : 'then'} ${where}`,
    words === undefined ? { ...inspect('Run', command), isSelfEvident: true } : inspect(words, command),
  ])
}

/**
 * Suggests the option for the PROXY protocol if all connections break off. A server closes each connection that lacks the header
 * it expects, and keepalived cannot send the header either. The header is no suspect if the test request sends it or uses DNS or
 * UDP (`question`), or if a health check requests a page on that port.
 */
export function adviseOnProxy({ clients, rule, values, services }: Problem): Action[] {
  const [service] = services ?? []
  if (service === undefined || service.sendsProxyHeader || service.question !== undefined) return []
  const asksForPage = service.servers.some(({ port, checks = [] }) =>
    checks.some(check => check.page !== undefined && (check.port || port) === port),
  )
  if (asksForPage || clients !== 'all fail' || (values.reason ?? rule) !== 'broken-off') return []
  const text: string =
    'If its clients send the PROXY protocol, add proxy-protocol: 1 to its options in the site file'
  return [inspect(text)]
}

/** Returns an action for a real server whose finding has none, as with a host that is slow, or behind a router. */
export function adviseOnPing({ place, host }: Problem, { realServers }: Cluster): Action[] {
  if (place !== 'real server') return []
  const address = realServers.find(({ name }) => name === host)?.addresses[0] ?? host
  return [
    inspect(`Check whether ${host} is running, and how fast a director reaches it`, `ping -c 5 ${address}`),
  ]
}
