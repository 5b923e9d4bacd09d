/** Suggests lines for the site file where it lacks something that the checks need. */

import { addressesOf, familyOf, formatEndpoint } from '@lvs/host/addresses'
import { uniq } from 'es-toolkit/array'
import { parse, stringify } from 'yaml'
import type { Site } from '#site/site.ts'
import type { SiteService } from '#site/site-entries.ts'
import type { ConfiguredService } from './configured-services.ts'
import { listOwnVips, type NamedDirector } from './directors.ts'
import { findWhyUnasked, suggestRequest, whyUnasked } from './dns-udp-calls.ts'
import { guessAddresses } from './dual-stack.ts'
import { listInnerGateways, type RealServerHost } from './hosts.ts'
import type { Advice } from './plan.ts'
import { isSecretOption } from './secret-options.ts'
import { endpointOf } from './virtual-services.ts'

/**
 * Suggests what the site file must say so that the monitoring host can check each service.
 * `unchecked` holds the virtual servers whose address, port or test request is unknown.
 */
export function adviseServices(
  unchecked: readonly ConfiguredService[],
  services: readonly ConfiguredService[],
  directors: readonly NamedDirector[],
  site: Site,
): Advice[] {
  const idle = listIdleVips(services, directors, site)
  const used = new Set(services.map(service => endpointOf(service, site.services[service.key])?.vip))
  const inner = listInnerGateways(directors, services, site)
  const vips = uniq(directors.flatMap(listOwnVips)).filter(vip => !inner.has(vip) && !vip.startsWith('fe80:'))
  const free = vips.filter(vip => !used.has(vip))
  const marks = unchecked.filter(({ service }) => service.kind === 'fwmark')
  const advice = unchecked.map(virtual => {
    const [own, all] = [free, vips].map(list => list.filter(vip => familyOf(vip) === virtual.service.family))
    // The guess for each firewall mark is another unused VIP of its family, or else the first VIP of that family.
    const vip = own?.[marks.indexOf(virtual) % own.length] ?? all?.[0]
    return adviseUnchecked(virtual, site.services[virtual.key], vip)
  })
  // A VIP without a service gets no advice while a firewall mark is unchecked, because it may belong to that mark.
  return unchecked.some(({ service }) => service.kind === 'fwmark')
    ? advice
    : [...advice, ...idle.map(adviseVip)]
}

/**
 * Lists the VIPs without a service.
 * With NAT, the VIPs on an interface of their own are the gateways of the real servers, and need none.
 */
function listIdleVips(
  services: readonly ConfiguredService[],
  directors: readonly NamedDirector[],
  site: Site,
): string[] {
  const busy = new Set(
    services.map(({ key, service }) =>
      service.kind === 'address' ? service.address : site.services[key]?.address,
    ),
  )
  const vips = directors
    .flatMap(({ model }) => model.instances.flatMap(instance => instance.vips))
    .filter(({ address }) => !address.startsWith('fe80:'))
  const fronts = new Set(vips.flatMap(({ address, device }) => (busy.has(address) ? device : [])))
  const hasNat = services.some(({ block }) => block.realServers.some(({ method }) => method === 'NAT'))
  const idle = vips.filter(({ address, device }) => !busy.has(address) && (!hasNat || fronts.has(device)))
  return uniq(addressesOf(idle))
}

function adviseVip(vip: string): Advice {
  return {
    section: 'services',
    why: 'Nothing checks what is behind these VIPs. Keep the lines that fit, or change the ports',
    lines: [80, 443].map(port => `${yamlString(formatEndpoint(vip, port))}: {}`),
  }
}

