import { type Check, defineMode } from '#runtime/check.ts'
import { defineCheck } from '#runtime/suite.ts'
import { judgeDrift } from './judge.ts'
import { listDriftLabels } from './labels.ts'
import { driftIdle, driftOptions, validateDrift } from './options.ts'
import { describePools } from './pools/judge/describe.ts'
import { judgeRemote, listRemoteLabels } from './pools/judge/remote.ts'
import { remoteIdle, remoteOptions, validateRemote } from './pools/options.ts'
import { driftRules } from './rules.ts'

/** check_ipvs_drift compares the kernel's IPVS table with keepalived.conf. */
export const check: Check = defineCheck({
  name: 'check_ipvs_drift',
  service: 'IPVS DRIFT',
  summary: "The kernel's IPVS table matches keepalived.conf, and all real servers are up",
  sudo: ['ipvsadm -Sn', 'ipvs limits', 'journal', 'arping', 'ndisc6'],
  rules: driftRules,
  config: { reportsIncludes: true },
  modes: [
    defineMode({
      options: driftOptions,
      positional: 'virtual-server',
      declined: {
        '-H --hostname':
          'the check reads the kernel of its own host: run it on the director through NRPE or ssh',
        '-p': 'use --virtual-server VIP:PORT to select a virtual server',
      },
      examples: [
        {
          argv: [],
          about: 'Compare keepalived.conf with the kernel of this director. Needs no root.',
        },
        {
          argv: ['-w', '75:', '-c', '50:'],
          about: 'WARNING if less than 75 % of the real servers are up, CRITICAL below 50 %.',
        },
        {
          argv: ['--virtual-server', '192.0.2.10:80', '--per-service'],
          about: 'Check one virtual server, and add its own performance data.',
        },
        {
          argv: ['--up-warning', '3:', '--up-critical', '2:', '--per-real-server'],
          about: 'Expect three real servers in each virtual server, and graph each of them.',
        },
        {
          argv: [
            '--config',
            '/var/backups/d1/keepalived.conf',
            '--config-id',
            'd1',
            '--table',
            '/var/backups/d1/ip_vs',
          ],
          about: 'Compare saved files of another director.',
        },
      ],
      validate: validateDrift,
      idle: driftIdle,
      isAboutItsHost: ({ table }) => table === undefined,
      readsOnlyFiles: ({ table }) => table !== undefined,
      gather: async (...given) => (await import('./gather.ts')).gatherDrift(...given),
      listLabels: listDriftLabels,
      judge: judgeDrift,
      // With --agent, this replaces the usual output with the data that --remote reads.
      answer: describePools,
    }),
    defineMode({
      flag: 'remote',
      summary:
        'From the monitoring host: one pool has enough real servers, or one real server passes its health checks',
      options: remoteOptions,
      examples: [
        {
          argv: ['--remote', '--director', 'lvs1', '--director', 'lvs2', '--pool', '192.0.2.10:80'],
          about: 'From the monitoring host: one pool, as both directors see it.',
        },
        {
          argv: ['--remote', '--director', 'lvs1', '--realserver', '192.0.2.21'],
          about: 'The director has not removed this real server.',
        },
      ],
      validate: validateRemote,
      idle: remoteIdle,
      neededSeconds: () => 40,
      isLight: () => true,
      gather: async (...given) => (await import('./pools/gather/gather.ts')).gatherRemote(...given),
      listLabels: listRemoteLabels,
      judge: judgeRemote,
    }),
  ],
})
