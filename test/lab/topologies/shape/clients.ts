/** Real clients: curl on the client of a shape. */
import type { GuestHost } from '../../../support/hosts/kernel.ts'
import { until } from '../../../support/until.ts'
import type { Clients } from '../../runner/recordings.ts'
import type { Cluster } from './cluster.ts'
import { findMonitor, listHosts } from './shape.ts'

const requestsPerUrl: number = 8

/** The server closes each connection, so each request gets a new one. */
const curl: string = 'curl --silent --insecure'

function findClient({ shape, host }: Cluster): GuestHost {
  return host(listHosts(shape, 'client')[0] ?? findMonitor(shape))
}

export async function askClients(cluster: Cluster): Promise<Clients> {
  const urls: string[] = cluster.shape.urls.flatMap(url => Array(requestsPerUrl).fill(`'${url}'`))
  const pages: string = await findClient(cluster).shell(
    `${curl} --globoff --max-time 3 --parallel --parallel-immediate ${urls.join(' ')} || :`,
  )
  const servers: string[] = pages.match(/(?<=Welcome to the shop, from )\S+/g) ?? []
  return {
    result: servers.length === urls.length ? 'are served' : 'fail',
    requests: urls.length,
    failed: urls.length - servers.length,
    servers: [...new Set(servers)].sort(),
  }
}

/** Returns the first answers that fit, or else the last ones. */
export async function waitForClients(
  cluster: Cluster,
  fits: (answers: Clients) => boolean,
): Promise<Clients> {
  let last: Clients = await askClients(cluster)
  const ask = async (): Promise<true | undefined> => {
    if (fits(last)) return true
    last = await askClients(cluster)
    return undefined
  }
  await until('the expected answers', ask, 60).catch(() => undefined)
  return last
}

/** Two requests a second for each URL, until the guest ends. */
export async function startTraffic(cluster: Cluster): Promise<void> {
  const loops: string[] = cluster.shape.urls.map(url => {
    const escaped: string = url.replace(/[[\]]/g, '\\$&')
    return `${curl} --max-time 1 --rate 2/s '${escaped}?[1-100000]' >/dev/null 2>&1 &\n`
  })
  await findClient(cluster).shell(loops.join(''))
}
