/** Real servers behind the proxy or beside it. Each is a unit of its own, so that it can fail alone. */
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { promisify } from 'node:util'
import { backendDirectory } from '../../../support/backend-files.ts'
import type { BootedHost } from '../../../support/hosts/systemd.ts'
import { type Director, shopText } from './configs.ts'
import type { Pair } from './pair.ts'

/** r1 gets each of these addresses when a scene starts a server there. */
export const backEnds = {
  app1: '192.0.2.31',
  app2: '192.0.2.32',
  app3: '192.0.2.33',
  app4: '192.0.2.34',
  db1: '192.0.2.41',
  db2: '192.0.2.42',
  cache1: '192.0.2.51',
  cache2: '192.0.2.52',
  mail1: '192.0.2.61',
} as const

export type BackEnd = keyof typeof backEnds
type Place = BackEnd | Director

/** The password of the user postgres, and of the user app in MariaDB. */
export const password = 'Tr0ub4dor'
export const postgresqlPrograms = '/usr/lib/postgresql/15/bin'

/** Serves the shop and /health on port 80, from /var/www/NAME. Its unit is web-NAME. */
export async function startWebServer(pair: Pair, name: BackEnd, lines = ''): Promise<void> {
  const { host, address } = await preparePlace(pair, name)
  writeFileSync(
    host.path(`/run/${name}.conf`),
    `master_process off; pid /run/${name}.pid; error_log /run/${name}.log; events {}
    http { access_log off; server { listen ${address}:80; root /var/www/${name}; ${lines} } }`,
  )
  await host.shell(`mkdir -p /var/www/${name}; cd /var/www/${name}; echo '${shopText}' >index.html; echo ok >health
    systemd-run -q -u web-${name} -p Type=forking nginx -c /run/${name}.conf`)
}

export async function stopWebServers(pair: Pair, ...names: readonly BackEnd[]): Promise<void> {
  await pair.hosts.r1.shell(`systemctl stop ${names.map(name => `web-${name}`).join(' ')}`)
}

/** Its unit is redis-NAME. */
export async function startRedis(pair: Pair, name: Place, options = ''): Promise<void> {
  const { host, address } = await preparePlace(pair, name)
  await copyPrograms(host, 'usr/bin/redis-server usr/bin/redis-check-rdb usr/bin/redis-cli')
  await host.shell(`mkdir /var/lib/redis-${name}
    systemd-run -q -u redis-${name} -p Type=notify redis-server --supervised systemd --bind ${address} \\
      --dir /var/lib/redis-${name} --protected-mode no --repl-diskless-sync-delay 0 ${options}`)
}

/** A standby is a copy of the same new database, and only reads. */
export async function startPostgresql(
  pair: Pair,
  name: Place,
  { options = '', isStandby = false } = {},
): Promise<void> {
  const { host, address } = await preparePlace(pair, name)
  await copyPrograms(
    host,
    'usr/lib/postgresql usr/share/postgresql',
    `.${postgresqlPrograms}/{postgres,pgbench}`,
  )
  await host.shell(`install -d -o nobody /var/lib/postgresql; cd /var/lib/postgresql
    if [ ! -d new ]; then
      echo ${password} >password
      setpriv --reuid=65534 --regid=65534 --clear-groups ${postgresqlPrograms}/initdb --no-sync --no-locale \\
        -U postgres -A scram-sha-256 --pwfile password new
      echo 'host all all all scram-sha-256' >>new/pg_hba.conf
    fi
    cp -a new ${name}; ${isStandby ? `install -o nobody /dev/null ${name}/standby.signal` : ''}
    systemd-run -q -u postgresql-${name} -p Type=notify -p User=nobody ${postgresqlPrograms}/postgres \\
      -D $PWD/${name} -h ${address} -k $PWD/${name} -c shared_buffers=8MB ${options}`)
}

/** One for each host. The user app has all privileges, and root needs no password on the host itself. */
export async function startMariadb(pair: Pair, name: Place, options = ''): Promise<void> {
  const { host, address } = await preparePlace(pair, name)
  const files = 'usr/sbin/mariadbd usr/bin/{mariadb,mariadb-install-db,my_print_defaults} usr/share/mysql'
  await copyPrograms(host, files, 'usr/sbin/mariadbd usr/bin/mariadb')
  const common =
    '--no-defaults --datadir=/var/lib/mysql --user=root --innodb-log-file-size=4M --innodb-use-native-aio=0'
  await host.shell(`mkdir /run/mysqld; mariadb-install-db ${common} --skip-test-db --force
    systemd-run -q -u mariadb -p Type=notify mariadbd ${common} --bind-address=${address} ${options}
    mariadb -e "grant all on *.* to app@'%' identified by '${password}'"`)
}

/** One for each host. Its unit is postfix, and `settings` are words for postconf. */
export async function startPostfix(pair: Pair, name: Place, settings = ''): Promise<void> {
  const { host, address } = await preparePlace(pair, name)
  const files = 'etc/postfix usr/lib/postfix usr/sbin/postconf usr/share/postfix'
  await copyPrograms(host, files, 'usr/lib/postfix/*.so')
  await host.shell(`useradd -r postfix; groupadd -r postdrop
    cp /usr/share/postfix/master.cf.dist /etc/postfix/master.cf; : >/etc/postfix/main.cf
    postconf compatibility_level=3.6 myhostname=mail.example.com inet_interfaces=${address} inet_protocols=ipv4 \\
      alias_maps= local_recipient_maps= ${settings}
    postconf -F '*/*/chroot=n'
    install -d -o postfix /var/lib/postfix /var/spool/postfix/{private,public,incoming,active,deferred,maildrop}
    mkdir /var/spool/postfix/pid
    systemd-run -q -u postfix -p Type=forking /usr/lib/postfix/sbin/master -w`)
}

/** On a director, a server listens on all addresses, so also on the VIP. */
async function preparePlace(pair: Pair, name: Place): Promise<{ host: BootedHost; address: string }> {
  if (name === 'd1' || name === 'd2') return { host: pair.hosts[name], address: '0.0.0.0' }
  await pair.hosts.r1.shell(`ip address replace ${backEnds[name]}/24 dev eth0`)
  return { host: pair.hosts.r1, address: backEnds[name] }
}

/** Copies unpacked files to a host, and the libraries of this machine that `programs` need. The shared root stays small. */
async function copyPrograms(host: BootedHost, files: string, programs: string = files): Promise<void> {
  const unpack = `${host.enter.join(' ')} tar -x -C / --skip-old-files`
  const script = String.raw`tar -c ${files} | ${unpack}
    ldd ${programs} | sed -En 's|.* => (/usr)?/(lib/\S+).*|usr/\2|p' | sort -u | tar -ch -C / -T - | ${unpack}`
  await promisify(execFile)('bash', ['-eo', 'pipefail', '-c', script], { cwd: backendDirectory })
}
