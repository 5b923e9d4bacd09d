/** Causes the single failures that `what-if` lists, and repairs them. */
import type { Cluster } from './cluster.ts'
import { type BootedShape, listServices, type Work } from './shape.ts'

export interface Event {
  readonly cause: Work
  readonly repair: Work
}

/** The stop prevents the automatic restart. */
const kill = (unit: string): string => `systemctl kill --signal=KILL ${unit} || true; systemctl stop ${unit}`

export function pullCable(host: string): Event {
  return { cause: cluster => cluster.setCable(host, 'down'), repair: cluster => cluster.setCable(host, 'up') }
}

export function killUnit(host: string, unit: string): Event {
  return { cause: { [host]: kill(unit) }, repair: cluster => cluster.startServices(host) }
}

/** The cable goes first, so no other host hears a goodbye. */
export function killHost(shape: BootedShape, host: string): Event {
  const script: string = ['systemctl stop keepalived', ...listServices(shape, host).map(kill)].join('\n')
  return {
    cause: [cluster => cluster.setCable(host, 'down'), { [host]: script }],
    repair: [cluster => cluster.setCable(host, 'up'), cluster => cluster.startServices(host)],
  }
}

/** Removes the traces of a scene from the directors, because the checks rightly report a recent failover. */
export async function forgetEvents(cluster: Cluster): Promise<void> {
  const forget = async (director: string): Promise<void> => {
    const proxies: string = listServices(cluster.shape, director)
      .filter(unit => unit === 'haproxy' || unit === 'nginx')
      .join(' ')
    await cluster.host(director).shell(`systemctl stop keepalived ${proxies}
      systemctl reset-failed
      journalctl -q --rotate
      find /var/log/journal /run/log/journal -name '*@*.journal' -delete || true
      find /var/log/nginx -type f -exec truncate -s 0 {} +`)
    await cluster.startServices(director)
  }
  await Promise.all(cluster.directors.map(forget))
  await cluster.startKeepalived()
  await cluster.untilReady()
}
