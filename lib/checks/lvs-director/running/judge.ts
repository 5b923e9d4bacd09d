import type { Rules } from '@lvs/host/findings'
import { say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { downgradeIfClientsConnect } from '#shared/connected-clients.ts'
import type { DirectorView } from '../director-view.ts'
import { directorRules } from '../rules.ts'
import { nameRealServers } from '../sentences.ts'

/**
 * Softens findings that the live state of the kernel contradicts.
 * That state outranks what keepalived.conf and the settings imply.
 */
export function reconcileWithKernel(findings: readonly Finding[], { facts }: DirectorView): Finding[] {
  const { connected, withOtherMethod = [] } = facts.running ?? {}
  const ofTable: Finding[] = findings.map(finding => reconcileWithTable(finding, new Set(withOtherMethod)))
  return downgradeIfClientsConnect(ofTable, connected, directorRules)
}

/**
 * Turns a finding into a risk if the IPVS table uses another forwarding method than keepalived.conf. check_ipvs_drift
 * reports the difference itself.
 */
function reconcileWithTable(finding: Finding, withOtherMethod: ReadonlySet<string>): Finding {
  const rules: Rules = directorRules
  // Only rules that depend on the forwarding method have `ifOtherMethod`, such as `would use DR behind a router`.
  const risk: string | undefined = rules[finding.rule ?? '']?.ifOtherMethod
  const { realServers = [] } = finding.about ?? {}
  const isContradicted: boolean = realServers.length > 0 && withOtherMethod.isSupersetOf(new Set(realServers))
  if (risk === undefined || !isContradicted || finding.state === 'OK') return finding
  return {
    ...finding,
    state: 'WARNING',
    clients: 'nothing yet',
    text: say`risk for the next start or reload: ${nameRealServers(realServers)} ${risk}`,
    details: [...finding.details, 'the IPVS table has another forwarding method than keepalived.conf'],
  }
}
