import { readFileSync, writeFileSync } from 'node:fs'
import { backendDirectory } from './backend-files.ts'
import type { StoredIdentity } from './certificates.ts'
import type { Host } from './hosts/host.ts'
import { until } from './until.ts'

/** Adds MariaDB, PostgreSQL, Redis, Postfix and fail2ban to the /usr of one host. Call it before other mounts in /usr. */
export async function addBackends(host: Host): Promise<void> {
  await host.shell(`mount -t overlay overlay -o lowerdir=${backendDirectory}/usr:/usr /usr`)
}

/** The log of each server. Postfix and sshd use syslog. */
export const backendLogs = {
  mariadb: '/var/log/mariadb',
  postgresql: '/var/log/postgresql',
  redis: '/var/log/redis',
  nginx: '/var/log/nginx',
  syslog: '/var/log/messages',
} as const

/** MariaDB blocks an address after so many broken handshakes in a row. */
export const maxConnectErrors = 3

/** Starts all servers on their usual ports, and nginx also on 443. The host needs its own /etc. The user app has the password x. */
export async function startBackends(host: Host, { cert, key }: StoredIdentity): Promise<void> {
  writeFileSync(host.path('/run/server.pem'), key + cert)
  const starts = [startMariadb, startPostgresql, startRedis, startPostfix, startNginx]
  await Promise.all(starts.map(start => start(host)))
  const isOpen = (sockets: string): boolean =>
    [25, 80, 443, 465, 3306, 5432, 6379].every(port => sockets.includes(`:${port} `))
  const isReady = (log: string): boolean => /ready (?:for|to accept) connections/.test(readLog(host, log))
  await until(
    'the servers to listen',
    async () =>
      (isOpen(await host.shell('ss -Hltn')) &&
        [backendLogs.mariadb, backendLogs.postgresql].every(isReady)) ||
      undefined,
    60,
  )
}

export function readLog(host: Host, file: string): string {
  return readFileSync(host.path(file), 'utf8')
}

/** On an unknown port, a probe waits only a second for its greeting. So other tests must not keep it from a processor. */
async function startMariadb(host: Host): Promise<void> {
  const options =
    '--no-defaults --datadir=/run/mariadb --user=root --innodb-log-file-size=4M --innodb-use-native-aio=0'
  await host.shell(`mariadb-install-db ${options} --skip-test-db --force
    echo "create user app@'%' identified by 'x';" >/run/init.sql
    nice -n -10 mariadbd ${options} --socket=/run/mariadb/socket --init-file=/run/init.sql --max-connect-errors=${maxConnectErrors} >${backendLogs.mariadb} 2>&1 &`)
}

async function startPostgresql(host: Host): Promise<void> {
  const asNobody = 'setpriv --reuid=65534 --regid=65534 --clear-groups /usr/lib/postgresql/15/bin'
  await host.shell(`install -d -o nobody /run/pg; mkdir -p /dev/shm; mount -t tmpfs none /dev/shm
    ${asNobody}/initdb --no-sync --no-locale /run/pg
    echo 'host all all all scram-sha-256' >>/run/pg/pg_hba.conf
    echo "create user app password 'x'" | ${asNobody}/postgres --single -F -D /run/pg postgres >/dev/null
    ${asNobody}/postgres -D /run/pg -h 0.0.0.0 -k /run/pg >${backendLogs.postgresql} 2>&1 &`)
}

async function startRedis(host: Host): Promise<void> {
  await host.shell(`redis-server --protected-mode no --save '' >${backendLogs.redis} 2>&1 &`)
}

async function startPostfix(host: Host): Promise<void> {
  await host.shell(`rm -rf /etc/postfix; cp -r ${backendDirectory}/etc/postfix /etc; mkdir /run/spool
    echo 'postfix:x:64001:64001::/run/spool:/bin/false' >>/etc/passwd
    printf 'postfix:x:64001:\\npostdrop:x:64002:\\n' >>/etc/group
    cp /usr/share/postfix/master.cf.dist /etc/postfix/master.cf; : >/etc/postfix/main.cf
    postconf compatibility_level=3.6 myhostname=mail.example.com queue_directory=/run/spool data_directory=/run/postfix \\
      inet_protocols=ipv4 alias_maps= local_recipient_maps= smtpd_tls_chain_files=/run/server.pem
    echo '465 inet n - n - - smtpd -o smtpd_tls_wrappermode=yes' >>/etc/postfix/master.cf
    postconf -F '*/*/chroot=n'
    install -d -o postfix /run/postfix /run/spool/private /run/spool/public /run/spool/incoming /run/spool/active \\
      /run/spool/deferred /run/spool/maildrop; mkdir /run/spool/pid
    /usr/lib/postfix/sbin/master -w`)
}

async function startNginx(host: Host): Promise<void> {
  writeFileSync(
    host.path('/run/nginx.conf'),
    `pid /run/nginx.pid; error_log ${backendLogs.nginx} info; events {}
    http {
      access_log off; ssl_certificate /run/server.pem; ssl_certificate_key /run/server.pem; ssl_protocols TLSv1.2 TLSv1.3;
      server { listen 80; listen 443 ssl; return 200 ok; }
    }`,
  )
  await host.shell(`nginx -e ${backendLogs.nginx} -c /run/nginx.conf >/dev/null 2>&1`)
}

/** The addresses for which a filter of fail2ban counts a failure in a log, such as `sshd[mode=ddos]`. */
export async function findFailures(host: Host, filter: string, log: string): Promise<string[]> {
  // Only the syslog of BusyBox writes the facility.
  const stdin: string = log.replace(/^(.{15} \S+) \w+\.\w+ /gm, '$1 ')
  const file = `/run/log-${filter.replace(/\W/g, '')}`
  writeFileSync(host.path(file), stdin)
  const command = `fail2ban-regex -c ${backendDirectory}/etc/fail2ban --raw -o ip ${file} '${filter}'`
  return [...new Set((await host.shell(command)).match(/^\S+$/gm))]
}
