import { fix, joinCommands, repeatFor, runCommand } from '../../../core/action.ts'
import type { Finding } from '../../../core/finding.ts'
import { placeholder, say, thisHost } from '../../../core/phrase.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { isInSubnet, networkOf } from '../../../core/subnet.ts'
import { plural } from '../../../core/text.ts'
import { isLoopback, isRunning } from '../../../parsers/host/interface.ts'
import { quietArp } from '../../kernel/commands.ts'
import { commandToSet, keepNetwork, keepSysctls, keepVips } from '../../lasting.ts'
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
 */
export function judgeMissingVips(
  vips: readonly Vip[],
  ports: readonly Listening[],
  isArpQuiet: boolean,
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
    const settings = !isArpQuiet && addresses.some(address => fullLength(address) === 32) ? quietArp : []
    const command = [...(settings.length === 0 ? [] : [commandToSet(settings)]), activateVips(things)].join(
      '; ',
    )
    const restore = (text: string) => keepVips(keepSysctls(fix(text, command), settings))
    if (closed.length > 0) {
      const text = say`${placeholder('host', 'this real server')} is drained: nothing listens on ${namePorts(closed)}, and ${where}`
      const actions = [
        fix('If this is planned, schedule a downtime or use --state drained=ok'),
        restore('Otherwise run this, then start the service'),
      ]
      return report('drained', text, { about, values, actions })
    }
    return report('vip-not-bound', say`${where}${forecast('get no answer', checksPass)}`, {
      about,
      clients: impactOf(checksPass),
      values: { ...values, checksPass },
      actions: [restore('Restore the VIP, or stop the service if you are removing this real server')],
    })
  })
}

/** Then lo is the problem, which judgeLoopback() reports with all its VIPs. */
function isOnDeadLoopback({ holdings }: Vip): boolean {
  return holdings.length > 0 && holdings.every(({ interface: own }) => isLoopback(own) && !isRunning(own))
}

/** The command after which the kernel accepts packets for these VIPs. */
function activateVips(vips: readonly Vip[]): string {
  const absent = vips.flatMap(({ address, holdings }) =>
    holdings.length === 0 ? `${address}/${fullLength(address)}` : [],
  )
  return joinCommands([
    ...(absent.length === 0 ? [] : [repeatFor(absent, vip => `ip address add ${vip} dev lo`)]),
    ...vips.flatMap(({ address, holdings: [holding] }) =>
      holding === undefined ? [] : activateVip(address, holding),
    ),
  ])
}

function activateVip(address: string, holding: Vip['holdings'][number]): string {
  const { name } = holding.interface
  const { prefix } = holding.address
  if (!isLoopback(holding.interface) && !isTunnel(holding.interface))
    return moveToLoopback(address, prefix, name)
  return isRunning(holding.interface) ? addAgain(address, prefix, name) : `ip link set ${quoteWord(name)} up`
}

/** On other interfaces than lo this host would answer ARP for the VIP. */
export function moveToLoopback(vip: string, prefix: number, name: string): string {
  return `ip address del ${vip}/${prefix} dev ${quoteWord(name)} && ip address replace ${vip}/${fullLength(vip)} dev lo`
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
        actions: [
          keepNetwork(
            runCommand(steps.map(step => `ip address ${step} dev ${quoteWord(name)}`).join(' && ')),
          ),
        ],
      })
    })
  })
}
