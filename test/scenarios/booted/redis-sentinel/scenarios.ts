import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach } from '../../../lab/runner/work.ts'
import type { BootedShape, Member, Work } from '../../../lab/topologies/booted/shape.ts'
import { booted, type Monitored } from '../../../lab/topologies/booted/topology.ts'
import {
  failBackEnd,
  failEachDirector,
  staysHealthy,
  stopEachHost,
} from '../../../lab/topologies/booted/usual.ts'

const directors: readonly string[] = ['lb1', 'lb2']
const databases: readonly string[] = ['redis1', 'redis2', 'redis3']
const password: string = 'correct-horse'
const cli: string = `REDISCLI_AUTH=${password} redis-cli -e`
const haproxyFile: string = '/etc/haproxy/haproxy.cfg'

const director = (address: string): Member => ({
  address,
  folders: ['directors'],
  units: ['haproxy', 'keepalived'],
})

const database = (address: string): Member => ({
  address,
  folders: ['databases'],
  units: ['redis-server', 'redis-sentinel'],
})

const replica = (address: string): Member => ({
  ...database(address),
  prepare: "echo 'replicaof 192.0.2.21 6379' >>/etc/redis/redis.conf",
})

const onOneReplica = (command: string): Work => ({
  monitor: `for host in ${databases.join(' ')}; do
    ! ${cli} -h $host role | grep -qx slave || exec env ${cli} -h $host ${command}
  done`,
})

const switchOver: Work = {
  redis1: 'until redis-cli -e -p 26379 sentinel failover shop; do sleep 1; done; sleep 3',
}

const count = (pool: string, states: string): string =>
  `$(echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f1,2,18 | grep -cE '^${pool},redis.,(${states})$')`

const sentinelIsReady: string = `redis-cli -p 26379 info sentinel | grep -q 'status=ok.*slaves=2,sentinels=3'
  [ $(redis-cli -p 26379 sentinel replicas shop | grep -cx -e slave -e ok) = 6 ]`

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: "Redis with Sentinel and a password, and HAProxy's ports for the master and the replicas",
  hosts: {
    lb1: director('192.0.2.2'),
    lb2: director('192.0.2.3'),
    redis1: database('192.0.2.21'),
    redis2: replica('192.0.2.22'),
    redis3: replica('192.0.2.23'),
  },
  ready: [
    onEach(databases, sentinelIsReady),
    onEach(directors, `[ ${count('master', 'UP')}+${count('replicas', 'UP|MAINT')} = 1+2 ]`),
  ],
  clients: {
    writer: { request: `${cli} -h 192.0.2.10 incr orders` },
    reader: { request: `${cli} -h 192.0.2.10 -p 6380 get orders` },
  },
  credentials: {
    askedBy: /auth-file/,
    work: {
      monitor: `cd /etc/lvs-checks
        echo default:${password} | install -m 640 -g nagios /dev/stdin redis.login
        sed -i -e '/:6379"/s/redis }/redis, options: { auth-file: redis.login, cleartext-password: yes } }/' \\
          -e '/:6380"/s/redis }/redis, options: { auth-file: redis.login, cleartext-password: yes, read-only: yes } }/' shop.yaml`,
    },
  },
  secrets: [password],
  byHand: [{ step: /^Make another server the leader/, work: () => switchOver, interrupts: true }],
}

const topology = booted(shape)

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  reload: {
    title: 'HAProxy and keepalived are reloaded',
    topology,
    cause: onEach(directors, 'systemctl reload haproxy keepalived'),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  switchover: {
    title: 'Sentinel makes a replica the master',
    topology,
    cause: switchOver,
    clients: 'are served',
    expect: { state: 'OK' },
  },
  ...stopEachHost(shape),
  ...failEachDirector(shape, { name: 'chk_haproxy', unit: 'haproxy', rule: 'script-failed' }),
  ...failBackEnd(shape, 'redis1'),
  ...failBackEnd(shape, 'redis2'),
  ...failBackEnd(shape, 'redis3'),
  'password-unquoted': {
    title: 'haproxy.cfg has lost the backslash before the password, and haproxy -c quotes it',
    topology,
    cause: { lb2: `cp ${haproxyFile} /root; sed -i 's/AUTH. /AUTH /' ${haproxyFile}` },
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'proxy-would-not-start', on: 'lb2' },
    repair: { lb2: `cp /root/haproxy.cfg ${haproxyFile}` },
  },
  'password-changed': {
    title: 'One replica has a new password, which the health checks do not know',
    topology,
    cause: onOneReplica(`config set requirepass new-${password}`),
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'back-end-down' },
    repair: onEach(databases, `redis-cli -a new-${password} config set requirepass ${password} || true`),
  },
  'replication-stopped': {
    title: 'One replica has a wrong password for its master, but passes the health checks',
    topology,
    cause: [
      onOneReplica('config set masterauth wrong'),
      onOneReplica('client kill type master'),
      // Only a second look shows that it lasts.
      { monitor: 'sleep 2; lvs-checks status || true; sleep 20' },
    ],
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'replica-outdated' },
    repair: onEach(databases, `${cli} config set masterauth ${password}`),
  },
  'two-masters': {
    title: 'Sentinel has stopped, and somebody promotes a replica by hand',
    topology,
    cause: [onEach(databases, 'systemctl stop redis-sentinel'), onOneReplica('replicaof no one')],
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'several-leaders' },
  },
}
