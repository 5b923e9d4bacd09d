import type { Finding } from '../../../core/finding.ts'
import { placeholder, say } from '../../../core/phrase.ts'
import { joinWords } from '../../../core/text.ts'
import { setSysctls } from '../../lasting.ts'
import type { LocalFacts } from '../facts.ts'
import { reportUnreadableSetting } from '../settings/judge.ts'
import { aboutVips, isInUse, type Vip } from '../vips/vip-state.ts'
import { report } from './rules.ts'

/** A backup director that is a real server too may send requests back to the active one. */
export function judgeDirectorLoop(vips: readonly Vip[], { director, facing }: LocalFacts): Finding[] {
  if (director?.backupOnly.ok === false)
    return [reportUnreadableSetting('net.ipv4.vs.backup_only is unknown', director.backupOnly)]
  if (director?.backupOnly.value !== 0) return []
  // The active director has the VIP on the interface that faces the clients.
  const isActive = ({ address, holdings }: Vip) =>
    holdings.some(each => (facing[address] ?? []).includes(each.interface.name))
  const balanced = vips.filter(vip => director.shared.includes(vip.address) && isInUse(vip) && !isActive(vip))
  if (balanced.length === 0) return []
  const addresses = joinWords(balanced.map(({ address }) => address))
  const text = say`net.ipv4.vs.backup_only is 0 on ${placeholder('host', 'this backup director')}, expected 1: requests for ${addresses} may loop between the directors`
  const action = setSysctls(
    [['net.ipv4.vs.backup_only', 1]],
    'Make sure that the sync daemon runs (lvs_sync_daemon in keepalived.conf), then',
  )
  return [
    report('director-loop', text, {
      about: aboutVips(balanced),
      values: { backupOnly: 0 },
      actions: [action],
    }),
  ]
}
