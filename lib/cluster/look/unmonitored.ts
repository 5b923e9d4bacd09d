import { parseEndpoint } from '../../core/endpoint.ts'
import { type Director, listVirtualServices } from '../site/directors.ts'
import { listBoundPorts } from '../site/local-calls.ts'
import type { Site } from '../site/site.ts'
import type { Lapse } from '../wire/lapse.ts'

/** A port that the directors serve on a VIP, although the site file lacks it. Somebody may have added it on only one of them. */
export function findUnmonitored(directors: readonly Director[], site: Site): Lapse | undefined {
  const current: Director[] = directors.filter(
    ({ isCurrent, description, age }) => isCurrent && description && age === undefined,
  )
  const balanced: ReadonlySet<string> = new Set(listVirtualServices(directors).map(({ key }) => key))
  const named: ReadonlySet<string> = new Set([...Object.keys(site.services), ...balanced])
  const ports = new Set([...named].map(key => parseEndpoint(key)?.port))
  const all = current.flatMap(({ description }) => description?.listening ?? [])
  // The packet filter may redirect a monitored port without a socket to any other one.
  const mayBeRedirected: boolean = Object.entries(site.services).some(([key, service]) => {
    const port = balanced.has(key) || service?.check === 'none' ? undefined : parseEndpoint(key)?.port
    return port !== undefined && all.every(each => each.port !== port)
  })
  if (mayBeRedirected) return undefined
  // A proxy on each address need not be meant for each VIP.
  const isBound = (key: string): boolean =>
    all.some(({ address, port }) => `${address}:${port}` === key.replace(/[[\]]/g, ''))
  const isNamed = (key: string): boolean =>
    named.has(key) || (!isBound(key) && ports.has(parseEndpoint(key)?.port))
  const [first, ...others] = new Set(
    listBoundPorts(current)
      .flat()
      .filter(key => !isNamed(key)),
  )
  if (first === undefined) return undefined
  const { host: vip, port } = parseEndpoint(first) ?? {}
  const listHosts = (test: (open: ReadonlySet<number | undefined>) => boolean): string[] =>
    current.flatMap(({ name, model, description }) => {
      const mayHold: boolean = model.instances.some(({ vips }) => vips.some(({ address }) => address === vip))
      return mayHold && test(new Set(description?.listening.map(each => each.port))) ? name : []
    })
  // A standby without any of the ports may start its proxy at the failover.
  const lacking: string[] = listHosts(open => !open.has(port) && !open.isDisjointFrom(ports))
  const serving: string[] = listHosts(open => open.has(port))
  if (serving.length === 0) return undefined
  return { kind: 'unmonitored ports', ports: [first, ...others], serving, lacking }
}
