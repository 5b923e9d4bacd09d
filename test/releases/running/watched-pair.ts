import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { Hosts, makePair, settleAll } from '../../../scripts/bench/footprint/hosts.ts'
import { icinga as icingaSetup } from '../../../scripts/bench/footprint/icinga.ts'
import { askServe, startServe } from '../../../scripts/bench/footprint/monitoring.ts'
import { nagios as nagiosSetup } from '../../../scripts/bench/footprint/nagios.ts'
import { followSetup } from '../../../scripts/bench/footprint/setups.ts'
import {
  askLivestatus,
  checkOnce,
  expectStates,
  icinga,
  nagios,
  type Result,
  readServices,
} from '../../docs/monitoring-system.ts'
import { readOrNothing } from '../../integration/monitoring-systems/daemon.ts'
import { useCheapKeyExchange } from '../../support/booted-ssh.ts'
import type { BootedHost } from '../../support/hosts/systemd.ts'
import { until } from '../../support/until.ts'

export const { cluster, vip } = makePair(0)
export const site: string = `/etc/lvs-checks/${cluster}.yaml`
/** On the monitoring host, after `prepareSetup`. */
export const packageFile: string = '/root/nagios-plugins-lvs.deb'

/** `lvs-checks objects nagios` advises this change, so that a mail has all lines. */
const mailAllLines: string = String.raw`sed -i '/CONTACTEMAIL/s/\$SERVICEOUTPUT\$/&\\n$LONGSERVICEOUTPUT$/' /etc/nagios4/objects/commands.cfg`

export const systems = {
  Nagios: {
    ...nagiosSetup,
    ...nagios,
    connect: `${nagios.connect}\n${mailAllLines}`,
    readStart: async (monitor: BootedHost) =>
      Number(/program_start=(\d+)/.exec(readOrNothing(monitor.path('/var/lib/nagios4/status.dat')))?.[1]),
  },
  'Icinga 2': {
    ...icingaSetup,
    ...icinga,
    readStart: async (monitor: BootedHost) =>
      Number((await askLivestatus(monitor, 'status', 'program_start'))?.[0]?.[0]),
  },
} as const
type System = (typeof systems)[keyof typeof systems]

const mailbox: string = '/var/mail/all'
const mailProgram: string = `#!/bin/bash\nprintf '%s\\n%s\\0' "$*" "$(cat)" >>${mailbox}\n`

/** After so many checks, a problem is HARD and notifies. */
const attempts: number = 3

export async function installPackage(host: BootedHost, deb: string): Promise<void> {
  copyFileSync(deb, host.path('/tmp/checks.deb'))
  await host.shell('DEBIAN_FRONTEND=noninteractive apt-get install -y /tmp/checks.deb; rm /tmp/checks.deb')
}

/** A pair with keepalived and HAProxy, and a monitoring system with serve. It only runs the checks that the test forces. */
export class WatchedPair extends Hosts {
  readonly system: System
  private mailsTaken: number = 0

  constructor(system: System) {
    super(1)
    this.system = system
  }

  /** Boots the hosts, and sets up the monitoring with this package, by hand. */
  async setUp(deb: string): Promise<void> {
    await this.install(deb)
    const { monitor, system } = this
    await followSetup(this, system)
    await monitor.shell(`systemctl restart ${system.unit}`)
    await startServe(monitor)
  }

  /**
   * Boots the hosts for `lvs-checks setup`. The master hides its processes, and lacks the package, so that its record gets each kind of line.
   * The standby has the package already, so no purge can finish the work of an undo there.
   */
  async prepareSetup(deb: string): Promise<void> {
    await this.install(deb)
    // With hidepid, the tracked script only finds HAProxy as root.
    for (const host of this.directors)
      await host.shell(`sed -i 's/script_user nobody/script_user root/' /etc/keepalived/keepalived.conf
        systemctl reload keepalived`)
    await this.master.shell(`dpkg --purge nagios-plugins-lvs
      echo 'proc /proc proc defaults,hidepid=2 0 0' >>/etc/fstab; mount -o remount,hidepid=2 /proc`)
    copyFileSync(deb, this.monitor.path(packageFile))
    // The setup makes the CA of Icinga 2 itself.
    await this.monitor.shell(`rm -rf /etc/icinga2/features-enabled/api.conf /var/lib/icinga2/{ca,certs}
      systemctl restart ${this.system.unit}`)
  }

