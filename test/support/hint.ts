import { type Hint, spellHint } from '../../lib/core/action.ts'
import { cleanCommand } from '../../lib/core/show-command.ts'

/** Matches actions whose words and commands contain this. */
export function hintWith(expected: string | RegExp): unknown {
  return {
    asymmetricMatch: (hint: Hint | undefined) => {
      const spelled = spellHint(hint) ?? ''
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

/** Why the commands of a problem would not work as printed, or not last. */
export function listFlaws({ rule = '', actions = [] }: { rule?: string; actions?: Hint }): string[] {
  const isLasting: boolean = restoredAtStart.includes(rule) || actions.some(each => each.isLasting)
  return actions.flatMap(({ command = '', isAlternative }) => {
    const flaws = {
      'has a placeholder': placeholder.test(command.replace(unknowable, '')),
      'is changed or cut in the output': cleanCommand(command) !== command || /[|…]/.test(command),
      'does not last': !isLasting && !isAlternative && changesKernel.test(command),
    }
    return Object.entries(flaws).flatMap(([flaw, isFound]) => (isFound ? `${rule}: ${command} ${flaw}` : []))
  })
}
