import { type Finding, state } from '../../../core/finding.ts'
import { joinWords } from '../../../core/text.ts'
import type { LocalFacts } from '../facts.ts'
import { isInUse, type Vip } from '../vips/vip-state.ts'

/** A backup director that is a real server too may send requests back to the active one. */
export function judgeDirectorLoop(vips: readonly Vip[], { director, facing }: LocalFacts): Finding[] {
  if (director === undefined || !director.backupOnly.ok || director.backupOnly.value !== 0) return []
  // The active director has the VIP on the interface that faces the clients.
  const isActive = ({ address, holdings }: Vip) =>
    holdings.some(each => (facing[address] ?? []).includes(each.interface.name))
  const balanced = vips.filter(vip => director.shared.includes(vip.address) && isInUse(vip) && !isActive(vip))
  if (balanced.length === 0) return []
  const addresses = joinWords(balanced.map(({ address }) => address))
  const text = `net.ipv4.vs.backup_only is 0 on this backup director, expected 1: requests for ${addresses} may loop between the directors`
  const hint =
    'Make sure that the sync daemon runs (lvs_sync_daemon in keepalived.conf), then: sysctl -w net.ipv4.vs.backup_only=1'
  return [state('WARNING', text, { rule: 'director-loop', hint })]
}
