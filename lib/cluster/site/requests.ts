import { proxyOptions } from '../../checks/vip-service/options.ts'
import { formatService } from '../../core/service.ts'
import type {
  DescribedChecker,
  DescribedModel,
  DescribedVirtualServer,
} from '../../parsers/keepalived/configuration.ts'
import { servicesOf } from '../../parsers/keepalived/services.ts'
import { hideInChecker } from '../../parsers/keepalived/without-secrets.ts'
import type { HealthCheck, PageRequest, VirtualService } from '../wire/layout.ts'
import { keyForClients } from './address-index.ts'
import type { Call } from './call.ts'
import type { Plan } from './plan.ts'
import { isQuestion, keyOfCall } from './questions.ts'
import { toSiteKey } from './service-key.ts'
import { findHostName } from './virtual-services.ts'

/** The call that asks each service through its VIP, by the key that clients know. */
export function indexCalls({ hosts, services }: Plan): Map<string, Call> {
  const addresses = new Map(hosts.map(({ name, address }) => [name, address]))
  return new Map(
    services.flatMap(({ host, call }) =>
      call?.check === 'check_vip_service' ? [[keyOfCall(addresses.get(host) ?? '', call), call]] : [],
    ),
  )
}

/** Adds what the health checks ask the real servers, and what the monitoring host asks as a client. */
export function addRequests(
  services: readonly VirtualService[],
  models: readonly DescribedModel[],
  plan: Plan,
): VirtualService[] {
  const [blocks, calls] = [indexBlocks(models), indexCalls(plan)]
  const described = new Map<DescribedVirtualServer, ReadonlyMap<string, readonly HealthCheck[]>>()
  return services.map(service => {
    const call = calls.get(keyForClients(service))
    const unasked = plan.unasked[toSiteKey(service.key)]
    if (call === undefined) return unasked === undefined ? service : { ...service, unasked }
    const all = (blocks.get(service.key) ?? []).map(each => described.getOrInsertComputed(each, listChecks))
    const servers = service.servers.map(server => {
      const [checks, ...others] = all.map(each => each.get(server.address))
      const isCommon = others.every(each => JSON.stringify(each) === JSON.stringify(checks))
      return isCommon ? { ...server, checks } : server
    })
    if (isQuestion(call)) return { ...service, servers, question: describeQuestion(call) }
    const sendsProxyHeader = Object.keys(proxyOptions).some(name => name in call.options) || undefined
    const request = service.scheduler === undefined ? undefined : describeCall(call)
    const onlyConnects = (call.mode === 'tcp' && !(call.options.expect ?? call.options.protocol)) || undefined
    return { ...service, servers, request, sendsProxyHeader, ...(onlyConnects && { onlyConnects }) }
  })
}

/** The plan has refused a cluster with too many services. */
function indexBlocks(models: readonly DescribedModel[]): Map<string, DescribedVirtualServer[]> {
  const blocks = new Map<string, DescribedVirtualServer[]>()
  for (const block of models.flatMap(({ virtualServers }) => virtualServers))
    for (const service of servicesOf(block)) blocks.getOrInsert(formatService(service), []).push(block)
  return blocks
}

/** By address. A host that a virtual server uses on two ports has no entry. */
function listChecks({ realServers }: DescribedVirtualServer): Map<string, readonly HealthCheck[]> {
  const hosts = [...Map.groupBy(realServers, ({ address }) => address)]
  return new Map(
    hosts.flatMap(([address, [only, ...others]]) =>
      only === undefined || others.length > 0 ? [] : [[address, only.checkers.map(describeCheck)]],
    ),
  )
}

function describeCheck(checker: DescribedChecker): HealthCheck {
  const { type, address, port, timeout, subject, virtualHost, pageCount, comparesPage } =
    hideInChecker(checker)
  const check = { type, address, port, timeout }
  if (subject === undefined || pageCount !== 1) return check
  const page = {
    isTls: type === 'SSL_GET',
    path: subject.replace(/\?$/, ''),
    host: findHostName(virtualHost),
  }
  return { ...check, page, comparesPage }
}

function describeQuestion({ mode, options }: Call): VirtualService['question'] {
  if (mode === 'dns') return 'dns'
  return options['no-reply-needed'] === undefined ? 'datagram' : 'one-way'
}

/** The query may contain a token. */
function describeCall({ mode, options: { url = '/', hostname, ssl } }: Call): PageRequest | undefined {
  if (mode === 'tcp') return undefined
  const path = String(url).replace(/[?#;&\s\\].*/s, '')
  return {
    isTls: ssl !== undefined,
    path,
    host: findHostName(typeof hostname === 'string' ? hostname : undefined),
  }
}
