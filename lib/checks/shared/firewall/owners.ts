/** Finds the program that manages a firewall rule, such as ufw or fail2ban, and advises how to remove the rule through it. */

import { type Action, daemon, fix, inspect, runAfter, untilReboot } from '@lvs/host/findings'
import type { Chain, FilterPosition, Packet } from '@lvs/host/firewall'
import { quoteWord } from '@lvs/plugin/text'

/** A program that writes firewall rules. It would restore a deleted rule, so the fix must go through this program. */
type FirewallRuleOwner = 'keepalived' | 'fail2ban' | 'ufw' | 'firewalld' | 'Docker' | 'Kubernetes'

/** Patterns for the names of each program's tables, chains and sets. Users write the rules of DOCKER-USER themselves. */
const signs: Readonly<Record<FirewallRuleOwner, RegExp>> = {
  keepalived: /^nft \w+ keepalived |--match-set keepalived/,
  fail2ban: / f2b-/,
  ufw: /^\S+ \S+ ufw6?-/,
  firewalld: /^nft \w+ firewalld |^\S+ \S+ (?:[A-Z]+_direct|IN_\S+_deny) /,
  Docker: /^\S+ \S+ DOCKER /,
  Kubernetes: /^\S+ \S+ KUBE-|^nft \w+ kube-proxy /,
}

export function findOwner({ chain, rule }: FilterPosition): FirewallRuleOwner | undefined {
  const line: string = `${chain.table} ${chain.name} ${rule.text}`
  return (Object.keys(signs) as FirewallRuleOwner[]).find(owner => signs[owner].test(line))
}

/** Returns the steps to remove a rule through its owner, or undefined if no program owns it. */
export function adviseOwner(position: FilterPosition, packet: Packet): Action[] | undefined {
  switch (findOwner(position)) {
    case 'keepalived':
      // A reload may keep the rule.
      return [
        runAfter(
          'Remove vrrp_strict, strict_mode or no_accept from keepalived.conf, and each authentication block that strict mode disables, then',
          daemon.restart,
        ),
      ]
    case 'fail2ban':
      return [adviseUnban(position, packet)]
    case 'ufw':
      return adviseUfw(position)
    case 'firewalld':
      return adviseFirewalld(position)
    case 'Docker': {
      const filter: string = packet.port === undefined ? '' : ` --filter publish=${packet.port}`
      return [
        inspect(
          'Find the container with this port, then start it or remove its port',
          `docker ps -a${filter}`,
        ),
      ]
    }
    case 'Kubernetes':
      return [
        inspect(
          'Find the service of Kubernetes with this address, and correct it',
          'kubectl get services -A',
        ),
      ]
    default:
      return undefined
  }
}

function adviseUnban({ rule }: FilterPosition, { source }: Packet): Action {
  const [banned] = rule.conditions.flatMap(condition =>
    condition.on === 'source' && !condition.not ? [condition.values] : [],
  )
  const address = banned?.length === 1 ? banned[0]?.replace(/\/(?:32|128)$/, '') : source
  const unban: Action =
    address === undefined
      ? inspect('Find the ban, and end it with fail2ban-client unban', 'fail2ban-client banned')
      : fix('End the ban', `fail2ban-client unban ${quoteWord(address)}`)
  return untilReboot(unban, fix(`Add ${address ?? 'the address'} to ignoreip in /etc/fail2ban/jail.local`))
}

function adviseUfw({ chain }: FilterPosition): Action[] {
  const [, version, part] = /^ufw(6?)-(before|after)-/.exec(chain.name) ?? []
  if (part !== undefined)
    return [runAfter(`Remove the rule from /etc/ufw/${part}${version}.rules, then`, 'ufw reload')]
  // Several commands of ufw write the same rule, and ufw only deletes the one that was typed.
  return [inspect('Find the rule, and remove it with ufw delete', 'ufw status numbered')]
}

/** Returns the zone of firewalld that a chain belongs to: `public` for `filter_IN_public_allow`. */
export function findZoneOf({ name }: Pick<Chain, 'name'>): string | undefined {
  return /^(?:[a-z]+_)?(?:IN|FWD|PRE)_(?!policy_)(.+?)(?:_(?:pre|log|deny|allow|post))?$/.exec(name)?.[1]
}

/**
 * Advises how to find and remove a rule of firewalld.
 * It removes a rule only in its own syntax, which the firewall does not show.
 */
function adviseFirewalld({ chain }: FilterPosition): Action[] {
  const zone = findZoneOf(chain)
  const list: string = chain.name.endsWith('_direct')
    ? '--direct --get-all-rules'
    : zone === undefined
      ? '--list-all-zones'
      : `--zone=${quoteWord(zone)} --list-all`
  return [
    inspect('Find the rule in firewalld', `firewall-cmd ${list}`),
    runAfter('Remove it with firewall-cmd --permanent, then', 'firewall-cmd --reload'),
  ]
}
