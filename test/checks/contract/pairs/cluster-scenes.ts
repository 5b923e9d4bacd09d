import { clusterRules } from '../../../../lib/cluster/rules/cluster.ts'
import { writeReceipt } from '../../../../lib/cluster/wire/alarm-state.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import {
  balancing,
  type Director,
  pair,
  probesOf,
  siteFile,
  stopped,
  tracking,
} from '../../../cluster/lvs-failover/cluster.ts'
import { withProblems } from './host-scenes.ts'
import type { World } from './observe.ts'
import type { Scene } from './search.ts'
import { configOf, worldOf } from './worlds.ts'

const configFor = (priority: number) =>
  balancing()(priority).replace(/^.*?(?=virtual_server)/s, tracking(-20)(priority))

/** The agents answer by NRPE and by ssh. */
function cluster(directors: readonly Director[], site = '', refusing = ''): World {
  const probes = probesOf(directors, site)
  const command: Probes['command'] = (program, argv, deadline) => {
    if (program !== 'ssh') return probes.command(program, argv, deadline)
    const number = /(?:lvs|192\.0\.2\.)(\d+)$/.exec(argv.at(-2) ?? '')?.[1]
    const asked = argv.at(-1) ?? ''
    if (!asked.includes('--agent')) {
      const stdout = 'check_lvs_cluster 0.9.0\nLVS DIRECTOR OK - it works\n'
      return Promise.resolve(success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false }))
    }
    const name = asked.includes('--describe') ? 'lvs_describe' : 'lvs_status'
    return probes.command('check_nrpe', ['-H', `192.0.2.${number}`, '-c', name], deadline)
  }
  const tcp: Probes['tcp'] = async (request, deadline) =>
    request.target.host === refusing
      ? failure('refused', 'connection refused')
      : probes.tcp(request, deadline)
  return worldOf({ ...probes, command, tcp, configFiles: configOf(configFor(150)) })
}

const program = 'services: { "192.0.2.10:80": { check: tcp } }'
const worlds = [
  cluster(pair(configFor)),
  cluster(pair(configFor, stopped, stopped), 'transport: ssh', '192.0.2.10'),
  cluster(pair(tracking(-20), {}, stopped), program, '192.0.2.2'),
]
const conflict = ['site', 'config', 'config-id'] as const
const config = ['192.0.2.1', '192.0.2.2']
/** The directors of these worlds run keepalived, so the option only changes what ssh sends. */
const runsKeepalived = { 'no-keepalived': ['config'] }
const receipt = writeReceipt(0)
const samples = {
  site: siteFile,
  config,
  'config-id': ['a', 'b'],
  cluster: 'blog',
  'check-nrpe': '/opt/check_nrpe',
  planned: '192.0.2.2',
  downtimes: '1,1 192.0.2.1,localhost',
  preference: 'chk_haproxy',
}

export const clusterScenes: Readonly<Record<string, Scene>> = {
  check_lvs_cluster: {
    bases: [
      {},
      { site: siteFile },
      { config, about: 'redundancy', previous: `HARD,0,OK,WARNING,OK,${receipt}` },
    ],
    worlds: [...worlds, withProblems(0, 0)],
    samples: {
      ...samples,
      state: `${Object.keys(clusterRules)[0]}=critical`,
      previous: `HARD,0,CRITICAL,OK,OK,${receipt}`,
      call: 'check_vip_ping 192.0.2.11',
      about: 'redundancy',
    },
    more: [['about', 'clients']],
    conflict,
    skipped: {
      // With --certificates only, the next two do not change the result. But the look stores the maintenance for other services.
      // Generated services give it to each question. On one host, the sample of --planned is unknown.
      downtimes: ['alarm', 'planned', 'standby', 'certificates'],
      // It would need a world in which the service of a standby fails.
      planned: ['standby', 'certificates'],
      ...runsKeepalived,
      // These samples disturb the cluster, and the check only predicts for a calm one.
      preference: ['planned', 'downtimes', 'generated'],
    },
  },
  'check_lvs_cluster --relay': {
    bases: [{ on: '192.0.2.1' }, { on: '192.0.2.1', call: 'check_lvs_director' }],
    worlds,
    samples: { site: siteFile, on: '192.0.2.2', 'check-nrpe': '/opt/check_nrpe' },
  },
  check_lvs_failover: {
    bases: [{ site: siteFile }, { config }],
    worlds,
    samples,
    conflict,
    skipped: runsKeepalived,
  },
}
