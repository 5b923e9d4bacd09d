import { success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { balancing, instance, tracking } from '../../../cluster/lvs-failover/cluster.ts'
import { four, having, monitorOf, onBoth, withoutFirst } from '../../ipvs-drift/remote.ts'
import { titles } from '../../ipvs-drift/situations.ts'
import { good } from '../../vip-ping/replies.ts'
import { now, type World } from './observe.ts'
import type { Scene } from './search.ts'
import { server } from './service-scenes.ts'
import { configOf, listKeepalivedPids, recordedHost, worldOf } from './worlds.ts'

const bytes = (text: string) => success(Buffer.from(text))
const changed = (secondsAgo: number) =>
  success({
    type: 'file',
    mode: 0o755,
    owner: 0,
    group: 0,
    size: 10,
    modified: now - 1000 * secondsAgo,
    inode: 2,
    firstLine: '#!/bin/sh\n',
    changeable: [],
  })
const script = (path: string) => ({
  [`describeFile ${path}`]: changed(300_000),
  [`readFile ${path}`]: bytes('#!/bin/sh\n'),
})
const ofDirector = ['a healthy director', 'a table as configured', 'a table as configured, from ipvsadm']
const withConfig = (probes: Probes, text: string): World =>
  worldOf({ ...probes, configFiles: configOf(text) })
const fromOutside = (['answers', 'refuses'] as const).map(
  (mood): World =>
    record => ({
      ...server(mood)(record),
      ping: async request => {
        record(request)
        return success(good)
      },
    }),
)

/** keepalived has restarted a child, has not loaded its file, and has logged so many changes and errors. */
export function withProblems(events: number, connections: number, hasEmptyPool = false): World {
  const line = (text: string, ago = 60_000) =>
    `${new Date(now - ago).toISOString()} d1 Keepalived_vrrp[47]: ${text}\n`
  const log = Array.from({ length: events }, (_, at) => [
    line(`(WEB) Entering ${at % 2 === 0 ? 'BACKUP' : 'MASTER'} STATE`),
    line('Netlink: error: File exists(17), type=RTM_NEWADDR(20), seq=1, pid=0'),
  ])
  if (hasEmptyPool)
    log.push([
      `${new Date(now).toISOString()} d1 kernel: IPVS: rr: TCP 192.0.2.10:80 - no destination available\n`,
    ])
  const end = success({
    bytes: Buffer.from(line('(WEB) Entering MASTER STATE', 8_000_000) + log.flat().join('')),
    offset: 0,
    modified: now,
  })
  const [parent, child] = listKeepalivedPids('a healthy director')
  const texts = {
    'readFile /proc/uptime': bytes('9000.00 1.00\n'),
    ...(hasEmptyPool && { 'readFile /proc/net/ip_vs': bytes(`${titles}TCP  C000020A:0050 rr \n`) }),
    [`readFile /proc/${child}/stat`]: bytes(
      `${child} (keepalived) S ${parent} ${'0 '.repeat(17)}700000 ${'0 '.repeat(30)}\n`,
    ),
    'describeFile /etc/keepalived/keepalived.conf': changed(600),
    'readFileEnd /var/log/keepalived.log': end,
    'readFileEnd /var/log/vrrp.log': end,
    'readFile /proc/sys/net/netfilter/nf_conntrack_count': bytes(`${connections}\n`),
    'readFile /proc/sys/net/netfilter/nf_conntrack_max': bytes('100\n'),
  }
  return withConfig(recordedHost(ofDirector, texts), balancing()(150))
}

const weakPair: World = (() => {
  const [own, peer] = [150, 100].map(priority => configOf(tracking(-20)(priority), `/${priority}.conf`))
  const host = recordedHost(ofDirector, {
    ...script('/usr/bin/true'),
    ...script('/backup.conf'),
    ...script('/own.conf'),
    ...script('/etc/keepalived/keepalived.conf'),
  })
  return worldOf({
    ...host,
    configFiles: (path, ...rest) => (path === '/peer.conf' ? peer : own)?.(path, ...rest) as never,
  })
})()

const rows = [21, 22].map(end => `-a -t 192.0.2.10:80 -r 192.0.2.${end}:80 -g -w 1\n`)
const saved = {
  'readFile /saved': bytes(
    `-A -t 192.0.2.11:80 -s rr\n-A -t 192.0.2.10:443 -s rr\n-A -t 192.0.2.10:80 -s rr\n${rows.join('')}`,
  ),
}
const scripted = (servers: number) =>
  balancing({ servers, each: 'MISC_CHECK {\nmisc_path /usr/bin/true\n}' })(150)

/** Only one real server is up. */
function withConnections(active: number): World {
  const host: Probes = recordedHost(ofDirector.toReversed(), saved)
  const table = `${titles}TCP  C000020A:0050 rr\n  -> C0000215:0050      Route   1      ${active}          0\n`
  const readFile: Probes['readFile'] = async (path, ...rest) =>
    path.endsWith('/ip_vs') ? success(Buffer.from(table)) : host.readFile(path, ...rest)
  return withConfig({ ...host, readFile }, scripted(2))
}

const bothFamilies = `${balancing()(150)}${instance(150, '', { name: 'WEB6', id: 52, address: '2001:db8::10' })}
virtual_server 2001:db8::10 80 {\nlb_kind DR\nreal_server 2001:db8::21 80 {\n}\n}\n`
const behindNat = balancing({ method: 'NAT' })(150).replace('192.0.2.21', '198.51.100.31')
const realServer = (title: string, load: number) =>
  recordedHost([title], {
    ...script('/etc/init.d/lvs_real'),
    ...script('/var/backups/lvs_real'),
    'readFile /proc/loadavg': bytes(`${`${load}.00 `.repeat(3)}1/100 1000\n`),
    'readFile /sys/devices/system/cpu/online': bytes('0\n'),
  })

/** The MAC with this last byte answers for the VIP, on each interface. */
function answeredBy(end: string): World {
  const host = recordedHost(['a VIP with one owner'])
  const command: Probes['command'] = async (program, argv, deadline) => {
    const answer = await host.command(
      program,
      argv.map(word => word.replace('eth1', 'eth0').replace(/^4$/, '3')),
      deadline,
    )
    return answer.ok
      ? success({ ...answer.value, stdout: answer.value.stdout.replaceAll(':D1', `:${end}`) })
      : answer
  }
  return withConfig({ ...host, command }, bothFamilies)
}

const ofUsualResult =
  'strict output verbose connections-warning server-connections-warning virtual-server ignore per-service per-real-server'.split(
    ' ',
  )

export const hostScenes: Readonly<Record<string, Scene>> = {
  check_keepalived_config: {
    bases: [{}, { peer: '/peer.conf', backup: '/backup.conf' }],
    worlds: [weakPair],
    samples: { config: '/own.conf', peer: '/peer.conf', backup: '/backup.conf', preference: 'chk_haproxy' },
  },
  check_ipvs_drift: {
    bases: [{}],
    worlds: [
      ...[5, 7, 3].map(servers =>
        withConfig(recordedHost(ofDirector.toReversed(), saved), scripted(servers)),
      ),
      ...[7, 20].map(withConnections),
    ],
    samples: {
      config: '/own.conf',
      table: '/saved',
      'pid-file': '/run/checkers.pid',
      warning: '65:',
      critical: '60:',
      'connections-warning': '5',
      'connections-critical': '15',
      'server-connections-warning': '5',
      'server-connections-critical': '15',
      'virtual-server': '192.0.2.10',
      ignore: '192.0.2.10:443',
    },
    // The table alone only has a real server that is not up if its weight is 0.
    skipped: {
      'no-health-checks': ['table'],
      warning: ['table-only'],
      critical: ['table-only'],
      // With --agent, they shape the usual result, which only replaces the pools if the whole table is wrong.
      ...Object.fromEntries(ofUsualResult.map(name => [name, ['agent']])),
    },
  },
  'check_ipvs_drift --remote': {
    bases: [
      { director: 'lvs1', realserver: '192.0.2.11' },
      { director: 'lvs1', pool: '192.0.2.10:80' },
      { director: 'lvs1', realserver: '192.0.2.11', nrpe: 'check' },
    ],
    worlds: [withoutFirst, having('192.0.2.14:80')].map(table => record => {
      const twice = (text: string) => `${text}\n${text.replaceAll('192.0.2.10', '192.0.2.20')}`
      return worldOf(monitorOf({ config: twice(four), tables: onBoth(twice(table)) }))(record)
    }),
    samples: {
      director: 'lvs2',
      realserver: '192.0.2.12',
      pool: '192.0.2.20:80',
      'nrpe-port': '5667',
      warning: '100:',
      'up-warning': '4:',
    },
    // test/checks/ipvs-drift/remote.test.ts lets the time pass. Nothing asks the healthy real server of the sample for a cause.
    skipped: {
      'max-age': ['director'],
      nrpe: ['realserver'],
      'nrpe-port': ['realserver'],
      warning: ['up-warning'],
      'up-warning': ['warning'],
      critical: ['up-critical'],
      'up-critical': ['critical'],
    },
  },
  check_lvs_director: {
    bases: [{}, { hostname: 'lvs1' }],
    worlds: [
      withProblems(6, 85),
      withProblems(30, 92),
      withProblems(0, 0),
      withProblems(0, 0, true),
      ...fromOutside,
    ],
    samples: {
      log: '/var/log/vrrp.log',
      role: 'backup',
      'errors-warning': '8',
      'errors-critical': '20',
      'transitions-warning': '10',
      'conntrack-warning': '88',
      'conntrack-critical': '90',
    },
    // Without a log, it only matters for keepalived in a container.
    skipped: { 'loaded-within': ['no-log'] },
  },
  check_lvs_realserver: {
    bases: [
      { vip: '192.0.2.10', port: '80' },
      { hostname: 'web1', url: '/' },
      { 'local-service': '192.0.2.10:80' },
      { method: 'NAT', port: '80', 'vip-script': '/etc/init.d/lvs_real', backup: '/var/backups/lvs_real' },
    ],
    worlds: [
      withConfig(realServer('a healthy real server', 3), bothFamilies),
      withConfig(realServer('a healthy real server behind NAT', 2), behindNat),
      ...fromOutside,
    ],
    samples: {
      vip: '192.0.2.12',
      gateway: '198.51.100.9',
      port: '81',
      method: 'TUN',
      interface: 'eth9',
      expect: '404',
      vhost: 'www.example.com',
      warning: '1',
      critical: '2.5',
    },
  },
  check_vip_conflict: {
    bases: [{ hostname: ['192.0.2.10', '2001:db8::10'] }, { config: '/own.conf' }],
    worlds: ['D1', '21'].map(answeredBy),
    samples: {
      interface: 'eth1',
      count: '4',
      ndisc6: '/usr/sbin/ndisc6',
      hostname: ['192.0.2.10', '192.0.2.11'],
      director: ['lvs1=00:00:5e:00:53:01', 'lvs2=00:00:5e:00:53:d1'],
      realserver: 'web1=00:00:5e:00:53:21',
    },
    // These worlds have neither a table, nor a running keepalived, for which the check would read the file.
    skipped: Object.fromEntries(
      ['use-ipv4', 'use-ipv6', 'config', 'config-id'].map(name => [name, ['no-keepalived']]),
    ),
  },
}
