/** A change in the network of the directors is common to all servers whose packets it may block. */

import { splitAddress } from '@lvs/checks/balancers'
import { type NonEmpty, parseAddress, type SettingKind } from '@lvs/checks/core'
import { contains, spanOf } from '@lvs/checks/parsers'
import { findRule, hasTrait } from '#rules/rule-index.ts'
import type { Change } from '#wire/settings/pack.ts'
import type { Fault } from '../../fault.ts'
import { sumChanges } from '../../settings/changes.ts'
import { findSeverity } from '../../settings/effect.ts'
import type { Context } from '../context.ts'
import { isInRange, isRouteAside } from '../suspects/packets.ts'
import { doCoincide, findOnset, findStrike, type Loss } from './losses.ts'

const ofNetwork: readonly SettingKind[] = ['filter', 'link', 'address', 'route']
const maxCuts: number = 50

/** Finds a change that may block all these servers, and that each of their directors has had just before. */
export type FindCut = (losses: NonEmpty<Loss>) => Change | undefined

export function indexCuts(context: Context): FindCut {
  const { settings } = context
  const known = new Map<string, Change[]>()
  const listCuts = (host: string): Change[] =>
    sumChanges(settings.readChanges(host))
      .filter(each => ofNetwork.includes(each.kind) && findSeverity(each) === 'drastic')
      .slice(-maxCuts)
  return losses => {
    const [first = [], ...others] = losses[0].directors.map(host =>
      known
        .getOrInsertComputed(host, listCuts)
        .filter(each =>
          losses.every(loss => doCoincide(each, findStrike(loss)) && mayCause(each, loss, context)),
        ),
    )
    return first.findLast(({ kind }) => others.every(own => own.some(each => each.kind === kind)))
  }
}

/** A line of another program, such as a rule of iptables. */
function readSetting({ kind, within, name, before, after = before }: Change): string {
  return kind === 'route' ? name : `${within} ${name} ${after}`
}

function mayCause(change: Change, { manner, servers, directors }: Loss, context: Context): boolean {
  const setting: string = readSetting(change)
  const fits: boolean = manner === 'way' || (manner === 'port' && /\breject\b/i.test(setting))
  // Health checks are not forwarded, and nearly all use TCP.
  const isAside: boolean = /\b(?:forward|lo)\b|(?<![,\w-])(?:udp|icmp|vrrp|112) /i.test(setting)
  const hosts: string[] = servers.map(({ address }) => splitAddress(address).host ?? '')
  if (isRouteAside({ ...change, hosts: directors }, hosts, context)) return false
  return fits && !isAside && servers.every(each => concerns(setting, splitAddress(each.address)))
}

/** True unless a setting names only other addresses or ports. */
function concerns(setting: string, { host = '', port = 0 }: ReturnType<typeof splitAddress>): boolean {
  const { networks, ports } = readTargets(setting)
  const hasHost: boolean =
    networks.length === 0 ||
    parseAddress(host) === undefined ||
    networks.some(each => contains(spanOf(each), spanOf(host)))
  return hasHost && (ports.length === 0 || ports.some(range => isInRange(port, range)))
}

/** A negated or shortened list may mean any packet. */
function readTargets(setting: string): Record<'networks' | 'ports', string[]> {
  if (/!|,\u2026/.test(setting)) return { networks: [], ports: [] }
  return {
    networks: setting.split(/[ ,]/).filter(word => parseAddress(word.split(/[/-]/, 1)[0] ?? '')),
    ports: /\b[sd]ports? ([\d,:-]+)/.exec(setting)?.[1]?.split(',') ?? [],
  }
}

/** The change that cuts off the servers may also block clients, adverts and ping. */
export function isSideEffect(fault: Fault, cut: Change, { directors }: Loss, context: Context): boolean {
  const setting: string = readSetting(cut)
  const [address = ''] = context.findDirector(directors[0])?.addresses ?? []
  const isGeneral: boolean = concerns(setting, { host: address })
  const fits: boolean = fault.alike.every(({ check, rule, host, place, values }) => {
    // Another director reports that nobody answers ARP.
    if (rule === 'vip-unanswered') return cut.kind === 'link'
    if (place === 'VIP' || place === 'service') {
      const isSilent: boolean =
        hasTrait(rule, 'silent host') || (values.reason === 'no-answer' && !values.isConnected)
      return isGeneral && isSilent && context.findVip(host).holders.some(each => directors.includes(each))
    }
    if (!directors.includes(host)) return false
    return rule === 'no-ping-reply' ? isGeneral : findRule(check, rule)?.blames?.includes(cut.kind)
  })
  if (!fits) return false
  const { from, until } = findOnset(fault, context)
  return from < cut.until && until >= cut.until
}
