import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import type { DirectorFacts } from './facts.ts'
import { judgeDirector } from './judge.ts'
import { type DirectorOptions, directorIdle, directorOptions, validateDirector } from './options.ts'
import { directorRules, listDirectorRules } from './rules.ts'
import { countServers } from './sentences.ts'

/** The perfdata labels of check_lvs_director. */
function listDirectorLabels(options: DirectorOptions, facts?: DirectorFacts): string[] {
  if (options.hostname !== undefined) return ['rta', 'pl', 'connect']
  if (facts?.local === undefined) return []
  const { expected, ipvs } = facts.local
  // If keepalived.conf is unreadable, only a table with virtual servers shows that the director uses IPVS.
  const servers: number = expected.ok ? countServers(expected.value) : ipvs?.ok ? ipvs.value.services : 0
  const usesIpvs = servers > 0 || options['no-keepalived']
  if (!expected.ok && !usesIpvs) return []
  const traffic = usesIpvs ? ['conns', 'inpkts', 'outpkts', 'inbytes', 'outbytes'] : []
  // With --no-keepalived, there is only a log while a cluster manager runs keepalived on this director.
  const others = options['no-keepalived'] ? ['conntrack', 'log_errors'] : ['log_errors', 'conntrack']
  return [
    'vips',
    'vips_bound',
    ...traffic,
    ...(options['no-log'] ? ['conntrack'] : [...others, 'transitions']),
  ]
}

/** check_lvs_director: does this director work, in its expected role? */
export const check: Check = defineCheck({
  name: 'check_lvs_director',
  service: 'LVS DIRECTOR',
  summary: 'Health of a director: keepalived, its VIPs, the IPVS table, kernel settings and the log',
  rules: directorRules,
  sudo: ['ipvs limits', 'journal', 'kernel log', 'arping', 'firewall'],
  config: { isNeverCopy: true },
  modes: [
    defineMode({
      options: directorOptions,
      positional: 'hostname',
      declined: {
        '--vip': 'the check takes the VIPs from keepalived.conf',
        '-w': 'use --transitions-warning, --errors-warning or --conntrack-warning',
        '-c': 'use --transitions-critical, --errors-critical or --conntrack-critical',
      },
      examples: [
        { argv: [], about: 'Check keepalived, its VIPs, IPVS and the log on a director. Needs no root.' },
        {
          argv: ['--role', 'master'],
          about: 'WARNING if this director is not MASTER, for example after a failover.',
        },
        {
          argv: ['--role', 'VI_1=master', '--role', 'VI_2=backup', '--since', '1h'],
          about: 'Two instances that share the load, and one hour of the log.',
        },
        {
          argv: ['--log', '/var/log/keepalived.log', '--transitions-warning', '6'],
          about: 'Read a log file, and accept six changes of role.',
        },
        {
          argv: ['-H', '192.0.2.11', '-p', '5666'],
          about: 'Host check from the monitoring host: ping and the port of NRPE.',
        },
      ],
      hostCheckLimit: 'for keepalived, VIPs and IPVS, run check_lvs_director without -H on the director',
      validate: validateDirector,
      idle: directorIdle,
      listRules: listDirectorRules,
      isAboutItsHost: ({ hostname }) => hostname === undefined,
      isLight: ({ hostname, config }) => hostname !== undefined && config === undefined,
      gather: async (...given) => (await import('./gather.ts')).gatherDirector(...given),
      listLabels: listDirectorLabels,
      judge: judgeDirector,
    }),
  ],
})
