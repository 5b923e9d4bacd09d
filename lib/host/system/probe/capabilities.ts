import { readTextFile } from '#files/text-file.ts'
import { fix } from '#findings/action.ts'
import { firewallGap } from '#findings/firewall-gap.ts'
import type { FirewallProbes } from '#firewall/probe/program.ts'
import { noteGap } from '#probes/gaps.ts'
import { failure, valueIfOk } from '#probes/outcome.ts'

/** True if the check can read the firewall rules: in the privileged helper, or with CAP_NET_ADMIN (bit 12 of CapEff). */
export async function hasNetAdmin(probes: FirewallProbes): Promise<boolean> {
  if (probes.helper !== undefined) return true
  const status = await readTextFile('/proc/self/status', 65_536, probes)
  const [, digits] = /^CapEff:\s*([0-9a-f]+)\n/m.exec(valueIfOk(status) ?? '') ?? []
  if (digits !== undefined) return (BigInt(`0x${digits}`) & 0x1000n) !== 0n
  if (status.ok || status.kind !== 'missing') {
    const text = '/proc/self/status does not show whether this user may read it'
    noteGap(firewallGap('the firewall'), failure('malformed', text, [fix('Use --firewall')]), probes)
  }
  return false
}
