import { renderText } from '../../../lib/cluster/commands/what-if/output/text.ts'
import type { DirectorSource } from '../../../lib/cluster/load/file/directors.ts'
import { describeCluster } from '../../../lib/cluster/load/plan/plan-layout.ts'
import type { Cluster as Observed } from '../../../lib/cluster/model/cluster.ts'
import type { ClusterRealServer } from '../../../lib/cluster/model/parts.ts'
import type { Prediction } from '../../../lib/cluster/predict/prediction.ts'
import type { HostView } from '../../../lib/cluster/wire/answer.ts'
import { readDescription } from '../../../lib/cluster/wire/description/read.ts'
import { readAnswer } from '../../../lib/cluster/wire/read-answer.ts'
import type { Report } from '../../../lib/cluster/wire/report.ts'
import { clusterOf } from '../../cluster/model.ts'
import { planOf, siteOf } from '../../support/plan.ts'
import type { Cluster } from '../topologies/lvs/cluster.ts'
import { addressOf, type DirectorName, directors, type HostName, vips } from '../topologies/lvs/network.ts'
import { siteYaml } from '../topologies/lvs/site.ts'

const onDirector = ['check_lvs_director --no-ping -t 30', 'check_ipvs_drift -t 30']
const onRealServer = [
  `check_lvs_realserver --config /run/lvs/d1.conf --vip ${vips.mark} --vip ${vips.mark6} -t 30`,
]

/**
 * Asks the agents as `lvs-checks what-if` does, but without NRPE, and only for the checks that a prediction needs: a guest is slow.
 * @param servers the real servers whose agents are asked too
 */
export async function observe(cluster: Cluster, servers: readonly HostName[] = []): Promise<Observed> {
  const sources = await Promise.all(directors.map(name => describe(cluster, name)))
  const answers = await Promise.all([
    ...directors.map(name => ask(cluster, name, onDirector)),
    ...servers.map(name => ask(cluster, name, onRealServer)),
  ])
  const layout = describeCluster(planOf(sources, siteYaml), sources, siteOf(siteYaml))
  const facts = {
    layout,
    reports: answers.flatMap(each => each.reports),
    views: answers.map(each => each.view),
  }
  return clusterOf(sources, facts)
}

async function describe({ hosts }: Cluster, name: DirectorName): Promise<DirectorSource> {
  const { stdout } = await hosts[name].agent.check('check_lvs_cluster', ['--agent', '--describe'])
  const description = readDescription(stdout, new Map())
  if (!description?.ok) throw new Error(`${name} has not described itself: ${stdout}`)
  const { value } = description
  return {
    given: { name, address: addressOf(name) },
    model: value.model,
    description: value,
    isCurrent: true,
  }
}

async function ask(
  { hosts }: Cluster,
  host: HostName,
  calls: readonly string[],
): Promise<{ reports: Report[]; view: HostView }> {
  const words = ['--agent', '-t', '60', ...calls.flatMap(call => ['--call', call])]
  const { stdout } = await hosts[host].agent.check('check_lvs_cluster', words)
  const answer = readAnswer(stdout)
  if (answer === undefined) throw new Error(`the agent of ${host} has not answered: ${stdout}`)
  return { reports: answer.reports.map(each => ({ ...each, host })), view: { ...answer.view, host } }
}

export function findServer({ realServers }: Observed, name: HostName): ClusterRealServer {
  const host = realServers.find(each => each.name === name)
  if (host === undefined) throw new Error(`the cluster has no real server ${name}`)
  return host
}

/** What the command would print. */
export function renderForecast(cluster: Observed, predictions: readonly Prediction[]): string {
  return renderText({ cluster, predictions }, { colour: false, isVerbose: false, isTable: false })
}