  /** Returns the output of `lvs-checks setup`. It must end with this exit code. */
  runSetup(options: string = '', exitCode: number = 0): Promise<string> {
    const names: string = this.directors.map(({ name }) => name).join(' ')
    return this.monitor.shell(
      `code=0; lvs-checks setup ${names} --cluster ${cluster} --yes ${options} </dev/null 2>&1 || code=$?
      test $code = ${exitCode}`,
      900,
    )
  }

  get master(): BootedHost {
    return this.directors[0] as BootedHost
  }

  get standby(): BootedHost {
    return this.directors[1] as BootedHost
  }

  private async install(deb: string): Promise<void> {
    await this.boot(this.system.debian)
    const { monitor, directors, system } = this
    await settleAll(
      [monitor, ...directors].map(async host => {
        await host.shell('dpkg --purge nagios-plugins-lvs')
        await installPackage(host, deb)
      }),
    )
    useCheapKeyExchange(monitor)
    await system.install(monitor)
    await monitor.shell(`install -o nagios /dev/null ${mailbox}; rm -f /usr/bin/mail\n${system.connect}`)
    writeFileSync(monitor.path('/usr/bin/mail'), mailProgram, { mode: 0o755 })
  }

  /** Returns when the monitoring system has loaded the new objects. */
  async generateObjects(): Promise<void> {
    const { monitor, system } = this
    const readStart = () => system.readStart(monitor)
    const before: number = await readStart()
    await monitor.shell(`lvs-checks objects ${system.format} --site ${site} -o ${system.objectFolder}
      systemctl reload ${system.unit}`)
    await until('the reload', async () => (await readStart()) > before || undefined, 120)
  }

  /** The hosts and services, as `host!service`. */
  listServices(): Promise<string[]> {
    const list = async () => {
      const names: string[] = [...(await readServices(this.monitor, this.system)).keys()]
      return names.length > 0 ? names : undefined
    }
    return until('the services', list, 120)
  }

  /** Forces one check of this service of the cluster. */
  checkService(name: string): Promise<Result> {
    return checkOnce(this.monitor, this.system, `${cluster}-cluster!${name}`)
  }

  /** One check of each service that notifies. Returns the problems among their results. */
  async checkAlarms(): Promise<string[]> {
    const check = (name: string) => this.checkService(name)
    const others: string[] = [
      'Clients 2',
      'Clients 3',
      'Redundancy',
      'Redundancy 2',
      'Redundancy 3',
      'Certificates',
    ]
    const results = [await check('Clients'), ...(await settleAll(others.map(check)))]
    return results.flatMap(({ state, service, output }) => (state === 0 ? [] : `${service}: ${output}`))
  }

  /** Lets each state become HARD. Returns all problems of these checks, also SOFT ones. */
  async settle(): Promise<string[]> {
    const problems: string[] = []
    // The numbered services follow one check later.
    for (let round = 0; round <= attempts; round++) problems.push(...(await this.checkAlarms()))
    return problems
  }

  /** Checks all hosts and services again, also the silent ones. */
  async expectGreen(): Promise<void> {
    // The time of a result has whole seconds.
    await sleep(1000 - (Date.now() % 1000))
    const green = Object.fromEntries((await this.listServices()).map(name => [name, 0]))
    await expectStates(this.monitor, this.system, green, new Date())
    expect(await askServe(this.monitor)).toMatch(/has sent [1-9]\d* checks/)
  }

  /** The mails since the last call. The first line of each contains its subject. */
  takeMails(): string[] {
    const mails: string[] = readFileSync(this.monitor.path(mailbox), 'utf8')
      .split('\0')
      .slice(this.mailsTaken, -1)
    this.mailsTaken += mails.length
    return mails
  }

  /** The output of a verb of lvs-checks on the monitoring host, whatever its exit code is. */
  ask(words: string): Promise<string> {
    return this.monitor.shell(`lvs-checks ${words} --site ${site} 2>&1 || true`)
  }
}
