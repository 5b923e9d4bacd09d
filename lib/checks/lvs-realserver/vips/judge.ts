import {
  addressesOf,
  hostPrefixLength,
  isInSubnet,
  namePorts,
  networkOf,
  type ServicePort,
} from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import {
  changedAddresses,
  fix,
  inspect,
  joinCommands,
  placeholder,
  repeatFor,
  runCommand,
  thisHost,
} from '@lvs/host/findings'
import { isLoopback, isRunning } from '@lvs/host/network'
import { count, joinWords, plural, quoteWord, say } from '@lvs/plugin/text'
import { forecast } from '#advice/forecast.ts'
import { changing, linkRaising, quietArp } from '#advice/kernel.ts'
import { commandToSet, keepNetwork, keepSysctls, keepVips } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { isArpQuiet } from '../arp/exposure.ts'
import type { LocalServerFacts } from '../facts.ts'
import { isTunnel } from '../interfaces/director-links.ts'
import type { ClientPath } from '../path/facts.ts'
import {
  aboutTargets,
  adviseToAssumeRedirect,
  commandToReaddAddress,
  impactOf,
  nameVips,
} from '../sentences.ts'
import type { ServicePortState } from '../service/listening.ts'
import { ifRedirectUnknown, report } from './rules.ts'
import {
  belongsHere,
  describeLocation,
  type ExpectedServerVip,
  isReceived,
  listUnredirected,
  locateVip,
  type VipStatus,
} from './vip-state.ts'

/**
 * Reports VIPs that are missing from this real server, which then drops what the directors send.
 * If the service is stopped too, they send nothing, and the host counts as drained.
 * That is the right way to remove a real server: first the service, then the VIP.
 */
export function judgeMissingVips(
  vips: readonly ExpectedServerVip[],
  ports: readonly ServicePortState[],
  facts: LocalServerFacts,
): Finding[] {
  const missing = vips.filter(
    vip => belongsHere(vip) && vip.route === 'missing' && !isOnDeadLoopback(vip) && !isReceived(vip),
  )
  const describe = (vip: ExpectedServerVip): MissingVipState => {
    const own = selectPorts([vip], ports)
    const active = own.filter(({ isOpen, checksPass }) => isOpen || checksPass)
    const closed = active.length === 0 ? own.map(({ port }) => port) : []
    const checksPass = active.length === 0 ? undefined : active.some(state => state.checksPass)
    const isPartly = vip.targets.some(({ redirect }) => redirect !== undefined)
    const { vips: doubted = [], otherPorts = {} } = facts.redirectDoubt ?? {}
    const isDoubted = doubted.includes(vip.address) && closed.every(({ port }) => port in otherPorts)
    return { location: locateVip(vip), closed, checksPass, isPartly, isDoubted }
  }
  return groupAlike(missing, vip => JSON.stringify(describe(vip))).map(same =>
    reportAbsence(same, describe(same[0]), selectPorts(same, ports), facts),
  )
}

interface MissingVipState {
  readonly location: VipStatus
  /** All ports of the VIP, if none is open and no health check passes. */
  readonly closed: readonly ServicePort[]
  readonly checksPass: boolean | undefined
  /** The firewall redirects some services of the VIP. */
  readonly isPartly: boolean
  /** A rule that the check does not know may lead to an open port. */
  readonly isDoubted: boolean
}

function selectPorts(
  vips: readonly ExpectedServerVip[],
  ports: readonly ServicePortState[],
): ServicePortState[] {
  const targets = new Set(vips.flatMap(listUnredirected))
  return ports.filter(({ target }) => targets.has(target))
}

/**
 * Makes the finding for VIPs with the same state: UNKNOWN if unread rules may redirect them, `drained` if the service is stopped
 * too, and otherwise an outage. The fix sets the ARP sysctls first if an IPv4 VIP needs them.
 */
