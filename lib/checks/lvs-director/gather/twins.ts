import { macsOf } from '../../../parsers/arp/round.ts'
import { holdingsOf } from '../../../parsers/host/interface.ts'
import { type Deadline, remaining } from '../../../probe/deadline.ts'
import { failure } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import { readInterfaces } from '../../../probe/questions/iproute.ts'
import { readNeighbours } from '../../../probe/questions/neighbours.ts'
import type { ExpectedFacts, LocalFacts, Twin } from '../facts.ts'
import { locateVips } from '../roles.ts'

type Known = Pick<LocalFacts, 'now' | 'network' | 'path' | 'log'>
type Doubt = Omit<Twin, 'mac'>

/** Milliseconds that ARP requests and the rest of the check need. */
const needed = 2_500
/** Milliseconds until the old MASTER has removed its VIPs. */
const settling = 5_000

/** Asks who else has an address of this host: after a takeover a VIP, and if health checks fail their source address. */
export async function findTwins(
  expected: ExpectedFacts,
  known: Known,
  probes: Probes,
  deadline: Deadline,
): Promise<Twin[]> {
  const doubts = [...listTakenVips(expected, known).slice(0, 2), ...listSources(expected, known).slice(0, 1)]
  if (doubts.length === 0 || remaining(deadline) < needed) return []
  const { askArp, findArping } = await import('../../../probe/questions/arp.ts')
  const arping = await findArping('arping', probes, deadline)
  if (!arping.ok) return []
  // A healthy director may ask in every run, and sudo would log a complaint each time.
  const command: Probes['command'] = async (program, ...rest) =>
    program === 'sudo' ? failure('denied', 'sudo was not asked') : probes.command(program, ...rest)
  const asked = doubts.map(async doubt => {
    const round = await askArp(
      arping.value,
      { ...doubt, count: 1, quiet: true },
      { ...probes, command },
      deadline,
    )
    return round.ok
      ? macsOf(round.value)
          .slice(0, 1)
          .map(mac => ({ ...doubt, mac }))
      : []
  })
  const twins = (await Promise.all(asked)).flat()
  return twins.length === 0 ? [] : confirm(twins, expected, probes, deadline)
}

/** VIPs of instances that have taken over. If adverts of another MASTER arrive, the log shows it. */
function listTakenVips({ instances }: ExpectedFacts, { now, network, log }: Known): Doubt[] {
  if (!network.ok || log?.ok !== true) return []
  return instances.flatMap(instance => {
    const { name, isBackup } = instance
    const last = log.value.instances.find(each => each.instance === name)?.last
    const isTroubled = log.value.lasting?.some(({ subject }) => subject?.split(' ')[0] === name)
    if (!isBackup || isTroubled || last?.to !== 'MASTER' || now - last.time < settling) return []
    const held = locateVips(instance, network.value.holdings).flatMap(({ holding }) => holding ?? [])
    const vip = held.find(({ address }) => !address.includes(':'))
    return vip?.interface === undefined
      ? []
      : { address: vip.address, interface: vip.interface, instance: name }
  })
}

function listSources({ instances }: ExpectedFacts, { path }: Known): Doubt[] {
  const vips = new Set(instances.flatMap(each => each.vips.map(({ address }) => address)))
  return (path?.ways ?? []).flatMap(({ route }) => {
    const { source = ':', device, type } = route.ok ? route.value : {}
    const isOwn = type === 'unicast' && !source.includes(':') && !vips.has(source)
    return isOwn && device !== undefined ? { address: source, interface: device } : []
  })
}

/** A VIP may just have moved. This host may hear itself on another interface, and real servers have the VIPs too. */
async function confirm(
  twins: readonly Twin[],
  { realServers = [] }: ExpectedFacts,
  probes: Probes,
  deadline: Deadline,
): Promise<Twin[]> {
  const [own, neighbours] = await Promise.all([
    readInterfaces(probes, deadline),
    readNeighbours(probes, deadline),
  ])
  if (!own.ok || !neighbours.ok) return []
  const servers = new Set(realServers.map(({ address }) => address))
  const isRealServer = (mac: string) =>
    neighbours.value.some(each => each.mac === mac && servers.has(each.address))
  return twins.filter(
    ({ address, mac, instance }) =>
      holdingsOf(address, own.value).length > 0 &&
      own.value.every(each => each.mac !== mac) &&
      (instance === undefined || !isRealServer(mac)),
  )
}
