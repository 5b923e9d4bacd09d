import { fix } from '../../../core/action.ts'
import { type Endpoint, formatEndpoint } from '../../../core/endpoint.ts'
import { quote } from '../../../core/text.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { readModel } from '../../../probe/host/config-model.ts'
import type { Target } from '../../../probe/net/connection.ts'
import { failure, type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import type { ServiceOptions } from '../options.ts'

/**
 * The real servers to ask directly: those of --realserver, then those of the VIP in keepalived.conf, without repetition.
 * If the file has no virtual server with this VIP, the file or the VIP is wrong: that is a failure.
 */
export async function listRealServers(
  options: Pick<ServiceOptions, 'realserver' | 'config' | 'config-id'>,
  vip: Target,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly Endpoint[]>> {
  const { realserver, config } = options
  if (config === undefined) return success(realserver)
  const model = await readModel(config, options['config-id'], probes, deadline)
  if (!model.ok) return model
  const { servesTcp } = await import('../../../parsers/keepalived/services.ts')
  const behind = model.value.virtualServers.filter(each => servesTcp(each, vip.host, vip.port))
  if (behind.length === 0) {
    const text = `${quote(config)} contains no virtual server ${formatEndpoint(vip.host, vip.port)} over TCP`
    return failure('missing', text, [
      fix('Use the address and the port of the virtual server, or remove --config'),
    ])
  }
  const found = behind.flatMap(each =>
    each.realServers.map(({ address, port }) => ({ host: address, port: port || undefined })),
  )
  const known = new Map(
    [...realserver, ...found].map(each => [formatEndpoint(each.host, each.port ?? vip.port), each] as const),
  )
  return success([...known.values()])
}
