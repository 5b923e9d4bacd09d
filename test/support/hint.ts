import type { Hint } from '../../lib/host/findings/action.ts'
import { cleanCommand } from '../../lib/plugin/output/show-command.ts'
import { formatHint } from '../../lib/plugin/result/action.ts'

/** Matches actions whose words and commands contain this. */
export function hintWith(expected: string | RegExp): unknown {
  return {
    asymmetricMatch: (hint: Hint | undefined) => {
      const spelled = formatHint(hint) ?? ''
      return typeof expected === 'string' ? spelled.includes(expected) : expected.test(spelled)
    },
    toString: () => `a hint with ${expected}`,
  }
}

const placeholder =
  /(?<![A-Za-z$])(?:VIP|RIP|GATEWAY|SCHEDULER|INTERFACE|IFACE|FILE|HOST|PORT|NAME|ADDRESS|NUMBER|USER|PID|UNIT|SERVICE|DIRECTOR|PATH|MAC|ID)(?![A-Za-z_=])/
/** A director does not have the file of the other one. */
const unknowable = /--peer FILE/g
const changesKernel =
  /\b(?:sysctl -w|modprobe|prlimit|ethtool -s|ip6?tables (?:-t \w+ )?-[ADI]|nft (?:insert|delete)|ip (?:-6 )?(?:addr|address|route|link|tunnel) (?:add|del|set|replace|change))\b/
/** The fix restores what keepalived or the kernel does at each start. */
const restoredAtStart: readonly string[] = [
  ...['vip-bound-without-keepalived', 'vip-bound-on-backup', 'vip-partly-bound', 'vip-missing-on-master'],
  ...[
    'vip-without-arp',
    'duplicate-on-holder',
    'address-twice',
    'vmac-setting',
    'interface-down',
    'vmac-arp-mixed',
  ],
]

/** Commands that delete or stop something. Those for neighbour entries, queues and sync daemons end no connection. */
const removes =
  /\b(?:ipvsadm -[DdC]\b|systemctl (?:stop|restart|kill|disable --now) (?!systemd-journald|rsyslog|nrpe|nagios-nrpe)|(?:docker|podman|crictl) (?:stop|restart|rm)|p?kill(?:all)? (?!-CONT|-HUP)|ip (?:-6 )?(?:addr|address|route|rule|link) (?:del|flush)|ip link set \S+ (?:down|nomaster)|ip6?tables (?:-t \w+ )?-[DF]|nft (?:delete|flush)|conntrack -[DF]|rmmod|modprobe -r|reboot$)/
/** It adds the address again at once. */
const movesAddress = /ip address (?:del .* && ip address (?:add|replace)|add .* && ip address del) /
/** These rules have seen that the thing which they remove serves nobody. */
const removesObstacle: readonly string[] = [
  // An address that the kernel has disabled.
  ...['duplicate-on-holder', 'vip-duplicate', 'address-twice'],
  // A route on which packets get lost.
  ...['real-server-unroutable', 'no-route-back'],
  // A keepalived whose instances are all in the FAULT state.
  ...['interface-without-ipv6', 'interface-down'],
  // A route of the monitoring host.
  'own-network',
]

/** The command deletes or stops something that clients may use, but its words do not name them. */
export function hidesImpact(rule: string, command: string, words: string): boolean {
  if (!removes.test(command) || movesAddress.test(command) || removesObstacle.includes(rule)) return false
  // No client needs a rule that drops its packets.
  return !/ -j (?:DROP|REJECT)|nft delete/.test(command) && !/ cuts off (?:the|all) clients /.test(words)
}

/** Why the commands of a problem would not work as printed, not last, or cut off clients without a warning. */
export function listFlaws({ rule = '', actions = [] }: { rule?: string; actions?: Hint }): string[] {
  const isLasting: boolean = restoredAtStart.includes(rule) || actions.some(action => action.isLasting)
  return actions.flatMap(({ text, command = '', isAlternative }) => {
    const flaws = {
      'has a placeholder': placeholder.test(command.replace(unknowable, '')),
      'is changed or cut in the output': cleanCommand(command) !== command || /[|…]/.test(command),
      'does not say whom it cuts off': hidesImpact(rule, command, text),
      'does not last': !isLasting && !isAlternative && changesKernel.test(command),
    }
    return Object.entries(flaws).flatMap(([flaw, isFound]) => (isFound ? `${rule}: ${command} ${flaw}` : []))
  })
}
