import { fix, runCommand } from '../../../core/action.ts'
import type { Finding } from '../../../core/finding.ts'
import { placeholder, say, thisHost } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { isInSubnet, networkOf } from '../../../core/subnet.ts'
import { plural } from '../../../core/text.ts'
import { isLoopback, isRunning } from '../../../parsers/host/interface.ts'
import { impactOf } from '../about.ts'
import { isTunnel } from '../interfaces/director-links.ts'
import type { Way } from '../path/facts.ts'
import type { Listening } from '../service/listening.ts'
import { addAgain, forecast, namePorts, nameVips } from '../words.ts'
import { report } from './rules.ts'
import {
  aboutVips,
  belongsHere,
  describeLocation,
  fullLength,
  groupByProblem,
  locateVip,
  type Vip,
} from './vip-state.ts'

/**
 * Without its VIP the host drops what the directors send. If the service is stopped too, they send nothing any more: this
 * is the right way to remove a real server, first the service, then the VIP.
 * @param quietArp the command that keeps ARP quiet before a VIP is added; empty if it is quiet already
 */
export function judgeMissingVips(
  vips: readonly Vip[],
  ports: readonly Listening[],
  quietArp: string,
): Finding[] {
  const missing = vips.filter(
    each => belongsHere(each) && each.route === 'missing' && !isOnDeadLoopback(each),
  )
  const found = missing.map(vip => {
    const own = ports.filter(({ target }) => target.method !== 'NAT' && vip.targets.includes(target))
    const active = own.filter(({ isOpen, checksPass }) => isOpen || checksPass)
    const closed = active.length === 0 ? own.map(({ port }) => port) : []
    const checksPass = active.length === 0 ? undefined : active.some(each => each.checksPass)
    return { thing: vip, problem: { location: locateVip(vip), closed, checksPass } }
  })
  return groupByProblem(found).map(({ things, problem: { location, closed, checksPass } }) => {
    const addresses = things.map(({ address }) => address)
    const where = say`${nameVips(addresses)} ${plural(addresses.length, 'is', 'are')} ${describeLocation(location)}`
    const about = aboutVips(things)
    const values = { status: location.status, interface: location.interfaces[0] }
    const needsQuiet = quietArp !== '' && addresses.some(address => fullLength(address) === 32)
    const activating = things.map(activateVip)
    const command = [...new Set([...(needsQuiet ? [quietArp] : []), ...activating.slice(0, 5)])].join(' && ')
    if (closed.length > 0) {
      const text = say`${placeholder('host', 'this real server')} is drained: nothing listens on ${namePorts(closed)}, and ${where}`
      const actions = [
        fix('If this is planned, schedule a downtime or use --state drained=ok'),
        fix('Otherwise run this, then start the service', command),
      ]
      return report('drained', text, { about, values, actions })
    }
    return report('vip-not-bound', say`${where}${forecast('get no answer', checksPass)}`, {
      about,
      clients: impactOf(checksPass),
      values: { ...values, checksPass },
      actions: [fix('Restore the VIP, or stop the service if you are removing this real server', command)],
    })
  })
}

/** Then lo is the problem, which judgeLoopback() reports with all its VIPs. */
function isOnDeadLoopback({ holdings }: Vip): boolean {
  return holdings.length > 0 && holdings.every(({ interface: own }) => isLoopback(own) && !isRunning(own))
}

/** The command after which the kernel accepts packets for the VIP. */
function activateVip({ address, holdings }: Vip): string {
  const [holding] = holdings
  if (holding === undefined) return `ip address add ${address}/${fullLength(address)} dev lo`
  const { name } = holding.interface
  const { prefix } = holding.address
  if (!isLoopback(holding.interface) && !isTunnel(holding.interface))
    return moveToLoopback(address, prefix, name)
  return isRunning(holding.interface) ? addAgain(address, prefix, name) : `ip link set ${quoteWord(name)} up`
}

/** On other interfaces than lo this host would answer ARP for the VIP. */
export function moveToLoopback(vip: string, prefix: number, name: string): string {
  return `ip address del ${vip}/${prefix} dev ${quoteWord(name)} && ip address add ${vip}/${fullLength(vip)} dev lo`
}

/** On lo, an address with a shorter prefix makes its whole network local. */
export function judgeNetmasks(vips: readonly Vip[], ways: readonly Way[] = []): Finding[] {
  return vips.filter(belongsHere).flatMap(({ address: vip, holdings }) => {
    const full = fullLength(vip)
    const wide = holdings.filter(each => isLoopback(each.interface) && each.address.prefix < full)
    return wide.map(({ interface: { name }, address: { prefix } }) => {
      const network = networkOf(vip, prefix) ?? `${vip}/${prefix}`
      const lost = ways.find(
        ({ client, answer }) => answer.ok && answer.value.type === 'local' && isInSubnet(client, vip, prefix),
      )
      const shown = lost === undefined ? '' : ` such as ${lost.client}`
      const text = say`VIP ${vip} has the prefix length ${prefix} on ${name}, expected ${full}: ${thisHost} cannot reach other hosts in ${network}${shown}`
      const steps = [`add ${vip}/${full}`, `del ${vip}/${prefix}`]
      // An interface has an IPv6 address only once, whatever its prefix: the old one must go first.
      if (full === 128) steps.reverse()
      // It concerns all services: this host may lose their clients, and the directors.
      return report('vip-netmask', text, {
        ...(lost && { case: 'if answers get lost', clients: 'some fail' }),
        values: { vip, prefix, interface: name, client: lost?.client },
        actions: [runCommand(steps.map(step => `ip address ${step} dev ${quoteWord(name)}`).join(' && '))],
      })
    })
  })
}
