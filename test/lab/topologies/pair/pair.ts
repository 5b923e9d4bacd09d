import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { listTargets } from '../../../../lib/cluster/commands/ssh/cluster-hosts.ts'
import { formatAllowed } from '../../../../lib/cluster/commands/ssh/script.ts'
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { setupUser } from '../../../../lib/objects/site/ssh-login.ts'
import type { Run } from '../../../support/binary.ts'
import { allowLogins, useCheapKeyExchange } from '../../../support/booted-ssh.ts'
import { hideLoad } from '../../../support/hosts/host.ts'
import { Network } from '../../../support/hosts/network.ts'
import { type BootedHost, type BootedNetwork, bootNeeds, systemd } from '../../../support/hosts/systemd.ts'
import { type HostName, isBound, hosts as lan } from '../../../support/lan.ts'
import { checks, siteOf, sourceOf } from '../../../support/plan.ts'
import type { NeedName } from '../../../support/requirements.ts'
import { until } from '../../../support/until.ts'
import { openSnapshot } from '../../runner/snapshot-files.ts'
import {
  addressOf,
  authority,
  backEndPorts,
  certificateFile,
  type Design,
  type Director,
  directors,
  keepalivedConfig,
  keepalivedFile,
  loginOf,
  makeCertificate,
  proxyConfig,
  proxyFile,
  shopName,
  shopText,
  siteFile,
  vip,
} from './configs.ts'

export const pairNeeds: readonly NeedName[] = [...bootNeeds, 'macvlan']

export const program: string = resolve(
  process.env.LAB_PROGRAM ?? fileURLToPath(new URL('../../../../dist/lvs-checks', import.meta.url)),
)

/** A test reaches this limit only if something is wrong, however busy the machine is. */
const patience = 120

/** What ssh-setup does on a director. Root can still log in. */
async function restrictAgent(host: BootedHost, design: Design): Promise<void> {
  const sources = directors.map(name =>
    sourceOf(keepalivedConfig(design, name), { name, address: addressOf(name) }),
  )
  const target = listTargets(sources, siteOf(siteFile(design)), checks).find(
    each => each.address === host.address,
  )
  const keys: string = `/home/${setupUser}/.ssh/authorized_keys`
  await host.shell(
    `install -D -m 600 ${keys} ~root/.ssh/authorized_keys; lvs-checks door --open --user ${setupUser}`,
  )
  const command: string = `/usr/bin/lvs-checks ssh-command${formatAllowed(target?.allowed ?? [])}`
  writeFileSync(host.path(keys), `restrict,command="${command}" ${readFileSync(host.path(keys), 'utf8')}`)
}

type Hosts = Readonly<Record<Director | 'r1' | 'm', BootedHost>>

/** Two directors with keepalived and a proxy. r1 has the back ends, and m is client and monitoring host. */
export class Pair implements AsyncDisposable {
  /** A scene can boot the further host x in it. */
  readonly network: BootedNetwork<HostName>
  readonly hosts: Hosts
  readonly design: Design
  readonly vip: string

  private constructor(network: BootedNetwork<HostName>, hosts: Hosts, design: Design) {
    this.network = network
    this.hosts = hosts
    this.design = design
    this.vip = design.vip ?? vip
  }

