import { say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { type Contradiction, contradictFilter, downgradeIfClientsConnect } from '#shared/connected-clients.ts'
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
  return downgradeIfClientsConnect(ofTable, connected, directorRules, findContradiction)
}

/**
 * The kinds of packets that every new connection needs.
 * Others are optional: a neighbour may know the MAC already, and a rule may only drop data.
 */
const neededPackets: readonly unknown[] = ['first', 'forwarded']

function findContradiction(finding: Finding): Contradiction | undefined {
  const { rule, clients, about } = finding
  // Otherwise the clients may have connected to the real servers that the rule does not concern.
  const isComplete: boolean = clients === 'all fail' || about?.realServers !== undefined
  const values: Readonly<Record<string, unknown>> = finding.values ?? {}
  switch (rule) {
    case 'firewall':
    case 'firewall-refuses':
      return isComplete && neededPackets.includes(values.packets) ? contradictFilter(finding) : undefined
    case 'mark-missing':
      return { of: 'services', although: 'the check finds no rule of the firewall that marks them' }
    case 'ip-forward-off':
      return { of: 'realServers', method: 'NAT', although: `${values.setting} is 0` }
    case 'real-server-off-link':
      return {
        of: 'realServers',
        method: 'DR',
        although: `the route to a real server with DR leads to ${values.gateway}`,
      }
    case 'vip-misplaced':
      return {
        of: 'vips',
        although: `the VIP is on ${values.interface}, and its network on ${values.expected}`,
      }
    case 'vmac-setting':
      return values.setting === 'rp_filter'
        ? {
            of: 'vips',
            although: `rp_filter is 1 on the vmac ${values.interface}: it may drop those of other networks`,
          }
        : undefined
    default:
      return undefined
  }
}

/** The rules that rely on the forwarding method in keepalived.conf, each with its text as a risk for the next start. */
const risks: Readonly<Record<string, string>> = {
  'ip-forward-off': 'would use NAT, but the kernel does not forward packets',
  'real-server-off-link': 'would use DR behind a router',
}

/**
 * Turns a finding into a risk if the IPVS table uses another forwarding method than keepalived.conf. check_ipvs_drift
 * reports the difference itself.
 */
function reconcileWithTable(finding: Finding, withOtherMethod: ReadonlySet<string>): Finding {
  const risk: string | undefined = risks[finding.rule ?? '']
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