function reportAbsence(
  vips: readonly ExpectedServerVip[],
  { location, closed, checksPass, isPartly, isDoubted }: MissingVipState,
  ports: readonly ServicePortState[],
  facts: LocalServerFacts,
): Finding {
  const addresses = addressesOf(vips)
  const where = say`${nameVips(addresses)} ${plural(addresses.length, 'is', 'are')} ${describeLocation(location)}`
  const about = aboutTargets(vips.flatMap(listUnredirected))
  const values = { status: location.status, interface: location.interfaces[0] }
  const settings =
    !isArpQuiet(facts) && addresses.some(address => hostPrefixLength(address) === 32) ? quietArp : []
  const command = [...(settings.length === 0 ? [] : [commandToSet(settings)]), activateVips(vips)].join('; ')
  const restore = (text: string) => keepVips(keepSysctls(changing(addresses, fix(text, command)), settings))
  const byRule =
    location.status === 'missing' ? [fix('If this host took the VIP with REDIRECT, restore that rule')] : []
  const lost = { about, clients: impactOf(checksPass), values: { ...values, checksPass } }
  if (isDoubted) {
    const text = say`${where}: clients get no answer unless the firewall redirects them`
    const declare = adviseToAssumeRedirect(
      ports.map(({ port }) => port),
      facts,
    )
    const byAddress = restore('If this host has no rule for that, run')
    // A host with the ARP settings probably had its VIPs on lo, so restoring them comes first.
    const actions = settings.length === 0 ? [byAddress, declare] : [declare, byAddress]
    return report('vip-not-bound', text, { ...lost, case: ifRedirectUnknown, actions })
  }
  if (closed.length > 0 && !isPartly) {
    const text = say`${placeholder('host', 'this real server')} seems to be taken out of service: nothing listens on ${namePorts(closed)}, and ${where}`
    const planned = fix('If this is planned, schedule a downtime or use --state drained=ok')
    // A host without the ARP settings may never have had the VIP on lo.
    const lead: string =
      settings.length > 0 ? 'Restore its REDIRECT rule if it had one. Otherwise' : 'Unless this is planned,'
    const actions = [restore(`${lead} restore the VIP, then start the service`), planned]
    return report('drained', text, { about, values, actions })
  }
  const doubt = location.status === 'missing' ? facts.redirectDoubt : undefined
  const unruled =
    isPartly && ports.length > 0 ? `, and no rule redirects ${namePorts(ports.map(({ port }) => port))}` : ''
  const seen = doubt?.dropped ? `, which has just dropped ${count(doubt.dropped, 'packet')}` : ''
  // An address does not help if the service has another port.
  const needsRule = isPartly || ports.some(port => port.target.checkPort && port.checksPass && !port.isOpen)
  const rest = needsRule ? 'open its port' : 'stop the loop between the directors with backup_only'
  const actions =
    needsRule || (byRule.length > 0 && wouldLoop(addresses, facts))
      ? [...byRule, fix(`Otherwise add the VIP to lo, and ${rest}`)]
      : [
          restore('Restore the VIP, or stop the service if you are removing this real server'),
          ...(doubt && settings.length > 0 ? byRule : []),
        ]
  const text = say`${where}${seen}${unruled}${forecast('get no answer', checksPass)}`
  return report('vip-not-bound', text, { ...lost, actions })
}

/** True if, with these VIPs on lo, this backup director would balance their requests again. */
function wouldLoop(vips: readonly string[], { director }: LocalServerFacts): boolean {
  const isGuarded: boolean = director?.backupOnly?.ok !== true || director.backupOnly.value !== 0
  return !isGuarded && vips.some(vip => director?.shared.includes(vip))
}

/** True if the VIP is only on lo, and lo is down. `judgeLoopback` reports that, with all its VIPs. */
function isOnDeadLoopback({ holdings }: ExpectedServerVip): boolean {
  return holdings.length > 0 && holdings.every(({ interface: own }) => isLoopback(own) && !isRunning(own))
}

