import type { Scenarios } from '../../../lab/runner/scenario.ts'
import { onEach } from '../../../lab/runner/work.ts'
import type { BootedShape, Client, Member } from '../../../lab/topologies/booted/shape.ts'
import { booted, type Monitored } from '../../../lab/topologies/booted/topology.ts'
import { failEachDirector, staysHealthy, stopEachHost } from '../../../lab/topologies/booted/usual.ts'

const servers: readonly string[] = ['db1', 'db2']

const server = (address: string): Member => ({
  address,
  folders: ['servers'],
  units: ['mariadb', 'keepalived'],
})

function query(statement: string): Client {
  return {
    request: `mariadb -h 192.0.2.10 -u shop -pshop-password --connect-timeout=2 shop -e '${statement}'`,
  }
}

const follow = (address: string): string => `mariadb -e "CHANGE MASTER TO master_host = '${address}',
  master_user = 'replication', master_password = 'replication-password',
  master_use_gtid = slave_pos, master_connect_retry = 2; START SLAVE"`

export const shape: BootedShape = {
  folder: import.meta.dirname,
  title: 'Two MariaDB servers that replicate from each other, with the VIP on the writer',
  hosts: { db1: server('192.0.2.2'), db2: server('192.0.2.3') },
  beforeKeepalived: [
    onEach(servers, 'mariadb </root/accounts.sql'),
    { db1: follow('192.0.2.3'), db2: follow('192.0.2.2') },
  ],
  ready: onEach(servers, `mariadb -Ne "SHOW STATUS LIKE 'Slave_running'" | grep -w ON`),
  clients: {
    writer: query('INSERT INTO orders () VALUES ()'),
    reader: query('SELECT COUNT(*) FROM orders'),
  },
  credentials: {
    askedBy: /auth-file/,
    work: {
      monitor: `install -m 640 -g nagios <(echo monitor:monitor-password) /etc/lvs-checks/shop.login
        sed -i 's/check: mysql }/check: mysql, options: { auth-file: shop.login } }/' /etc/lvs-checks/shop.yaml`,
    },
  },
}

const topology = booted(shape)

export const scenarios: Scenarios<Monitored> = {
  healthy: staysHealthy(shape),
  reload: {
    title: 'keepalived is reloaded',
    topology,
    cause: onEach(servers, 'systemctl reload keepalived'),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  'log-rotation': {
    title: 'The logs are rotated',
    topology,
    cause: onEach(servers, `mariadb -e 'FLUSH LOCAL LOGS'; journalctl --rotate`),
    clients: 'are served',
    expect: { state: 'OK' },
  },
  backup: {
    title: 'The replica makes a backup',
    topology,
    cause: { db2: 'mariadb-dump --single-transaction --master-data=2 shop >/var/backups/shop.sql' },
    clients: 'are served',
    expect: { state: 'OK' },
  },
  ...stopEachHost(shape),
  ...failEachDirector(shape, { name: 'chk_mariadb', unit: 'mariadb', rule: 'script-failed' }),
  'writer-read-only': {
    title: 'The server with the VIP is read-only, as after a restart that keepalived has not noticed',
    topology,
    cause: onEach(servers, '/etc/keepalived/set-role.sh replica'),
    clients: 'fail',
    expect: { state: 'CRITICAL', rule: 'read-only' },
  },
  'replication-stopped': {
    title: 'Somebody has dropped a table on the standby, so its replication stops at the next write',
    topology,
    cause: onEach(
      servers,
      `ip -br address | grep -qF 192.0.2.10/ || mariadb -e 'SET sql_log_bin = 0; DROP TABLE shop.orders'`,
    ),
    clients: 'are served',
    expect: { state: 'WARNING', rule: 'replica-outdated' },
  },
}
