/** A shape with proxies or databases, on booted hosts. docs/dev/lab.md explains the files in its folder. */
import type { Work as AnyWork } from '../../runner/work.ts'
import type { Cluster } from './cluster.ts'

export type Work = AnyWork<Cluster>

export interface Member {
  /** In 192.0.2.0/24. The host `monitor` has 192.0.2.100. */
  readonly address: string
  /** The folders of the shape that it gets, after `all` and before the folder with its name. */
  readonly folders?: readonly string[]
  /** Commands of root, after the files have arrived and before the units start. */
  readonly prepare?: string
  /** They are enabled, and start in this order. A host with `keepalived` is a director, and starts that last. */
  readonly units: readonly string[]
}

export interface Client {
  /** One request: a script of bash on the monitoring host. Exit code 0 means that it was served. */
  readonly request: string
  /** Seconds between two requests. Default: 0.5. */
  readonly pause?: number
}

/** What a user does for a printed step in words. The command of the step runs afterwards. */
export interface ByHand {
  readonly step: RegExp
  /** @param host the host that is being stopped */
  work(host: string): Work
  /** The work itself interrupts clients, as a switchover does. These requests do not count as lost by the steps. */
  readonly interrupts?: true
}

export interface BootedShape {
  /** It has the files of the hosts. */
  readonly folder: string
  readonly title: string
  readonly hosts: Readonly<Record<string, Member>>
  /** Each host gets kube-apiserver, kubeadm, kubectl and the others in /usr/local/bin. */
  readonly hasKubernetes?: true
  /**
   * The names and addresses of each certificate. Each host gets NAME.crt, NAME.key and both in NAME.pem, in /srv/certificates.
   * NAME-renewed.* and NAME-expired.* are there too. All hosts trust the issuer, ca.crt.
   */
  readonly certificates?: Readonly<Record<string, readonly string[]>>
  /** Runs after `prepare` of all hosts, and before their units start. */
  readonly beforeUnits?: Work
  /** Runs once before keepalived starts: for example, it creates users and tables. */
  readonly beforeKeepalived?: Work
  /** Succeeds only if the cluster is complete, for example if all replicas follow. It is repeated until then. */
  readonly ready?: Work
  /** They run steadily in each scene. */
  readonly clients: Readonly<Record<string, Client>>
  /** The only edit after the setup. It counts only if the output of `setup` or its site file asks for it. */
  readonly credentials?: { readonly askedBy: RegExp; readonly work: Work }
  /** Passwords in its files. No output and no look may contain them. */
  readonly secrets?: readonly string[]
  readonly byHand?: readonly ByHand[]
}

export const monitor = 'monitor'

export function listDirectors({ hosts }: BootedShape): string[] {
  return Object.keys(hosts).filter(name => hosts[name]?.units.includes('keepalived'))
}

/** The units of a host without keepalived. */
export function listServices({ hosts }: BootedShape, host: string): string[] {
  return hosts[host]?.units.filter(unit => unit !== 'keepalived') ?? []
}
