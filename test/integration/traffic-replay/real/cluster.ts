/** A cluster on a network of its own, and Debian's Nagios with the restricted key, as docs/setup.md sets them up. */
import { readFileSync, writeFileSync } from 'node:fs'
import type { Run } from '../../../support/binary.ts'
import { type Host, hideLoad } from '../../../support/hosts/host.ts'
import { namespaces } from '../../../support/hosts/namespaces.ts'
import { makeHosts } from '../../../support/hosts/network.ts'
import { allowKey, makeRootKey, prepareForSsh, startSshd, trustHost } from '../../../support/sshd.ts'
import { untilBound } from '../../../support/vrrp.ts'
import { startDaemon } from '../../monitoring-systems/daemon.ts'
import { systems } from '../../night/systems.ts'
import type { Request } from '../generate.ts'
import type { Mail } from '../replay.ts'
import { addresses, type ProxyName, startDirector } from './directors.ts'
import type { Playlist } from './player.ts'

export interface Cluster {
  readonly proxy: ProxyName
  /** Ends with the last answer. */
  play(requests: readonly Request[], epoch: number): Promise<Run>
  /** The mails of all hosts and services. A text begins like `PROBLEM Clients CRITICAL:`. */
  readMails(epoch: number): Mail[]
  /** Each change of a state in the log of Nagios, also the soft and the silent ones. */
  readAlerts(epoch: number): Pick<Mail, 'time' | 'text'>[]
}

const { nagios } = systems
const mailFile: string = '/run/mails'
const nagiosLog: string = '/var/log/nagios4/nagios.log'

/**
 * @param checks a folder with the built checks
 * @param stack it ends the cluster
 */
export async function startCluster(
  proxy: ProxyName,
  checks: string,
  stack: AsyncDisposableStack,
): Promise<Cluster> {
  const { vip, ...plan } = addresses
  const hosts = stack.use(await makeHosts(namespaces, plan))
  const { lvs1, lvs2, app1, app2, visitors, monitor } = hosts
  const start = async (host: Host, words: readonly string[], greeting: string) => {
    const ready = () => read(host, '/run/printed.txt').includes(greeting) || undefined
    stack.use(await startDaemon(words, { host, folder: host.path('/run'), ready }))
  }
  await visitors.shell('ip route add local 10.0.0.0/16 dev lo')
  for (const host of [app1, app2])
    await start(host, [process.execPath, `${import.meta.dirname}/application.ts`], 'ready')
  for (const host of [lvs1, lvs2, monitor]) await prepareHost(host, checks)
  const key: string = await makeRootKey(monitor)
  for (const host of [lvs1, lvs2]) {
    await startDirector(host, proxy)
    await allowKey(host, 'root', key)
    await startSshd(host)
    await trustHost(monitor, host, `${host.name},${addresses[host === lvs1 ? 'lvs1' : 'lvs2']}`)
    await untilBound(true, [vip], lvs1)
  }
  await setUpNagios(monitor)
  await start(monitor, nagios.start, 'Successfully launched command file worker')
  return {
    proxy,
    play: (requests, epoch) =>
      visitors.run([process.execPath, `${import.meta.dirname}/player.ts`], {
        stdin: JSON.stringify({ vip, epoch, requests } satisfies Playlist),
        seconds: (requests.at(-1)?.time ?? 0) / 1000 + 120,
      }),
    readMails: epoch =>
      read(monitor, mailFile)
        .split('\0')
        .slice(0, -1)
        .map(each => parseMail(each, epoch)),
    readAlerts: epoch =>
      [...read(monitor, nagiosLog).matchAll(/^\[(\d+)\] [A-Z ]+ ALERT: (.*)/gm)].map(
        ([, seconds, text = '']) => ({
          time: 1000 * Number(seconds) - epoch,
          text,
        }),
      ),
  }
}

function read(host: Host, file: string): string {
  return readFileSync(host.path(file), 'utf8')
}

async function prepareHost(host: Host, checks: string): Promise<void> {
  await prepareForSsh(host)
  await hideLoad(host)
  await host.shell(`mount --bind ${checks} /usr/local/bin
    printf '127.0.0.1 localhost\\n${addresses.lvs1} lvs1\\n${addresses.lvs2} lvs2\\n${addresses.monitor} monitor\\n' >/run/hosts
    ip route add default via ${addresses.visitors}
    # Programs would wait for a name server.
    ip rule add dport 53 unreachable`)
}

/** Nagios calls it as `mail -s SUBJECT RECIPIENT`. */
const mailProgram: string = `#!/bin/sh
printf '%s\\n%s\\n%s\\0' "$(date +%s)" "$2" "$(cat)" >>${mailFile}
`

function parseMail(mail: string, epoch: number): Mail {
  const [seconds, subject = ''] = mail.split('\n')
  const { type, service, state = 'UNKNOWN' } = nagios.subject.exec(subject)?.groups ?? {}
  const text: string = type ? `${type} ${service} ${state}: ${nagios.info.exec(mail)?.[1]}` : subject
  return { time: 1000 * Number(seconds) - epoch, state: state as Mail['state'], text }
}

async function setUpNagios(host: Host): Promise<void> {
  const site: string = '/etc/lvs-checks/shop.yaml'
  writeFileSync(host.path('/run/record-mail'), mailProgram, { mode: 0o755 })
  writeFileSync(host.path(`${nagios.etc}/conf.d/${nagios.contactFile}`), nagios.defineContact('admin'))
  await host.shell(
    `PATH=/usr/local/bin:$PATH
    install -m 666 /dev/null ${mailFile}
    mount --bind /run/record-mail /usr/bin/mail
    cp -a /usr/lib/nagios/plugins /run/plugins
    ln -sf /usr/local/bin/* /run/plugins
    mount --bind /run/plugins /usr/lib/nagios/plugins
    mount -t tmpfs -o uid=$(id -u nagios),mode=755 none /var/lib/nagios4
    ${nagios.change}
    lvs-checks init lvs1 lvs2 --ssh --cluster shop
    lvs-checks ssh-setup --site ${site} --run
    echo 'contacts: { users: [admin] }' >>${site}
    lvs-checks objects nagios --site ${site} -o ${nagios.etc}/conf.d`,
    300,
  )
}
