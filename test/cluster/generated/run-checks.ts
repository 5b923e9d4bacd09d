import { readExpected } from '../../../lib/checks/lvs-director/daemon/gather/expected.ts'
import { listOrigins, toSource } from '../../../lib/cluster/collect/origins.ts'
import type { ClusterHost } from '../../../lib/cluster/load/plan/cluster-plan.ts'
import { makeClusterPlan } from '../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import { report } from '../../../lib/cluster/rules/cluster.ts'
import type { Description } from '../../../lib/cluster/wire/description/description.ts'
import { makeOutline } from '../../../lib/cluster/wire/description/make-outline.ts'
import { packOutline } from '../../../lib/cluster/wire/description/outline.ts'
import { withoutSecrets } from '../../../lib/cluster/wire/description/without-secrets.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import type { DirectAnswer, Snapshot } from '../../../lib/cluster/wire/snapshot.ts'
import { summarize } from '../../../lib/cluster/wire/summarize.ts'
import { formatEndpoint } from '../../../lib/host/addresses/endpoint.ts'
import { readConfig } from '../../../lib/host/keepalived-conf/read.ts'
import type { ConfigFiles } from '../../../lib/host/keepalived-conf/sources.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { type CheckCall, checkOf, wordsOf } from '../../../lib/objects/plan/call.ts'
import { nameDirectors } from '../../../lib/objects/plan/directors.ts'
import type { PlanService } from '../../../lib/objects/plan/plan.ts'
import { emptySite } from '../../../lib/objects/site/site.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { checks } from '../../support/plan.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { type Cluster, listEndpoints, type Machine, writeConfig } from './cluster.ts'
import { gatherConflict, gatherDirector, gatherDrift, gatherProxy, makeView } from './director.ts'
import {
  askProxy,
  connectDirectly,
  connectThroughVip,
  findApplication,
  isStopped,
  listHolders,
} from './effects.ts'
import { judgeAll, type MadeUpCheck } from './judge.ts'
import { connect, ping, requestPage } from './network.ts'
import { gatherRealServer } from './real-server.ts'

