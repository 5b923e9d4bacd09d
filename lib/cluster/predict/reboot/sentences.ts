/** Writes the sentences that say what a reboot does not restore, and why. */

import { describeFlaw } from '@lvs/checks/rules'
import { explainLookalike, joinWords } from '@lvs/plugin/text'
import type { BootFact, BootRequirement } from '#wire/boot.ts'

/** Names a fact, such as `the VIP 192.0.2.10 on lo`. */
export function nameFact({ kind, name, value, device }: BootRequirement): string {
  const on: string = device === undefined ? '' : ` on ${device}`
  const names: Readonly<Record<BootRequirement['kind'], string>> = {
    keepalived: 'keepalived',
    service: `the service on ${name.replace(' ', ' port ')}`,
    setting: `${name} = ${value}`,
    module: `the module ${name}`,
    vip: `the VIP ${name}${on}`,
    address: `the address ${name}${on}`,
    interface: `the interface ${name}`,
    gateway: `the default route via ${name}`,
    mark: `the firewall mark ${name}`,
    filter: `the opening of the firewall for ${name}`,
  }
  return names[kind]
}

/** Describes a loss, such as `keepalived does not start` or `the VIP 192.0.2.10 on lo may be gone`. */
export function describeLoss(facts: readonly BootFact[]): string {
  const isCertain: boolean = facts.every(({ effect }) => effect === 'lost')
  const isOne: boolean = facts.length === 1
  const subject: string = joinWords(facts.map(nameFact), 3)
  if (facts.every(({ kind }) => kind === 'keepalived' || kind === 'service'))
    return `${subject} ${isCertain ? (isOne ? 'does' : 'do') : 'may'} not start`
  return `${subject} ${isCertain ? (isOne ? 'is' : 'are') : 'may be'} gone`
}

/** Explains why a boot does not restore something. Returns undefined if the agent has found no trace of it. */
export function explainBootLoss({ obstacle, place }: BootFact): string | undefined {
  if (obstacle === undefined) return undefined
  const { reason, name, detail } = obstacle
  switch (reason) {
    case 'disabled':
    case 'init script disabled':
      return `${name} is not enabled`
    case 'masked':
      return `${name} is masked`
    case 'transient':
      return `${name} only exists until the next boot`
    case 'not called':
      return `no unit, init script or job was found that runs ${name} at boot`
    case 'not automatic':
      return `${detail === 'nmcli' || detail === 'ifupdown' ? place?.replace(/:\d+$/, '') : name} does not activate its interface at boot`
    case 'other value':
      return `${name} sets it to ${detail}`
    case 'pasted character':
      return `${name} ${explainLookalike(String.fromCharCode(Number(`0x${detail}`)))}`
    case 'no module':
      return `${place} is applied before the module ${name} is loaded`
    case 'not read':
      return `systemd does not read ${name}`
    case 'no restart policy':
      return `the restart policy of the container ${name} does not start it at boot`
    case 'unknown restart policy':
      return 'it runs in a container, and the agent cannot read its restart policy'
    case 'other file':
      return `keepalived.service does not use ${name}, and no other unit or script was found that does`
    case 'unknown form':
      return `the agent cannot tell what ${name} does at boot`
    case 'undone':
      return `${name} may remove it again`
    case 'failed':
      return `systemd reports that ${name}, or a unit that it requires, has failed or hangs`
    case 'skipped':
      return `a boot refuses or skips ${name}`
    case 'dotted name':
      return `a boot skips ${name}, because only letters, digits, - and _ are allowed in its name`
    case 'run time':
      if (detail === 'firewalld') return 'firewalld has it only at run time'
      return place === undefined
        ? 'its rule exists only at run time'
        : `the rules of ${place} drop these packets`
    default:
      return `${name} ${describeFlaw({ ...obstacle, reason })}`
  }
}
