/**
 * Parses /proc/PID/cgroup for who started a process:
 * `hand` for a user who is logged in, otherwise the systemd unit (`keepalived.service`). undefined without systemd.
 */
export function parseStarter(text: string): string | undefined {
  // With version 1 of cgroups, only one of the hierarchies belongs to systemd.
  const [, path = ''] = /^(?:0:|\d{1,5}:name=systemd):(\/.+)$/m.exec(text) ?? []
  if (path.startsWith('/user.slice/')) return 'hand'
  return path.split('/').findLast(name => /\.(?:service|scope)$/.test(name))
}

/** What the control groups of a process show about its container. Plain JSON. */
export interface ContainerName {
  /** The container engine. `cri`: the kubelet has started the container. */
  readonly engine: 'docker' | 'podman' | 'cri'
  readonly id: string
  /** The UID of its pod. */
  readonly pod?: string
}

/** Parses /proc/PID/cgroup, with the names of both cgroup drivers: `docker-ID.scope` and `docker/ID`. */
export function parseContainerName(text: string): ContainerName | undefined {
  for (const line of text.split('\n')) {
    const [, prefix = '', id] =
      /([a-z]{1,20})?[-/:]([0-9a-f]{64})(?![0-9a-f])/.exec(line.slice(0, 1_000)) ?? []
    if (id === undefined) continue
    const pod = /pod([0-9a-f][0-9a-f_-]{31,35})/.exec(line)?.[1]?.replaceAll('_', '-')
    if (line.includes('kubepods')) return { engine: 'cri', id, pod }
    if (line.includes('libpod')) return { engine: 'podman', id }
    if (prefix === 'docker') return { engine: 'docker', id }
  }
  return undefined
}
