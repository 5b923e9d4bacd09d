/** A master of Icinga 2 and a zone with two satellites, as Icinga's own manual sets them up. Nothing here is ours. */
import { chmodSync, copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { askLivestatus } from '../../docs/monitoring-system.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'

const certificates: string = '/var/lib/icinga2/certs'
const mailFile: string = '/var/log/icinga2/mails'

export async function startZone(master: BootedHost, satellites: readonly BootedHost[]): Promise<void> {
  const nodes: BootedHost[] = [master, ...satellites]
  await Promise.all(nodes.map(install))
  await master.shell(`rm /etc/icinga2/conf.d/{hosts,services,apt}.conf
    icinga2 api setup
    icinga2 feature enable livestatus`)
  recordMails(master)
  for (const satellite of satellites) await join(satellite, master)
  for (const node of nodes) writeFileSync(node.path('/etc/icinga2/zones.conf'), renderZones(nodes))
  await Promise.all(nodes.map(node => node.shell('systemctl start icinga2')))
}

async function install(node: BootedHost): Promise<void> {
  await node.shell(`printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin /usr/sbin/policy-rc.d
    DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends icinga2
    rm /usr/sbin/policy-rc.d`)
}

async function join(satellite: BootedHost, master: BootedHost): Promise<void> {
  const { name } = satellite
  await master.shell(`cd ${certificates}
    icinga2 pki new-cert --cn ${name} --key ${name}.key --csr ${name}.csr
    icinga2 pki sign-csr --csr ${name}.csr --cert ${name}.crt`)
  await satellite.shell(`mkdir -p ${certificates}`)
  for (const file of ['ca.crt', `${name}.key`, `${name}.crt`])
    copyFileSync(master.path(`${certificates}/${file}`), satellite.path(`${certificates}/${file}`))
  await satellite.shell(`chown -R nagios: ${certificates}
    rm -r /etc/icinga2/conf.d/*
    icinga2 feature disable notification
    echo 'object ApiListener "api" { accept_config = true }' >/etc/icinga2/features-enabled/api.conf`)
}

function renderZones(nodes: readonly BootedHost[]): string {
  const [master, ...satellites] = nodes.map(({ name }) => name)
  return [
    ...nodes.map(({ name, address }) => `object Endpoint "${name}" { host = "${address}" }`),
    `object Zone "master" { endpoints = [ "${master}" ] }`,
    `object Zone "edge" { endpoints = ${JSON.stringify(satellites)}, parent = "master" }`,
    'object Zone "global-templates" { global = true }',
  ].join('\n')
}

/** Debian's rules and commands stay. Only the script that they start is ours. */
function recordMails(master: BootedHost): void {
  for (const kind of ['host', 'service'])
    writeFileSync(
      master.path(`/etc/icinga2/scripts/mail-${kind}-notification.sh`),
      `#!/bin/sh\nprintf '%s\\0' "$@" >>${mailFile}; printf '\\1' >>${mailFile}\n`,
    )
  writeFileSync(master.path(mailFile), '')
  chmodSync(master.path(mailFile), 0o666)
}

export interface Mail {
  /** `PROBLEM shop-cluster!Clients CRITICAL` */
  readonly subject: string
  readonly text: string
}

export function readMails(master: BootedHost): Mail[] {
  const calls: string[] = readFileSync(master.path(mailFile), 'utf8').split('\x01').slice(0, -1)
  return calls.map(call => {
    const words: string[] = call.split('\0')
    const read = (option: string): string => words[words.indexOf(option) + 1] ?? ''
    return { subject: `${read('-t')} ${read('-l')}!${read('-e')} ${read('-s')}`, text: read('-o') }
  })
}

/** The last result of a service, as the master knows it. */
export interface Result {
  readonly name: string
  readonly source: string
  /** Milliseconds since the epoch. */
  readonly time: number
}

export async function readResults(master: BootedHost): Promise<Result[]> {
  const columns: string = 'host_name description check_source last_check'
  const rows: unknown[][] = (await askLivestatus(master, 'services', columns)) ?? []
  return rows.map(([host, service, source, lastCheck]) => ({
    name: `${host}!${service}`,
    source: String(source),
    time: 1000 * Number(lastCheck),
  }))
}