  /** Returns when d1 serves the clients. `prepare` runs before keepalived and the proxies start. */
  static async start(design: Design, prepare?: (pair: Pair) => Promise<unknown>): Promise<Pair> {
    const network = new Network(systemd, {
      d1: lan.d1[4],
      d2: lan.d2[4],
      r1: lan.r1[4],
      m: lan.m[4],
      x: lan.x[4],
    })
    try {
      const [d1, d2, r1, m] = await Promise.all([
        network.boot('d1'),
        network.boot('d2'),
        network.boot('r1'),
        network.boot('m'),
      ])
      const pair = new Pair(network, { d1, d2, r1, m }, design)
      await pair.install()
      await prepare?.(pair)
      if (!design.isStartedByNotify) await Promise.all(directors.map(each => pair.service(each, 'start')))
      await pair.startKeepalived('d1')
      await pair.untilHeldBy(['d1'])
      await pair.startKeepalived('d2')
      await pair.untilLogged('d2', /\(VI_WEB\) Entering BACKUP STATE/)
      await pair.untilServed()
      return pair
    } catch (error) {
      await network[Symbol.asyncDispose]()
      throw error
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.network[Symbol.asyncDispose]()
  }

  shell(host: string, script: string): Promise<string> {
    return this.network.find(host as HostName).shell(script)
  }

  /** Runs `lvs-checks status` on the monitoring host, with enough time for a busy machine. */
  runStatus(argv: readonly string[]): Promise<Run> {
    return this.hosts.m.run(['lvs-checks', 'status', '--site', '/run/shop.yaml', '-t', '50', ...argv])
  }

  /** The same, with its saved look. */
  async askStatus(
    argv: readonly string[],
  ): Promise<Run & { readonly look: Snapshot; readonly text: string }> {
    const run: Run = await this.runStatus([...argv, '--save', '/run/look.json'])
    const file: string = this.hosts.m.path('/run/look.json')
    if (!existsSync(file)) throw new Error(`lvs-checks status has saved nothing: ${run.stdout}${run.stderr}`)
    const text: string = readFileSync(file, 'utf8')
    rmSync(file)
    return { ...run, text, look: openSnapshot(text) }
  }

  /** Lets `lvs-checks init` replace the site file. Call it while all is well, as a user would. */
  async runInit(): Promise<void> {
    const logins: string = directors.map(each => `${loginOf(this.design)}@${each}`).join(' ')
    await this.hosts.m.shell(
      `lvs-checks init ${logins} --ssh --cluster shop -o /run/shop.yaml --replace || [ $? = 1 ]`,
    )
  }

  async service(director: Director, verb: 'start' | 'stop' | 'restart' | 'reload'): Promise<void> {
    await this.hosts[director].shell(`systemctl ${verb} ${this.design.proxy}`)
  }

  /** Ends the proxy as a crash does. Debian's unit would start HAProxy again, so this switches that off. */
  async killProxy(director: Director): Promise<void> {
    const { proxy } = this.design
    const settings = `/run/systemd/system/${proxy}.service.d`
    await this.hosts[director].shell(`if [ $(systemctl show --value -p Restart ${proxy}) != no ]; then
        mkdir ${settings}; printf '[Service]\\nRestart=no\\n' >${settings}/crash.conf; systemctl daemon-reload
      fi
      systemctl kill --signal=KILL ${proxy}
      until systemctl -q is-failed ${proxy}; do sleep 0.2; done`)
  }

  async reboot(director: Director): Promise<void> {
    await this.hosts[director].reboot()
    await hideLoad(this.hosts[director])
  }

  /** Changes the configuration of the proxy, without a reload. */
  editProxy(director: Director, from: string | RegExp, to: string): void {
    const file = this.hosts[director].path(proxyFile(this.design))
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(from, to))
  }

  /** Writes a shell script into /etc/keepalived. */
  writeScript(director: Director, name: string, text: string): void {
    writeFileSync(this.hosts[director].path(`/etc/keepalived/${name}`), `#!/bin/sh\n${text}\n`, {
      mode: 0o755,
    })
  }

  async startKeepalived(director: Director): Promise<void> {
    await this.runUntilLogged(director, 'systemctl start keepalived', /Startup complete/)
  }

  async stopKeepalived(director: Director): Promise<void> {
    await this.hosts[director].shell('systemctl stop keepalived')
  }

  async reloadKeepalived(director: Director): Promise<void> {
    await this.runUntilLogged(director, 'systemctl reload keepalived', /Reload complete/)
  }

  /** Runs a command, and waits for a new line of keepalived in the journal. */
  async runUntilLogged(director: Director, command: string, line: RegExp): Promise<void> {
    const { length } = await this.readLog(director)
    await this.hosts[director].shell(command)
    await this.untilLogged(director, line, length)
  }

  async untilLogged(director: Director, line: RegExp, start = 0): Promise<void> {
    const isLogged = async () => line.test((await this.readLog(director)).slice(start))
    await waitFor(`${line} in the journal of ${director}`, isLogged)
  }

  /** Waits until exactly these directors have the address. */
  async untilHeldBy(holders: readonly Director[], address: string = this.vip): Promise<void> {
    await waitFor(`${address} on ${holders.join(' and ') || 'no director'}`, async () => {
      const bound = await Promise.all(directors.map(each => isBound(this.hosts[each], address)))
      return directors.every((each, index) => bound[index] === holders.includes(each))
    })
  }

  /** Waits until check_http on the client prints this. Scenes prove their faults with it, without our checks. */
  async untilAnswer(
    address: string,
    port: 80 | 443,
    answer: RegExp,
    ...argv: readonly string[]
  ): Promise<void> {
    await untilMatched(`${address}:${port}`, answer, () => this.request(address, port, argv))
  }

