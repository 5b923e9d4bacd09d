/**
 * Detects a proxy that runs twice.
 * The kernel spreads the clients of a port over all its sockets, so an old proxy that failed to exit still gets some.
 */

import { parseAddress } from '@lvs/host/addresses'
import { inspect } from '@lvs/host/findings'
import { isWildcard, type Listener, listListeners } from '@lvs/host/network'
import { failure, noteGap, type Probes } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { DuplicateProxy } from '#pools/program.ts'

/** The master process of a proxy, with its workers. */
export interface ProxyProcessGroup {
  readonly pid: number
  readonly members: readonly number[]
  /** In milliseconds since the epoch. */
  readonly started: number
}

interface Port {
  readonly key: string
  readonly vip: string
  readonly port: number
}

/** The minimum age of a duplicate. During a reload, both proxies listen for a moment. */
const handoverMs: number = 2_000

/** Returns the other proxies that have a socket of their own at the same address and port. */
export async function findDuplicateProxies(
  group: ProxyProcessGroup,
  others: readonly ProxyProcessGroup[],
  ports: readonly Port[],
  probes: Pick<Probes, 'command' | 'noteGap'>,
  deadline: Deadline,
): Promise<DuplicateProxy[]> {
  const isSettled = ({ started }: ProxyProcessGroup): boolean => deadline.today() - started > handoverMs
  if (!isSettled(group) || !others.some(isSettled)) return []
  const listeners: Listener[] = await listListeners(new Set(ports.map(({ port }) => port)), probes, deadline)
  const hidden: Listener[] = listeners.filter(({ processes }) => processes.length === 0)
  // Only a port with several sockets can have several owners.
  if (new Set(hidden.map(({ address, port }) => `${address} ${port}`)).size < hidden.length) {
    const text: string = 'a port has several sockets, but this user does not see their processes'
    noteGap(
      'whether a proxy runs twice',
      failure('denied', text, [inspect('Run as root', 'ss -lntp')]),
      probes,
    )
  }
  const has = ({ members }: ProxyProcessGroup, { processes }: Listener): boolean =>
    processes.some(({ pid }) => members.includes(pid))
  return others.filter(isSettled).flatMap(other => {
    const shared: Listener[] = listeners.filter(
      one =>
        has(other, one) &&
        !has(group, one) &&
        listeners.some(
          listener => has(group, listener) && listener.address === one.address && listener.port === one.port,
        ),
    )
    const services: string[] = ports.flatMap(port => (shared.some(one => isFor(one, port)) ? port.key : []))
    return services.length === 0
      ? []
      : { pids: [other, group].toSorted((a, b) => a.started - b.started).map(({ pid }) => pid), services }
  })
}

function isFor(listener: Listener, { vip, port }: Port): boolean {
  const address: string | undefined = parseAddress(listener.address.replace(/^\[|\]?(?:%.*)?$/g, ''))?.text
  return listener.port === port && (address === undefined || address === vip || isWildcard({ address }))
}