/** Returns the command after which the kernel accepts packets for these VIPs. */
function activateVips(vips: readonly ExpectedServerVip[]): string {
  const absent = vips.flatMap(({ address, holdings }) =>
    holdings.length === 0 ? `${address}/${hostPrefixLength(address)}` : [],
  )
  return joinCommands([
    ...(absent.length === 0 ? [] : [repeatFor(absent, vip => `ip address add ${vip} dev lo`)]),
    ...vips.flatMap(({ address, holdings: [holding] }) =>
      holding === undefined ? [] : activateVip(address, holding),
    ),
  ])
}

function activateVip(address: string, holding: ExpectedServerVip['holdings'][number]): string {
  const { name } = holding.interface
  const { prefix } = holding.address
  if (!isLoopback(holding.interface) && !isTunnel(holding.interface))
    return moveToLoopback(address, prefix, name)
  return isRunning(holding.interface) ? commandToReaddAddress(address, prefix, name) : linkRaising(name)
}

/** Returns the command that moves a VIP to lo. On other interfaces, this host would answer ARP for it. */
export function moveToLoopback(vip: string, prefix: number, name: string): string {
  return `ip address del ${vip}/${prefix} dev ${quoteWord(name)} && ip address replace ${vip}/${hostPrefixLength(vip)} dev lo`
}

/** Reports VIPs on lo that are not host addresses. On lo, an address with a shorter prefix makes its whole network local. */
export function judgeNetmasks(
  vips: readonly ExpectedServerVip[],
  paths: readonly ClientPath[] = [],
): Finding[] {
  return vips.filter(belongsHere).flatMap(({ address: vip, holdings }) => {
    const full = hostPrefixLength(vip)
    // `ifconfig lo:1 VIP/32` sets the prefix length 0, for which the kernel adds no IPv4 route.
    const isWide = (prefix: number): boolean => prefix < full && (prefix > 0 || full === 128)
    const wide = holdings.filter(holding => isLoopback(holding.interface) && isWide(holding.address.prefix))
    return wide.map(({ interface: { name }, address: { prefix } }) => {
      const network = networkOf(vip, prefix) ?? `${vip}/${prefix}`
      const lost = paths.find(
        ({ client, answer }) => answer.ok && answer.value.type === 'local' && isInSubnet(client, vip, prefix),
      )
      const shown = lost === undefined ? '' : ` such as ${lost.client}`
      const text = say`VIP ${vip} has the prefix length ${prefix} on ${name}, expected ${full}: ${thisHost} cannot reach other hosts in ${network}${shown}`
      const steps = [`add ${vip}/${full}`, `del ${vip}/${prefix}`]
      // An interface has an IPv6 address only once, whatever its prefix: the old one must go first.
      if (full === 128) steps.reverse()
      const command = steps.map(step => `ip address ${step} dev ${quoteWord(name)}`).join(' && ')
      // It concerns all services: this host may lose their clients, and the directors.
      return report('vip-netmask', text, {
        ...(lost && { case: 'if answers to clients in that network get lost', clients: 'some fail' }),
        values: { vip, prefix, interface: name, client: lost?.client },
        actions: [keepNetwork(changing([vip], runCommand(command)))],
      })
    })
  })
}

/**
 * Replaces the steps of a finding if they would add, delete or move a VIP that keepalived manages on this host.
 * The MASTER would lose its VIP, or the standby would get a second one.
 */
export function leaveVipsToKeepalived(finding: Finding, { managed }: LocalServerFacts): Finding {
  const changed = new Set(finding.actions?.flatMap(action => action[changedAddresses] ?? []))
  const touched = managed?.vips.filter(vip => changed.has(vip)) ?? []
  if (touched.length === 0) return finding
  const vips: string = joinWords(touched)
  const lead: string = managed?.isCertain
    ? `Leave ${vips} to keepalived on this host`
    : `If keepalived on this host manages ${vips}, change no address. Otherwise a VIP belongs on lo`
  const text = `${lead}. Use --local-service for a service of a director itself, and check the director with`
  return { ...finding, actions: [inspect(text, 'check_lvs_director')] }
}