  /**
   * Waits until the VIP serves the shop, and also each director that runs its proxy as a standby.
   * Returns the bad answer if the time is over before.
   */
  async findFailure(seconds: number = 20): Promise<string | undefined> {
    const { bindsVip, isStartedByNotify } = this.design
    const addresses: string[] = [this.vip, ...(bindsVip || isStartedByNotify ? [] : directors.map(addressOf))]
    const end: number = Date.now() + seconds * 1000
    for (const address of addresses) {
      for (const port of [80, 443] as const) {
        for (;;) {
          const answer: string = await this.request(address, port)
          if (answer.startsWith('HTTP OK')) break
          if (Date.now() > end) return `${address}:${port}: ${answer.split(/[|\n]/)[0]}`
          await sleep(1000)
        }
      }
    }
    return undefined
  }

  /** Waits until a command prints this, also as an error. */
  async untilPrinted(host: keyof Hosts, command: string, text: RegExp): Promise<void> {
    await untilMatched(command, text, () => this.hosts[host].shell(`{ ${command}; } 2>&1 </dev/null || true`))
  }

  async untilServed(address: string = this.vip): Promise<void> {
    await Promise.all(([80, 443] as const).map(port => this.untilAnswer(address, port, /^HTTP OK/)))
  }

  private async request(address: string, port: 80 | 443, argv: readonly string[] = []): Promise<string> {
    const target = ['-I', address, '-H', shopName, '-p', `${port}`, ...(port === 443 ? ['-S', '--sni'] : [])]
    const words = ['/usr/lib/nagios/plugins/check_http', ...target, '-s', shopText, '-t', '2', ...argv]
    return (await this.hosts.m.run(words)).stdout
  }

  private readLog(director: Director): Promise<string> {
    return this.hosts[director].shell('journalctl -q -b -o cat -t Keepalived -t Keepalived_vrrp')
  }

  private async install(): Promise<void> {
    const { hosts, design } = this
    const certificate = makeCertificate(80)
    const backEnds = design.startBackEnds?.(this) ?? startBackEnds(hosts.r1)
    await Promise.all([backEnds, ...[hosts.m, hosts.d1, hosts.d2].map(prepareForChecks)])
    writeFileSync(hosts.m.path('/run/shop.yaml'), siteFile(design))
    useCheapKeyExchange(hosts.m)
    await allowLogins(hosts.m, [hosts.d1, hosts.d2], loginOf(design))
    await Promise.all(
      directors.map(async director => {
        const host = hosts[director]
        await host.shell(`echo net.ipv4.ip_nonlocal_bind=${design.bindsVip ? 1 : 0} >>/etc/sysctl.conf
          sysctl -qp`)
        // The pair with nginx logs details, as on Red Hat, and the other does not, as on Debian.
        if (design.proxy === 'nginx') writeFileSync(host.path('/etc/default/keepalived'), 'DAEMON_ARGS=-D\n')
        writeFileSync(host.path(keepalivedFile), keepalivedConfig(design, director))
        const files = design.proxyFiles?.(director) ?? { [proxyFile(design)]: proxyConfig(design) }
        for (const [file, text] of Object.entries(files)) writeFileSync(host.path(file), text)
        writeFileSync(host.path(certificateFile), certificate)
        if (!design.isStartedByNotify) await enable(host, design.proxy)
        if (design.isUnprivileged) await host.shell(`usermod -aG adm ${loginOf(design)}`)
        if (loginOf(design) === setupUser) await restrictAgent(host, design)
      }),
    )
  }
}

/** Each question costs a process, and several pairs ask at the same time. So this asks less often than `until`. */
async function waitFor(what: string, isTrue: () => Promise<boolean> | boolean): Promise<void> {
  const ask = async () => (await isTrue()) || (await sleep(200, undefined))
  await until(what, ask, patience)
}

export async function untilMatched(source: string, text: RegExp, read: () => Promise<string>): Promise<void> {
  let last = ''
  await waitFor(`${text} from ${source}`, async () => {
    last = await read()
    return text.test(last)
  }).catch(error => Promise.reject(new Error(`${error.message}, but got: ${last}`)))
}

async function prepareForChecks(host: BootedHost): Promise<void> {
  await hideLoad(host)
  if (process.env.LAB_PROGRAM !== undefined)
    copyFileSync(program, host.path('/usr/lib/nagios/plugins/lvs-checks'))
  writeFileSync(host.path('/etc/ssl/certs/ca-certificates.crt'), authority.cert)
}

async function startBackEnds(host: BootedHost): Promise<void> {
  const listen: string = backEndPorts.map(port => `listen ${port};`).join(' ')
  writeFileSync(host.path('/etc/nginx/sites-available/default'), `server { ${listen} root /var/www/html; }\n`)
  await host.shell(`echo '${shopText}' >/var/www/html/index.html; echo ok >/var/www/html/health
    SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q --no-reload --now nginx`)
}

/** systemctl would also enable the init script, and reload systemd two more times for that. */
async function enable(host: BootedHost, unit: string): Promise<void> {
  await host.shell(`SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q ${unit}`)
}
