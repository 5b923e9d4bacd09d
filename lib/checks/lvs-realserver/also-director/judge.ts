/**
 * Evaluates a real server that is also a director: which VIPs it needs as a standby, and whether requests loop between the
 * directors.
 */

import { addressesOf, familyOf } from '@lvs/host/addresses'
import { type Action, fix, hostAt, joinCommands, placeholder } from '@lvs/host/findings'
import { count, joinWords, say } from '@lvs/plugin/text'
import { withoutForecast } from '#advice/forecast.ts'
import { keepFilterRule, setSysctls } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import type { ForwardedService, LocalServerFacts, OwnTableFacts } from '../facts.ts'
import { isVipOwner } from '../interfaces/director-links.ts'
import { reportUnreadableSetting } from '../settings/rules.ts'
import { aboutVips, type ExpectedServerVip, isInUse } from '../vips/vip-state.ts'
import { report } from './rules.ts'

/**
 * True if this host is a director of the service: its IPVS table (`director`) has the VIP, or any firewall mark.
 * As MASTER it has the VIP, and its responses need no other director.
 */
export function isBalancedHere(
  { vip }: Pick<ForwardedService, 'vip'>,
  { director }: LocalServerFacts,
): boolean {
  return director !== undefined && (director.marks || director.vips.includes(vip ?? ''))
}

/**
 * True if the VIP may be missing until this host becomes MASTER, because no other director sends clients here.
 * Either keepalived.conf shows that (`unshared`), or each director seems to list only itself (`unlisted`) and this host is not
 * dropping packets for a missing address.
 */
export function isNeededOnlyAsMaster(vip: ExpectedServerVip, facts: LocalServerFacts): boolean {
  const isUnshared = facts.expected.ok && facts.expected.value.unshared?.includes(vip.address) === true
  const isUnlisted = facts.director?.unlisted?.includes(vip.address) === true && !facts.redirectDoubt?.dropped
  return (isUnshared || isUnlisted) && !isInUse(vip) && isBalancedHere({ vip: vip.address }, facts)
}

/** Marks a finding as having no impact yet if all its VIPs are in `awaited`: another director serves their clients. */
export function clearImpactOnStandby(finding: Finding, awaited: readonly ExpectedServerVip[]): Finding {
  const isSpared = finding.about?.vips?.every(vip => awaited.some(({ address }) => address === vip)) === true
  return isSpared ? { ...finding, text: withoutForecast(finding.text), clients: 'nothing yet' } : finding
}

const standby = placeholder('host', 'this backup director')

/**
 * Reports a forwarding loop, or the risk of one: a backup director that is also a real server may send requests back to the
 * active one.
 */
export function judgeDirectorLoop(
  vips: readonly ExpectedServerVip[],
  { director, redirects = {} }: LocalServerFacts,
): Finding[] {
  if (director?.backupOnly === undefined) return []
  if (!director.backupOnly.ok)
    return [reportUnreadableSetting('net.ipv4.vs.backup_only is unknown', director.backupOnly)]
  const { loop, lacksBackupDaemon } = director
  const backupOnly = director.backupOnly.value
  if (loop !== undefined) {
    const text = say`requests for ${joinWords(loop.vips)} loop between the directors: ${standby} sends them back to ${hostAt(loop.director)} (${count(loop.connections, 'connection')})`
    return [
      report('director-loop', text, {
        about: aboutVips(vips.filter(({ address }) => loop.vips.includes(address))),
        case: 'if requests loop',
        clients: 'some fail',
        values: { backupOnly, connections: loop.connections },
        actions: [adviseOnLoop(director)],
      }),
    ]
  }
  // A redirected request has another address when it reaches IPVS.
  if ((backupOnly !== 0 && !lacksBackupDaemon) || Object.keys(redirects).length > 0) return []
  // `shared`: the VIPs for which this host may choose another real server than the active director has.
  const balanced = vips.filter(
    vip => director.shared.includes(vip.address) && isInUse(vip) && !isVipOwner(vip.holdings),
  )
  if (balanced.length === 0) return []
  const cause =
    backupOnly !== 0
      ? say`backup_only has no effect on ${standby}, because the sync daemon does not run as backup`
      : say`net.ipv4.vs.backup_only is 0 on ${standby}, expected 1`
  const text = say`${cause}: this real server is also a director, so requests for ${joinWords(addressesOf(balanced))} may loop`
  const actions = [adviseOnLoop(director)]
  return [report('director-loop', text, { about: aboutVips(balanced), values: { backupOnly }, actions })]
}

function adviseOnLoop({ vips, loop, isActive, backupOnly, lacksBackupDaemon }: OwnTableFacts): Action {
  // A looping VIP that is not in the table is balanced by a firewall mark.
  if (loop?.vips.some(vip => !vips.includes(vip))) {
    const text = `Do not mark the packets that come from ${loop.director}`
    if (loop.mac === undefined) return fix(text)
    const commands = loop.vips.map(
      vip =>
        `${familyOf(vip) === 6 ? 'ip6tables' : 'iptables'} -t mangle -I PREROUTING -d ${vip} -m mac --mac-source ${loop.mac} -j ACCEPT`,
    )
    return keepFilterRule(fix(text, joinCommands(commands)))
  }
  // backup_only would also stop the virtual servers for which this host is MASTER.
  if (isActive)
    return fix(
      'Balance a firewall mark instead of the VIP, and do not mark the packets of the other director',
    )
  const daemon =
    'Make sure that the sync daemon runs (lvs_sync_daemon with a VRRP instance in keepalived.conf)'
  if (backupOnly?.ok && backupOnly.value !== 0) return fix(daemon)
  return setSysctls([['net.ipv4.vs.backup_only', 1]], lacksBackupDaemon && `${daemon}, then`)
}