/** What `lvs-checks status` would gather. The plan and the judges are the real ones; only the facts are made up. */
export async function runChecks(cluster: Cluster): Promise<Snapshot> {
  const { directors, applications } = cluster
  const configured = await Promise.all(directors.map(each => configure(cluster, each)))
  const sources = configured.map(({ description }, at) => ({
    given: { name: `d${at}`, address: description.addresses[0] },
    model: description.model,
    description,
    isCurrent: true as const,
  }))
  const local = applications.filter(({ delivery }) => delivery === 'local').flatMap(listEndpoints)
  const site = {
    ...emptySite,
    services: Object.fromEntries(local.map(({ endpoint }) => [endpoint, { check: 'http' } as const])),
  }
  const plan = makeClusterPlan(sources, site)
  const findServer = (address: string) =>
    applications.flatMap(({ servers }) => servers).find(each => each.address === address)
  const findDirector = (address: string) => directors.find(each => each.address === address)
  const behindNat = applications.flatMap(({ delivery, servers }) => (delivery === 'NAT' ? servers : []))
  const cutOff = listHolders(cluster, cluster.gateway).length === 0 ? behindNat : []
  const isUp = (address: string) =>
    findServer(address)?.fault !== 'real servers are down' && !cutOff.some(each => each.address === address)
  // A site file would refuse most of these names.
  const nameOf = (address: string) => (findDirector(address) ?? findServer(address))?.name ?? address

  const gatherOutside = ({ check, options }: CheckCall, address: string): unknown => {
    const answer = ping(
      address,
      check === 'check_vip_ping' ? listHolders(cluster, address).length > 0 : isUp(address),
    )
    if (check === 'check_vip_ping') return { targets: [{ target: address, answer }] }
    if (check === 'check_lvs_realserver') return { remote: { ping: { target: address, answer }, ports: [] } }
    if (check === 'check_lvs_director')
      return { remote: { ping: answer, port: 5666, connection: success({ address, connectMs: 1 }) } }
    const port = Number(options.port)
    const application = findApplication(cluster, address)
    const ask = application?.delivery === 'local' ? requestPage : connect
    const asked = options.realserver === undefined ? [] : (application?.servers ?? [])
    return {
      vip: Array.from({ length: Number(options.connections) }, (_, turn) =>
        ask(formatEndpoint(address, port), connectThroughVip(cluster, address, turn)),
      ),
      realServers: asked.map(each => connect(formatEndpoint(each.address, port), connectDirectly(each))),
    }
  }
  const gatherInside = ({ check, options }: CheckCall, address: string): unknown => {
    const own = configured.find(({ director }) => director.address === address)
    if (own === undefined) return gatherRealServer(cluster, address, options)
    const { director, expected, model } = own
    if (check === 'check_lvs_realserver') return { local: gatherProxy(cluster, director) }
    if (check === 'check_lvs_director') return gatherDirector(cluster, director, expected)
    return check === 'check_ipvs_drift'
      ? gatherDrift(cluster, director, model)
      : gatherConflict(cluster, director)
  }
  const checkHost = ({ name, address, call: own, local: proxy }: ClusterHost): (MadeUpCheck | Report)[] => {
    const host = nameOf(address)
    const planned = plan.services.filter(each => each.host === name && each.name !== 'Ping')
    const services = cluster.isOneCall ? quoteWordss(planned, cluster) : planned
    const calls = [
      { call: own, command: undefined },
      ...services,
      { call: proxy?.call, command: '' },
    ].flatMap(({ call, command }): MadeUpCheck[] => {
      if (call === undefined || call.check === 'check_keepalived_config') return []
      const about = { host, words: [call.check, ...wordsOf(call, checkOf(call, checks))] }
      if (command !== undefined)
        return isUp(address) ? [{ ...about, facts: gatherInside(call, address), byAgent: true }] : []
      const port = call.check === 'check_vip_service' ? Number(call.options.port) : undefined
      return [{ ...about, port, facts: gatherOutside(call, address) }]
    })
    if (isUp(address)) return calls
    const silence = report('agent-silent', 'NRPE gets no results', {
      values: { reason: 'no answer in time' },
    })
    return [...calls, { host, check: 'check_lvs_cluster', target: '', ...summarize(silence) }]
  }

  const layout = describeCluster(plan, sources, site)
  const rename = (hosts: typeof layout.directors) =>
    hosts.map(each => ({ ...each, name: nameOf(each.addresses[0] ?? '') }))
  const named = nameDirectors(sources, new Set()).map(each => ({ ...each, name: nameOf(each.address) }))
  return judgeAll({
    layout: { ...layout, directors: rename(layout.directors), realServers: rename(layout.realServers) },
    began: 0,
    ended: 0,
    reports: plan.hosts.flatMap(checkHost),
    views: configured.map(({ director, model }) => makeView(cluster, director, model)),
    ...(local.length > 0 && { direct: directors.flatMap(each => askDirectly(cluster, each)) }),
    origins: listOrigins(named),
    sources: named.map(each => toSource(each, 0)),
  })
}

async function configure(cluster: Cluster, director: Machine) {
  const files = {
    sources: sourcesOf(writeConfig(cluster, director)),
    configId: 'lvs',
    version: '2.2.7',
  } as ConfigFiles
  const config = readConfig(files.sources, files)
  const { model } = config
  const expected = await readExpected(files, config, true, probesThatAnswer(failure('missing', 'no files')))
  const description: Description = {
    file: '/etc/keepalived/keepalived.conf',
    loaded: isStopped(cluster) ? 'stopped' : 'yes',
    hostName: `lvs${cluster.directors.indexOf(director)}`,
    addresses: [director.address],
    listening: [],
    model: withoutSecrets(model),
    mistakes: [],
    outline: packOutline(makeOutline(config.parsed.trees)).at(-1),
  }
  return { director, model, expected, description }
}

/** A request without a connection has no answer. */
function askDirectly(cluster: Cluster, director: Machine): DirectAnswer[] {
  const error = { rule: 'status', symptom: '503 Service Unavailable', doesHurt: true } as const
  return cluster.applications.flatMap(application => {
    const answer = askProxy(cluster, application, director)
    if (application.delivery !== 'local' || answer === 'refused') return []
    return listEndpoints(application).map(
      ({ endpoint }): DirectAnswer => ({
        host: director.name,
        key: `TCP ${endpoint}`,
        from: 'monitoring host',
        ...(answer && { problem: error }),
      }),
    )
  })
}

/** Only the first VIP of an application keeps its call of check_lvs_realserver, which then has all VIPs. */
function quoteWordss(services: readonly PlanService[], cluster: Cluster): PlanService[] {
  return services.flatMap(({ call, ...service }) => {
    if (call?.check !== 'check_lvs_realserver' || call.options.method === 'NAT') return { ...service, call }
    const vip = findApplication(cluster, String(call.options.vip))?.vips ?? []
    return vip[0] === String(call.options.vip)
      ? { ...service, call: { ...call, options: { ...call.options, vip } } }
      : []
  })
}
