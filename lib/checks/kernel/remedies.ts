import type { Remedy } from '../../core/remedy.ts'

export const slowLinkRemedy = {
  means: 'This host loses or delays packets. Pages load slowly, and connections break under load.',
  confirm: [
    { run: 'ethtool IFACE', text: 'Speed and duplex. "Half" means that one side does not negotiate.' },
    { run: 'tc -s qdisc show dev IFACE', text: 'netem, tbf and htb are limits that somebody has set.' },
  ],
  fix: [
    { run: 'tc qdisc del dev IFACE root', text: 'It removes the limit. Find out who has set it.' },
    {
      run: 'ethtool -s IFACE autoneg on',
      text: 'Use autonegotiation on both sides, or the same fixed values. Otherwise replace the cable.',
    },
  ],
} as const satisfies Remedy