/** Asks for what a test request lacks. `vip` is a guess for a firewall mark. */
function adviseUnchecked(
  virtual: ConfiguredService,
  given: SiteService | undefined,
  vip: string | undefined,
): Advice {
  const { key, service, block } = virtual
  const advise = (why: string, settings: SiteService): Advice => ({
    section: 'services',
    why: given === undefined ? why : `${why}. Replace their lines`,
    lines: [writeEntry(key, given, settings)],
  })
  if (block.protocol === 'SCTP' && service.kind === 'address')
    return advise(
      'Only the directors check these services, because they use SCTP. These lines hide this note',
      { check: 'none' },
    )
  const checkers = block.realServers.flatMap(server => server.checkers)
  // A firewall mark matches each protocol, whatever its block says.
  const isUdp: boolean =
    service.kind === 'fwmark'
      ? checkers.some(({ type }) => /^(?:DNS|UDP)_CHECK$/.test(type))
      : service.protocol === 'UDP'
  const ports = [...block.realServers, ...checkers].flatMap(server => server.port || [])
  const port: number = given?.port ?? ports[0] ?? (isUdp ? 53 : 80)
  if (service.kind === 'fwmark' && (given?.address === undefined || given.port === undefined)) {
    const address: string = given?.address ?? vip ?? (service.family === 4 ? '192.0.2.10' : '2001:db8::10')
    const check = isUdp && given?.check === undefined && ({ check: port === 53 ? 'dns' : 'udp' } as const)
    return advise(
      'Only the firewall knows the VIP and the port of these marks, so no request tests them. Correct these guesses',
      { address, port, ...check },
    )
  }
  if (endpointOf(virtual, given) === undefined && !isUdp)
    return advise('These virtual servers accept every port. Name one that answers', { port })
  return advise(
    `These UDP services are not checked: ${whyUnasked[findWhyUnasked(virtual)]}. Name a query or a datagram to send, or write check: none`,
    { ...parse(suggestRequest(key)), ...(service.kind === 'address' && service.port === 0 && { port }) },
  )
}

/** Writes the line of a service with further settings. It does not repeat a secret. */
function writeEntry(key: string, given: SiteService | undefined, added: SiteService): string {
  if (Object.entries(given?.options ?? {}).some(isSecretOption))
    return `# Add to ${yamlString(key)}: ${flow(added).slice(2, -2)}`
  const options = { ...given?.options, ...added.options }
  const name: string = key.startsWith('fwmark') ? key : yamlString(key)
  return `${name}: ${flow({ ...given, ...added, ...(added.options && { options }) })}`
}

/**
 * Suggests options for a service, all in one line.
 * `lacks.name` stands for its host name for TLS, and `lacks.page` for a page without the secret of its health check.
 * `lacks.isPlain` is true if the call requests no page.
 */
export function adviseOptions(
  key: string,
  given: SiteService | undefined,
  lacks: { readonly name: boolean; readonly page: boolean; readonly isPlain: boolean },
): Advice[] {
  if (!lacks.name && !lacks.page) return []
  const added = {
    ...(lacks.name && { [lacks.isPlain ? 'sni' : 'hostname']: 'www.example.com' }),
    ...(lacks.page && { url: '/' }),
  }
  const hasSecret: boolean = Object.entries(given?.options ?? {}).some(isSecretOption)
  const name = given === undefined || hasSecret ? 'Name' : 'Replace their lines to name'
  const reasons = [
    lacks.name &&
      `The certificates of these services are accepted for any name. ${name} the host that clients ask for, and for a private CA add ca-cert`,
    lacks.page &&
      `Only the directors request the health page of these services, because its URL or its virtualhost is not plain, and may contain a token. ${name} a page for the VIP`,
  ]
  const line: string = writeEntry(key, given, { options: added })
  return [{ section: 'services', why: reasons.filter(Boolean).join('. '), lines: [line] }]
}

/** Suggests joining an IPv4 and an IPv6 real server that may be the same host. */
export function adviseJoins(
  services: readonly ConfiguredService[],
  realServers: readonly RealServerHost[],
): Advice[] {
  const single = new Map(
    realServers.flatMap(({ name, addresses: [address = '', ...others] }) =>
      others.length === 0 && name.endsWith(`-rs-${address}`) ? [[address, name] as const] : [],
    ),
  )
  return guessAddresses(services).flatMap(([ipv4, ipv6]) => {
    const name = single.get(ipv4)
    if (name === undefined || !single.delete(ipv6)) return []
    single.delete(ipv4)
    return {
      section: 'real-servers',
      why: 'If these addresses belong to the same real servers, these lines make one host of each',
      lines: [`${name}: [${ipv4}, ${yamlString(ipv6)}]`],
    }
  })
}

function yamlString(text: string): string {
  return JSON.stringify(text)
}

/** Writes a value as YAML in one line: `{ check: tcp }`. */
export function flow(value: unknown): string {
  return stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()
}
