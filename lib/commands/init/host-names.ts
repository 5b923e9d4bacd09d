import { Resolver } from 'node:dns/promises'
import { parseAddress } from '../../core/address.ts'
import { runInTurns } from '../../probe/concurrency.ts'
import { type Deadline, raceDeadline, withinSeconds } from '../../probe/deadline.ts'
import { readTextFile } from '../../probe/host/text-file.ts'
import type { Probes } from '../../probe/probes.ts'

const seconds: number = 3
const fileLimit: number = 16_000_000

/** The names of some addresses, from /etc/hosts or reverse DNS. Slow name servers only cost names. */
export async function findHostNames(
  addresses: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<ReadonlyMap<string, string>> {
  const hosts = await readTextFile('/etc/hosts', fileLimit, probes)
  const names: Map<string, string> = parseHosts(hosts.ok ? hosts.value : '')
  const unnamed: string[] = addresses.filter(address => !names.has(address))
  if (unnamed.length === 0) return names
  // Nothing could stop the resolver of the system.
  const resolver = new Resolver({ timeout: 1000, tries: 2 })
  const soon: Deadline = withinSeconds(seconds, deadline)
  const lookUp = async (address: string): Promise<void> => {
    const [name] = soon.signal.aborted ? [] : await resolver.reverse(address).catch(() => [])
    if (name !== undefined) names.set(address, name)
  }
  await raceDeadline<unknown>(
    soon,
    () => resolver.cancel(),
    settle => void runInTurns(unnamed, lookUp).then(settle),
  )
  return names
}

/** The first line of an address counts. */
function parseHosts(text: string): Map<string, string> {
  const pairs = text.split('\n').flatMap(line => {
    const [first = '', name] = line.replace(/#.*/, '').trim().split(/\s+/, 2)
    const address: string | undefined = parseAddress(first)?.text
    return address === undefined || name === undefined ? [] : [[address, name] as const]
  })
  return new Map(pairs.toReversed())
}
