import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach } from '../../../lab/runner/work.ts'
import type { BootedShape, Client, Member, Work } from '../../../lab/topologies/booted/shape.ts'
import { booted, type Monitored } from '../../../lab/topologies/booted/topology.ts'
import {
  failBackEnd,
  failEachDirector,
  staysHealthy,
  stopEachHost,
} from '../../../lab/topologies/booted/usual.ts'

const directors: readonly string[] = ['lb1', 'lb2']
const databases: readonly string[] = ['pg1', 'pg2', 'pg3']

const director = (address: string): Member => ({
  address,
  folders: ['directors'],
  prepare: 'sysctl -p /etc/sysctl.d/haproxy.conf',
  units: ['haproxy', 'keepalived'],
})

const database = (address: string): Member => ({
  address,
  folders: ['databases'],
  units: ['etcd', 'patroni', 'pgbouncer'],
})

const query = (target: string, sql: string): string =>
  `/usr/lib/postgresql/15/bin/psql -XAtc '${sql}' postgresql://shop:change-me-shop@${target}/shop`

const send = (port: number, sql: string): Client => ({ request: query(`192.0.2.10:${port}`, sql), pause: 1 })

/** Runs on each member that has this role. */
const onRole = (role: 'primary' | 'replica', script: string): Work =>
  onEach(databases, `if curl -fso /dev/null localhost:8008/${role}; then\n${script}\nfi`)

const createShop: string = `until curl -fso /dev/null pg1:8008/health; do sleep 1; done
  curl -fso /dev/null localhost:8008/primary || exit 0
  runuser -u postgres -- psql -c "CREATE USER shop PASSWORD 'change-me-shop'" -c 'CREATE DATABASE shop OWNER shop'
  ${query('127.0.0.1:5432', 'CREATE TABLE orders (placed timestamp)')}`

/** It returns when HAProxy has noticed it. */
const switchOver: Work = {
  pg1: `leader=$(for host in ${databases.join(' ')}; do ! curl -fso /dev/null $host:8008/primary || echo $host; done)
    curl -fsS $leader:8008/switchover -d '{"leader": "'$leader'"}'
    sleep 5`,
}

const stopPostgresql: string = 'pkill -INT -o -x postgres'

const hbaFile: string = '/var/lib/postgresql/15/shop/pg_hba.conf'
const asPostgres: string = 'runuser -u postgres -- psql -XAtc'

const rejectReplica: string = `replica=$(${asPostgres} 'SELECT client_addr FROM pg_stat_replication LIMIT 1')
  sed -i "1i host replication all $replica/32 reject" ${hbaFile}
  ${asPostgres} 'SELECT pg_reload_conf()'
  ${asPostgres} "SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE client_addr = '$replica'"`

const count = (pool: string, states: string): string =>
  `$(echo 'show stat' | socat - /run/haproxy/admin.sock | cut -d, -f1,2,18 | grep -cE '^${pool},pg.,(${states})$')`

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: "PostgreSQL under Patroni, with PgBouncer, and HAProxy's ports for the primary and the replicas",
  hosts: {
    lb1: director('192.0.2.2'),
    lb2: director('192.0.2.3'),
    pg1: database('192.0.2.21'),
    pg2: database('192.0.2.22'),
    pg3: database('192.0.2.23'),
  },
  beforeKeepalived: onEach(databases, createShop),
  ready: [
    onEach(directors, `[ ${count('primary', 'UP')}+${count('replicas', 'UP|MAINT')} = 1+2 ]`),
    { monitor: databases.map(host => query(`${host}:6432`, 'TABLE orders LIMIT 1')).join('\n') },
  ],
  clients: {
    writer: send(5000, 'INSERT INTO orders VALUES (now())'),
    reader: send(5001, 'SELECT count(*) FROM orders'),
  },
  secrets: ['change-me'],
  byHand: [{ step: /^Make another server the leader/, work: () => switchOver, interrupts: true }],
}

const topology = booted(shape)

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  reload: {
    title: 'HAProxy, keepalived, Patroni and PgBouncer are reloaded',
    topology,
    cause: [
      onEach(databases, 'systemctl reload patroni pgbouncer'),
      onEach(directors, 'systemctl reload haproxy keepalived'),
    ],
    clients: 'are served',
    expect: { state: 'OK' },
  },
  switchover: {
    title: 'Patroni makes a replica the primary',
    topology,
    cause: switchOver,
    clients: 'are served',
    expect: { state: 'OK' },
  },
  ...stopEachHost(shape),
  ...failEachDirector(shape, { name: 'chk_haproxy', unit: 'haproxy', rule: 'script-failed' }),
  ...failBackEnd(shape, 'pg1'),
  ...failBackEnd(shape, 'pg2'),
  ...failBackEnd(shape, 'pg3'),
  'pgbouncer-stopped': {
    title: 'PgBouncer has stopped on the primary, which still passes its health check',
    topology,
    cause: onRole('primary', 'systemctl stop pgbouncer'),
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'no-back-end' },
    repair: onEach(databases, 'systemctl start pgbouncer'),
  },
  'replica-without-postgresql': {
    title: 'PostgreSQL has stopped on a replica while Patroni is paused, but PgBouncer still listens',
    topology,
    cause: [
      { pg1: `curl -fsS -X PATCH localhost:8008/config -d '{"pause": true}'` },
      onEach(databases, 'until curl -fs localhost:8008/patroni | grep -q pause; do sleep 1; done'),
      {
        pg2: `if curl -fso /dev/null localhost:8008/replica; then ${stopPostgresql}; fi`,
        pg3: `if curl -fso /dev/null pg2:8008/primary; then ${stopPostgresql}; fi`,
      },
    ],
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'back-end-down' },
    repair: { pg1: `curl -fsS -X PATCH localhost:8008/config -d '{"pause": null}'` },
  },
  'replication-stopped': {
    title: 'The primary rejects one replica, which still passes its health check',
    topology,
    cause: [onRole('primary', rejectReplica), { monitor: 'sleep 25' }],
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'replica-outdated' },
    repair: onEach(databases, `sed -i /reject$/d ${hbaFile}; ${asPostgres} 'SELECT pg_reload_conf()'`),
  },
  'etcd-stopped': {
    title: 'etcd has stopped on all hosts, so Patroni demotes the primary',
    topology,
    cause: [
      onEach(databases, 'systemctl stop etcd'),
      onRole('primary', 'while curl -fso /dev/null localhost:8008/primary; do sleep 1; done'),
    ],
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'no-back-end' },
  },
}
