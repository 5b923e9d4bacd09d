import type { Deadline } from '@lvs/plugin'
import { parseObjects } from '#data/json.ts'
import { inspect } from '#findings/action.ts'
import { noteGap } from '#probes/gaps.ts'
import { adviseInstall } from '#probes/install-command.ts'
import { failure, type Outcome, success, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { readOutput } from '#probes/program-output.ts'
import { redactToolMessage } from '#secrets/redact.ts'
import { type FouPort, parseFouPorts } from '../parse/fou-port.ts'
import type { Interface } from '../parse/interface.ts'
import { parseInterfaces } from '../parse/parse-interfaces.ts'
import {
  type DefaultRoute,
  type MatchedRoute,
  parseDefaultRoutes,
  parseRouteGet,
  parseRouteMatch,
  type Route,
} from '../parse/route.ts'

type NeededProbes = Pick<Probes, 'command' | 'thisHost' | 'noteGap'>

/** All interfaces of this network namespace with their addresses. Needs no privilege. */
export async function readInterfaces(
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<readonly Interface[]>> {
  return queryInterfaces(parseInterfaces, probes, deadline)
}

/** The kinds of interfaces whose details some code reads, as `ip address show type KIND` names them. */
const detailedKinds: readonly string[] = [
  ...['bond', 'bond_slave', 'bridge', 'dummy', 'ipvlan', 'macvlan', 'veth', 'vlan', 'vrf_slave'],
  ...['gre', 'ip6gre', 'ip6tnl', 'ipip', 'sit', 'vti', 'vti6'],
]

/**
 * Parses the output of `ip -j -d address show`.
 * The details of one interface can break all of it: some versions of ip crash or print invalid JSON for VXLAN or ERSPAN.
 * The function then lists the interfaces without details, and adds only those of `detailedKinds`.
 */
export async function queryInterfaces<T>(
  parse: (stdout: string) => T | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<T>> {
  const detailed: string[] = ['-j', '-d', 'address', 'show']
  const whole: Outcome<T> = await runIp(detailed, parse, probes, deadline)
  if (whole.ok) return whole
  const calls = [['-j', 'address', 'show'], ...detailedKinds.map(kind => [...detailed, 'type', kind])]
  const parts =
    whole.kind === 'malformed'
      ? await Promise.all(calls.map(argv => runIp(argv, parseObjects, probes, deadline)))
      : [whole]
  const links = parts.flatMap(part => valueIfOk(part) ?? []).filter(({ ifname }) => ifname !== undefined)
  const merged: string = JSON.stringify([...new Map(links.map(link => [link.ifindex, link])).values()])
  const value: T | undefined = parts.every(({ ok }) => ok) ? parse(merged) : undefined
  return value === undefined ? noteGap('the interfaces', whole, probes) : success(value)
}

/** The route to an address; `unreachable` without a route. */
export async function readRoute(
  address: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<Route>> {
  return queryIp(['-j', 'route', 'get', address], parseRouteGet, probes, deadline)
}

/** The entry of the routing table that leads to an address; `unreachable` without one. */
export async function matchRoute(
  address: string,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<MatchedRoute>> {
  return queryIp(['-j', 'route', 'get', 'fibmatch', address], parseRouteMatch, probes, deadline)
}

/** The default routes of one family, the preferred one first. */
export async function readDefaultRoutes(
  family: 4 | 6,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<readonly DefaultRoute[]>> {
  return queryIp([`-${family}`, '-j', 'route', 'show', 'default'], parseDefaultRoutes, probes, deadline)
}

/** The ports for GUE. Needs no privilege. */
export async function readFouPorts(
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<readonly FouPort[]>> {
  const read = await runIp(['-j', 'fou', 'show'], parseFouPorts, probes, deadline)
  if (read.ok) return read
  // Without the module fou, the kernel does not know this request.
  if (read.kind === 'unreachable' && read.text.includes('No such file or directory')) return success([])
  return noteGap('the ports for GUE', read, probes)
}

/** Runs ip of iproute2. `parse` returns undefined if the output has an unknown format. */
export async function queryIp<T>(
  argv: readonly string[],
  parse: (stdout: string) => T | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<T>> {
  const read = await runIp(argv, parse, probes, deadline)
  // "No route" is a valid result of `route get`.
  if (read.ok || (read.kind === 'unreachable' && argv.includes('get'))) return read
  const isRouting: boolean = argv.includes('route') || argv.includes('rule')
  const subject = isRouting ? 'routes' : argv.includes('neigh') ? 'neighbours' : 'interfaces'
  return noteGap(`the ${subject}`, read, probes)
}

async function runIp<T>(
  argv: readonly string[],
  parse: (stdout: string) => T | undefined,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Outcome<T>> {
  const command = `ip ${argv.join(' ')}`
  const answer = await probes.command('ip', argv, deadline)
  if (!answer.ok) {
    if (answer.kind !== 'missing') return answer
    return { ...answer, hint: await adviseInstall('ip', probes) }
  }
  const output = readOutput(command, answer.value)
  // The kernel has no route, or one of the types unreachable, blackhole or prohibit.
  if (!output.ok && answer.value.stderr.startsWith('RTNETLINK answers'))
    return { ...output, kind: 'unreachable' }
  if (!output.ok) return output
  const value = parse(output.value)
  if (value !== undefined) return success(value)
  const hint = [inspect('Check the version of iproute2, expected 5.0 or later', 'ip -V')]
  return failure(
    'malformed',
    `the output of ${command} has an unknown format: ${redactToolMessage(output.value)}`,
    hint,
  )
}
