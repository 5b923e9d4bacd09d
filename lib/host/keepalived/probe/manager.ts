/** Finds out what runs a keepalived: a container engine, or a systemd unit other than keepalived.service. */

import { resolve } from 'node:path'
import type { Probes } from '#probes/probes.ts'
import { type ContainerName, parseContainerName, parseStarter } from '#system/parse/cgroup.ts'
import { readControlGroups } from '#system/probe/processes.ts'
import type { BootStartBlocker } from '#system/probe/systemd.ts'
import { keepalivedUnit } from '#system/systems.ts'
import type { Keepalived } from './process.ts'

type NeededProbes = Pick<Probes, 'readFile' | 'describeFile'>

/** How to reach a keepalived that is not that of keepalived.service: hints and the search for its log need it. Plain JSON. */
export interface KeepalivedManager extends Partial<ContainerName> {
  readonly isContainer?: true
  /** Its own unit of systemd. */
  readonly unit?: string
  /** Set if the container has a copy of keepalived.conf, so that only a restart loads a change. */
  readonly isCopied?: true
  /** Its parent process, if it runs. */
  readonly pid?: number
  /** The command that starts it, if it has neither a container nor a unit. */
  readonly words?: readonly string[]
  /** Its keepalived.conf, if the checks need --config to find it. */
  readonly config?: string
  /** In a container: the directory on the host that contains its keepalived.conf. */
  readonly folder?: string
  /** LogNamespace= of its unit. */
  readonly logNamespace?: string
  /** What keepalived appends to its tags in the log. */
  readonly instance?: string
  /** Set if keepalived does not run, and its unit is not started at boot. */
  readonly unstarted?: BootStartBlocker
}

/** Matches the units of container engines. Their control groups contain containers, but these units do not start them. */
const engineUnit = /^(?:docker|containerd|crio|cri-o|kubelet|k3s|rke2|podman|user@)/

/** Returns the container or unit of a running keepalived. Undefined for a keepalived of the host without a unit of its own. */
export async function readManager(
  { parent: { pid }, contained }: Keepalived,
  probes: NeededProbes,
): Promise<KeepalivedManager | undefined> {
  const text = await readControlGroups(pid, probes)
  const starter = parseStarter(text) ?? ''
  const name = contained ? parseContainerName(text) : undefined
  // A process that somebody has started from another service, such as cron, stays in its group.
  const isOwn =
    /keepalived|^systemd-nspawn@/.test(starter) || (name !== undefined && !engineUnit.test(starter))
  const unit = isOwn && starter.endsWith('.service') ? starter : undefined
  if (contained) return { isContainer: true, ...name, unit, pid }
  return unit === undefined || unit === keepalivedUnit ? undefined : { unit, pid }
}

/** The manager of a keepalived that does not run, if a tool keeps its file in a known place. */
export async function guessManager(
  path: string,
  probes: NeededProbes,
): Promise<KeepalivedManager | undefined> {
  const file = resolve(path)
  const [, cluster, daemon] = /^\/var\/lib\/ceph\/([\w-]+)\/(keepalived\.[\w.-]+)\//.exec(file) ?? []
  if (daemon !== undefined) return { isContainer: true, unit: `ceph-${cluster}@${daemon}.service` }
  if (file.startsWith('/etc/kolla/')) return { isContainer: true, isCopied: true }
  const isPod = file.startsWith('/etc/keepalived/') && (await probes.readFile(podFile, 1_000_000)).ok
  return isPod ? { isContainer: true, engine: 'cri' } : undefined
}

const podFile = '/etc/kubernetes/manifests/keepalived.yaml'
