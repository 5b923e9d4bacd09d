import { familyOf, hostPrefixLength, namePorts, type ServicePort } from '@lvs/host/addresses'
import { fix, joinCommands, thisHost } from '@lvs/host/findings'
import { plural, say } from '@lvs/plugin/text'
import { quietArp } from '#advice/kernel.ts'
import { commandToSet, keepSysctls, keepVips } from '#advice/persistent-fixes.ts'
import type { Finding } from '#findings.ts'
import { nameVips } from './sentences.ts'
import { report as reportService } from './service/rules.ts'
import { report as reportVip } from './vips/rules.ts'

/** Returns the findings for a host that is to become a real server, but lacks these VIPs and listens on none of these ports. */
export function judgeUnprepared(vips: readonly string[], ports: readonly ServicePort[]): Finding[] {
  const findings: Finding[] = vips.length > 0 ? [reportMissingVips(vips)] : []
  if (ports.length > 0) {
    const actions = [fix('Start the service')]
    findings.push(reportService('service-down', `nothing listens on ${namePorts(ports)}`, { actions }))
  }
  return findings
}

function reportMissingVips(vips: readonly string[]): Finding {
  const settings = vips.some(vip => familyOf(vip) === 4) ? quietArp : []
  const commands: string[] = [
    ...(settings.length === 0 ? [] : [commandToSet(settings)]),
    ...vips.map(vip => `ip address add ${vip}/${hostPrefixLength(vip)} dev lo`),
  ]
  const text = say`${nameVips(vips)} ${plural(vips.length, 'is', 'are')} missing from ${thisHost}`
  const actions = [keepVips(keepSysctls(fix('Add the VIP', joinCommands(commands)), settings))]
  return reportVip('vip-not-bound', text, { about: { vips }, actions })
}
