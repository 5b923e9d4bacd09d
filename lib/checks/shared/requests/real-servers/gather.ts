import { type Endpoint, formatEndpoint } from '@lvs/host/addresses'
import { fix } from '@lvs/host/findings'
import type { HealthCheckRequest, Model, VirtualServer } from '@lvs/host/keepalived-conf'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { quote } from '@lvs/plugin/text'
import { readLoadedModel } from '../../loaded-config/loaded-model.ts'
import type { ServiceTarget } from '../facts.ts'
import type { ServiceOptions } from '../options.ts'

type ConfigChoice = Pick<ServiceOptions, 'config' | 'config-id'>

/** The content of --config; undefined without this option. */
export async function readOptionalModel(
  { config, 'config-id': id }: ConfigChoice,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Model | undefined>> {
  return config === undefined ? success(undefined) : readLoadedModel(config, id, probes, deadline)
}

/**
 * Lists the real servers to probe directly: those of --realserver, then those of the VIP in keepalived.conf, without
 * repetition.
 */
export async function listRealServers(
  options: ConfigChoice & Pick<ServiceOptions, 'realserver'>,
  vip: ServiceTarget,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly Endpoint[]>> {
  const { realserver, config } = options
  if (config === undefined) return success(realserver)
  const model = vip.model ? success(vip.model) : await readOptionalModel(options, probes, deadline)
  if (!model.ok) return model
  const behind = await findVirtualServers(options, { ...vip, model: model.value })
  if (!behind.ok) return behind
  const found = behind.value.flatMap(server =>
    server.realServers.map(({ address, port }) => ({ host: address, port: port || undefined })),
  )
  const known = new Map(
    [...realserver, ...found].map(
      endpoint => [formatEndpoint(endpoint.host, endpoint.port ?? vip.port), endpoint] as const,
    ),
  )
  return success([...known.values()])
}

/**
 * Finds the virtual servers of a service in keepalived.conf.
 * It fails if there is none, because then the file or the VIP is wrong.
 */
async function findVirtualServers(
  { config = '' }: ConfigChoice,
  { host, port, protocol = 'TCP', model }: ServiceTarget,
): Promise<Outcome<readonly VirtualServer[]>> {
  const { serves } = await import('@lvs/host/keepalived-conf')
  const found = (model?.virtualServers ?? []).filter(server => serves(server, { host, port, protocol }))
  if (found.length > 0) return success(found)
  const text = `${quote(config)} contains no virtual server ${formatEndpoint(host, port)} over ${protocol}`
  return failure('missing', text, [
    fix('Use the address and the port of the virtual server, or remove --config'),
  ])
}

/**
 * Returns the request of the first DNS_CHECK or UDP_CHECK of a service.
 * A DNS_CHECK of the other protocol counts too, because a name server has the same zones over both.
 */
export async function findQuestion<Kind extends 'dns' | 'udp'>(
  kind: Kind,
  options: ConfigChoice,
  vip: ServiceTarget,
): Promise<Outcome<Extract<HealthCheckRequest, { kind: Kind }>>> {
  const outcome = await findVirtualServers(options, vip)
  if (!outcome.ok) return outcome
  const other = await findVirtualServers(options, {
    ...vip,
    protocol: vip.protocol === 'UDP' ? 'TCP' : 'UDP',
  })
  const question = [...outcome.value, ...(kind === 'dns' && other.ok ? other.value : [])]
    .flatMap(({ realServers }) => realServers)
    // A health check on another port may speak another protocol.
    .flatMap(({ checkers, port }) =>
      checkers.filter(checker => !checker.port || checker.port === (port || vip.port)),
    )
    .map(checker => checker.question)
    .find((request): request is Extract<HealthCheckRequest, { kind: Kind }> => request?.kind === kind)
  if (question !== undefined) return success(question)
  const text = `${quote(options.config ?? '')} contains no ${kind.toUpperCase()}_CHECK for this port`
  return failure('missing', text, [
    fix(kind === 'dns' ? 'Name the query with -l NAME' : 'Name the datagram with -s TEXT or --send-hex HEX'),
  ])
}
