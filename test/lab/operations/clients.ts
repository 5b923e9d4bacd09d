import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { type Cluster, type Step, write } from '../topologies/lvs/cluster.ts'
import { markPort, vips } from '../topologies/lvs/network.ts'

/** `sh` sends this client to the real server that is replaced, but not the monitoring host itself. */
const other = '192.0.2.102'

const urls = [
  `http://${vips.web}/`,
  `http://[${vips.web6}]/`,
  ...[8080, 8000, 8081, 8082].map(port => `http://${vips.web}:${port}/`),
  ...[8081, 8082].map(port => `http://[${vips.web6}]:${port}/`),
  `http://${vips.mark}:${markPort}/`,
  `http://${vips.mark}:${markPort}/ ${other}`,
  `http://[${vips.mark6}]:${markPort}/`,
  `https://${vips.web}/`,
  `udp://${vips.web}:53`,
]

/** One request of a client. */
export interface Asked {
  readonly url: string
  /** Milliseconds until the answer; missing if the request failed. */
  readonly took?: number
  readonly failure?: string
}

const program = readFileSync(fileURLToPath(new URL('asking.ts', import.meta.url)), 'utf8')

/** Clients use one service after the other, ten times a second, until `endClients`. */
export async function startClients({ hosts: { m } }: Cluster): Promise<void> {
  await m.shell(`ip address add ${other}/24 dev eth0
mkdir -p /run/clients
touch /run/clients/sent /run/clients/served /run/clients/failed
${write('/run/clients/urls', `${urls.join('\n')}\n`)}${write('/run/clients/asking.mts', program)}
/lab/node /run/clients/asking.mts </dev/null >/run/clients/log 2>&1 &
echo $! >/run/clients/pid
until [ -s /run/clients/sent ]; do sleep 0.1; done
`)
}

/** The number of requests so far. */
export async function countRequests({ hosts: { m } }: Cluster): Promise<number> {
  return Number(await m.shell('wc -l </run/clients/sent'))
}

/** Stops the clients, removes their files, and returns all requests in their order. */
export async function endClients({ hosts: { m } }: Cluster): Promise<readonly Asked[]> {
  await m.shell('touch /run/clients/enough\nwhile [ -d /proc/$(cat /run/clients/pid) ]; do sleep 0.2; done')
  const [sent, served, failed] = await Promise.all(
    ['sent', 'served', 'failed'].map(async name => rows(await m.shell(`cat /run/clients/${name}`))),
  )
  await m.shell(`rm -r /run/clients\nip address del ${other}/24 dev eth0`)
  const [times, failures] = [new Map(served), new Map(failed)]
  return (sent ?? []).map(([number, url]) => ({
    url,
    ...(times.has(number) ? { took: Number(times.get(number)) } : {}),
    ...(failures.has(number) ? { failure: failures.get(number) ?? '' } : {}),
  }))
}

/** Adds a service to those that the clients use, or removes it. */
export function offer(url: string): Step {
  return { m: `echo '${url}' >>/run/clients/urls` }
}
export function withdraw(url: string): Step {
  const rest = `grep -vF '${url}' /run/clients/urls >/run/clients/urls.new`
  return { m: `${rest}\nmv /run/clients/urls.new /run/clients/urls` }
}

function rows(text: string): [number, string][] {
  return text
    .split('\n')
    .filter(line => line !== '')
    .map(line => {
      const end = line.indexOf(' ')
      return [Number(line.slice(0, end)), line.slice(end + 1)]
    })
}
