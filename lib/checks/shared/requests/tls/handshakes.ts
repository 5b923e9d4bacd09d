/** Makes the TLS handshakes of --certificate-server and --certificate-name. */

import { type Endpoint, formatEndpoint } from '@lvs/host/addresses'
import { noteGap, type Probes, Semaphore } from '@lvs/host/probes'
import type { Target, TcpRequest, TlsRequest } from '@lvs/host/requests'
import { type Deadline, remaining, withinSeconds } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Handshake } from '../facts.ts'
import { hasTlsOnlyForHandshakes } from '../http/request.ts'
import { normalizeName, type ServiceOptions } from '../options.ts'

/** The settings of a connection that only reads the certificate. `exchange` starts TLS within a protocol. */
export type HandshakeSettings = Pick<Target, 'proxyProtocol' | 'isHttp'> &
  Pick<TcpRequest, 'exchange'> & { readonly tls: TlsRequest }

const maxAtOnce = 250
/** The time for one handshake. It allows the kernel to repeat a lost packet. */
const maxSeconds = 2.5

/**
 * Reads the certificate for each name on the VIP and on each server, and records a gap for each that shows none.
 * The VIP and `realServers` get the main name with their requests, if those use TLS.
 */
export async function makeHandshakes(
  options: ServiceOptions,
  vip: Target,
  realServers: readonly Endpoint[],
  { tls, exchange, ...settings }: HandshakeSettings,
  probes: Probes,
  deadline: Deadline,
): Promise<Handshake[]> {
  const format = ({ host, port = vip.port }: Endpoint): string => formatEndpoint(host, port)
  const asked = new Set(hasTlsOnlyForHandshakes(options) ? [] : [vip, ...realServers].map(format))
  const unasked = new Set(options['certificate-server'].map(format)).difference(asked)
  const all = new Map(
    [vip, ...realServers, ...options['certificate-server']].map(each => [format(each), each]),
  )
  const names = uniq(options['certificate-name'].map(normalizeName)).filter(
    name => tls.acceptsAnyName || name !== tls.serverName,
  )
  // Use the system's root certificates from the start. Otherwise each server with a private issuer needs a second connection.
  const usesAllRoots = (tls.verify && tls.ca === undefined) || undefined
  // A tenth of the time stays for the rest of the check.
  const until = withinSeconds((0.9 * remaining(deadline)) / 1000, deadline)
  const slots = new Semaphore(maxAtOnce)
  const read = async (name: string | undefined, server: Endpoint): Promise<Handshake> => {
    const named = name === undefined ? {} : { serverName: name, acceptsAnyName: undefined }
    const { host, port = vip.port } = server
    const target = { ...vip, ...settings, host, port, tls: { ...tls, usesAllRoots, ...named } }
    const outcome = await slots.run(() => probes.tcp({ target, exchange }, withinSeconds(maxSeconds, until)))
    const about = { endpoint: format(server), name, isVip: format(server) === format(vip) }
    if (outcome.ok) return { ...about, connection: outcome.value.connection }
    return { ...about, trouble: outcome, connection: outcome.connection }
  }
  const readAll = async ([endpoint, server]: [string, Endpoint]): Promise<Handshake[]> => {
    // undefined stands for the main name, which a server without a request has not been asked for yet.
    const wanted = unasked.has(endpoint) ? [undefined, ...names] : names
    if (wanted.length === 0) return []
    const first = await read(wanted[0], server)
    if (first.trouble?.kind === 'timeout') return [first]
    return [first, ...(await Promise.all(wanted.slice(1).map(name => read(name, server))))]
  }
  const handshakes = (await Promise.all([...all].map(readAll))).flat()
  const failed = handshakes.filter(({ connection }) => connection?.tls === undefined)
  for (const alike of Map.groupBy(failed, ({ trouble }) => trouble?.text).values()) {
    const subject = `the certificate of ${joinWords(uniq(alike.map(({ endpoint }) => endpoint)), 3)}`
    // The hint of a failure is about the service, and another check reports that.
    if (alike[0]?.trouble) noteGap(subject, { ...alike[0].trouble, hint: undefined }, probes)
  }
  return handshakes
}
