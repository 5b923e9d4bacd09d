/** The booted hosts of a shape, with its files and units. */
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { makeIdentity } from '../../../support/certificate.ts'
import { galleryRoot, kubernetesLayer } from '../../../support/gallery-root.ts'
import { hideLoad } from '../../../support/hosts/host.ts'
import { Network } from '../../../support/hosts/network.ts'
import { type BootedHost, type BootedNetwork, bootNeeds, systemd } from '../../../support/hosts/systemd.ts'
import type { NeedName } from '../../../support/requirements.ts'
import { perform } from '../../runner/work.ts'
import { authority } from '../pair/configs.ts'
import { type BootedShape, listDirectors, listServices, monitor } from './shape.ts'

export function listNeeds({ hasKubernetes }: BootedShape): NeedName[] {
  return [...bootNeeds, 'galleryRoot', ...(hasKubernetes ? (['kubernetes'] as const) : [])]
}

/** A scene reaches this limit in seconds only if something is wrong, however busy the machine is. */
export const patience: number = 120

export class Cluster implements AsyncDisposable {
  readonly shape: BootedShape
  readonly directors: readonly string[]
  private readonly network: BootedNetwork<string>

  constructor(shape: BootedShape) {
    this.shape = shape
    this.directors = listDirectors(shape)
    const addresses = Object.entries(shape.hosts).map(([host, { address }]) => [host, address])
    this.network = new Network(systemd, { ...Object.fromEntries(addresses), [monitor]: '192.0.2.100' })
  }

  async start(): Promise<void> {
    const { shape } = this
    const layer: string | undefined = shape.hasKubernetes && kubernetesLayer
    const hosts: BootedHost[] = Object.values(await this.network.bootAll({ root: galleryRoot, layer }))
    const certificates: Map<string, string> = makeCertificates(shape)
    await Promise.all(hosts.map(host => this.install(host, certificates)))
    await perform<Cluster>(this, shape.beforeUnits)
    await Promise.all(Object.keys(shape.hosts).map(host => this.startServices(host)))
    await perform<Cluster>(this, shape.beforeKeepalived)
    await this.startKeepalived()
    await this.untilReady()
  }

  host(name: string): BootedHost {
    return this.network.find(name)
  }

  shell(host: string, script: string): Promise<string> {
    return this.host(host).shell(script)
  }

  async startServices(host: string): Promise<void> {
    for (const unit of listServices(this.shape, host))
      await this.host(host).shell(`systemctl start ${unit} || { journalctl -n 30 -u ${unit}; false; }`)
  }

  /** Returns when no instance is about to take a VIP. */
  async startKeepalived(): Promise<void> {
    await Promise.all(this.directors.map(each => this.host(each).shell('systemctl start keepalived')))
    await this.untilCalm()
  }

  /** A takeover needs less than 4 s, so the roles are final if no VIP has moved for longer. */
  async untilCalm(): Promise<void> {
    let [last, unchanged] = ['', 0]
    for (let round = 0; unchanged < 4; round++) {
      if (round > patience) throw new Error(`the VIPs keep moving: ${last}`)
      await sleep(1000)
      const now: string = JSON.stringify(await this.listHolders())
      unchanged = now === last ? unchanged + 1 : 0
      last = now
    }
  }

  async untilReady(): Promise<void> {
    const end: number = Date.now() + patience * 1000
    for (;;) {
      try {
        return await perform<Cluster>(this, this.shape.ready)
      } catch (error) {
        if (Date.now() > end) throw error
        await sleep(1000)
      }
    }
  }

  async setCable(host: string, state: 'up' | 'down'): Promise<void> {
    await (await this.network.getSwitch()).shell(`ip link set lan-${host} ${state}`)
  }

  /** The directors that have each VIP on a working link. */
  async listHolders(): Promise<Record<string, string[]>> {
    const holders: Record<string, string[]> = {}
    for (const name of this.directors) {
      const host: BootedHost = this.host(name)
      const { stdout } = await host.run(['ip', '-brief', 'address', 'show', 'scope', 'global'])
      const working: string = stdout.replace(/^\S+ +\w*DOWN .*/gm, '')
      for (const [address] of working.matchAll(/[\da-f.:]+(?=\/)/g))
        if (address !== host.address) holders[address] = [...(holders[address] ?? []), name]
    }
    return holders
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.network[Symbol.asyncDispose]()
  }

  private async install(host: BootedHost, certificates: ReadonlyMap<string, string>): Promise<void> {
    const { folders = [], prepare = '', units = [] } = this.shape.hosts[host.name] ?? {}
    await hideLoad(host)
    mkdirSync(host.path('/srv/certificates'))
    for (const [file, text] of certificates) writeFileSync(host.path(`/srv/certificates/${file}`), text)
    writeFileSync(host.path('/etc/ssl/certs/ca-certificates.crt'), authority.cert)
    for (const folder of ['all', ...folders, host.name]) {
      const source: string = join(this.shape.folder, folder)
      if (!existsSync(source) && !folders.includes(folder)) continue
      // The host itself must follow its absolute links. A file that exists keeps its owner and its mode.
      cpSync(source, host.path('/run/files'), { recursive: true, verbatimSymlinks: true })
      await host.shell('cp -RP /run/files/. /; rm -r /run/files')
    }
    // The PATH of the tests lacks this folder.
    if (this.shape.hasKubernetes) await host.shell('ln -s /usr/local/bin/kube* /usr/bin')
    await host.shell(prepare)
    if (units.length > 0) await host.shell(`SYSTEMCTL_SKIP_SYSV=1 systemctl enable -q ${units.join(' ')}`)
  }
}

/** The texts by the names of their files. */
export function makeCertificates({
  certificates = {},
}: Pick<BootedShape, 'certificates'>): Map<string, string> {
  const files = new Map<string, string>([['ca.crt', authority.cert]])
  for (const [base, names] of Object.entries(certificates)) {
    for (const [suffix, until] of Object.entries({ '': 60, '-renewed': 89, '-expired': -1 })) {
      const { cert, key } = makeIdentity({
        name: names[0] ?? base,
        names,
        from: until - 90,
        until,
        issuer: authority,
      })
      files.set(`${base}${suffix}.crt`, cert)
      files.set(`${base}${suffix}.key`, key)
      files.set(`${base}${suffix}.pem`, cert + key)
    }
  }
  return files
}
