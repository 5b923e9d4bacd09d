import { fix, orElse } from '../../core/action.ts'
import { parseEndpoint } from '../../core/endpoint.ts'
import type { Finding } from '../../core/finding.ts'
import { joinWords, withVerb } from '../../core/text.ts'
import { report } from '../rules/cluster.ts'
import { type Director, listVirtualServices } from '../site/directors.ts'
import { listBoundPorts } from '../site/local-calls.ts'
import type { Site } from '../site/site.ts'

/** A port that the directors serve on a VIP, although the site file lacks it. Somebody may have added it on only one of them. */
export function reportUnmonitored(directors: readonly Director[], site: Site): Finding | undefined {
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
  const [hosts, rest] = [
    listHosts(open => open.has(port)),
    listHosts(open => !open.has(port) && !open.isDisjointFrom(ports)),
  ]
  if (hosts.length === 0) return undefined
  const more: string = others.length === 0 ? '' : `. The site file also lacks ${joinWords(others, 3)}`
  const text: string =
    rest.length === 0
      ? `${withVerb(hosts, 'serves', 'serve', 3)} ${first}, but this port is not monitored`
      : `only ${withVerb(hosts, 'serves', 'serve', 3)} ${first}, and this port is not monitored. After a failover to ${joinWords(rest, 3)}, its clients would be refused`
  const line = (check: string): string => `"${first}": { check: ${check} }`
  return report('port-not-monitored', text + more, {
    about: { vips: vip === undefined ? [] : [vip] },
    values: { port, directors: hosts.join(' ') },
    actions: [
      fix(
        `${rest.length === 0 ? 'Add it' : `Serve it on ${joinWords(rest, 3)} too, and add it`} to services in the site file: ${line('tcp')}`,
      ),
      orElse(fix(`If clients do not use it, write ${line('none')}`)),
    ],
  })
}
