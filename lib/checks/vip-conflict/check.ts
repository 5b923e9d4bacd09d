import { familyOf } from '@lvs/host/addresses'
import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import { allVipsOf, type ConflictFacts } from './facts.ts'
import { judgeConflict } from './judge.ts'
import { type ConflictOptions, conflictIdle, conflictOptions, listVips, validateConflict } from './options.ts'
import { conflictRules } from './rules.ts'

/** The perfdata labels of check_vip_conflict. */
function listConflictLabels(options: ConflictOptions, facts?: ConflictFacts): readonly string[] {
  const vips = listLabelledVips(options, facts)
  return vips.flatMap(vip => {
    // ndisc6 does not show the time of a response.
    const labels = familyOf(vip) === 4 ? ['holders', 'replies', 'time'] : ['holders', 'replies']
    return vips.length === 1 ? labels : labels.map(label => `${vip}_${label}`)
  })
}

function listLabelledVips(options: ConflictOptions, facts: ConflictFacts | undefined): readonly string[] {
  if (options.config === undefined && !options['no-keepalived']) return listVips(options, [])
  const { vips = [], instances = [] } = facts ?? {}
  // Without VRRP, the check only probes the VIPs that are on an interface.
  return instances.length === 0 ? vips.map(({ vip }) => vip) : listVips(options, instances.flatMap(allVipsOf))
}

/** check_vip_conflict: does exactly one director hold each VIP? */
export const check: Check = defineCheck({
  name: 'check_vip_conflict',
  service: 'VIP CONFLICT',
  summary: 'Exactly one director holds each VIP: no split brain, no other host that answers for it',
  rules: conflictRules,
  sudo: ['arping', 'ndisc6', 'tcpdump'],
  modes: [
    defineMode({
      options: conflictOptions,
      positional: 'hostname',
      declined: {
        '-w': 'this check has no thresholds, exactly one host must answer',
        '-c': 'this check has no thresholds, the number of requests is --count',
      },
      examples: [
        {
          argv: ['192.0.2.10', '--director', 'lvs1=192.0.2.2,lvs2=192.0.2.3'],
          about: 'One VIP, and the own addresses of both directors.',
        },
        {
          argv: ['--config', '/etc/keepalived/keepalived.conf'],
          about: 'All VIPs of a director. The file names the real servers, too.',
        },
        {
          argv: ['192.0.2.10', '--realserver', 'web1=192.0.2.21', '--listen', '5'],
          about: 'Also listen for VRRP adverts. This requires tcpdump.',
        },
        {
          argv: [
            ...['192.0.2.10', '2001:db8::10'],
            ...['--director', 'lvs1=00:00:5e:00:53:01', '--owner', 'lvs1'],
          ],
          about: 'An IPv4 and an IPv6 VIP. lvs1 should hold them.',
        },
      ],
      validate: validateConflict,
      idle: conflictIdle,
      gather: async (...given) => (await import('./gather.ts')).gatherConflict(...given),
      listLabels: listConflictLabels,
      judge: judgeConflict,
    }),
  ],
})
