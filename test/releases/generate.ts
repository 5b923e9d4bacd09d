import type { Format, GeneratedFile } from '../../lib/cluster/commands/objects/files.ts'
import { watchConfiguration } from '../../lib/cluster/commands/objects/plan-objects.ts'
import type { EarlierOutput } from '../../lib/cluster/commands/objects/publish/earlier-output.ts'
import { renderGrafanaFiles } from '../../lib/cluster/commands/objects/write/grafana.ts'
import { renderPrometheusFiles } from '../../lib/cluster/commands/objects/write/prometheus.ts'
import { renderFiles } from '../../lib/cluster/commands/objects/write/render.ts'
import { readCluster } from '../../lib/cluster/load/file/read-cluster.ts'
import { directorsOptions } from '../../lib/cluster/load/options/directors-options.ts'
import { monitoringSystems, writeGenerated } from '../../lib/cluster/load/options/generated-option.ts'
import { makeClusterPlan } from '../../lib/cluster/load/plan/make-cluster-plan.ts'
import { describeCluster } from '../../lib/cluster/load/plan/plan-layout.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import type { Site } from '../../lib/objects/site/site.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { within } from '../support/deadline.ts'
import { checks } from '../support/plan.ts'
import { siteOf } from './fixtures.ts'

/** The files that this version generates for a site file of the fixtures. */
export async function generate(
  format: Format,
  cluster: string,
  earlier: Partial<EarlierOutput> = {},
  more: Partial<Site> = {},
): Promise<GeneratedFile[]> {
  const options = { ...defaultsOf(directorsOptions), site: siteOf(cluster) }
  const read = await within(30, deadline => readCluster(options, realProbes, deadline))
  const site = { ...read.site, ...more }
  if (format === 'prometheus') return renderPrometheusFiles(site, { site: options.site })
  if (format === 'grafana') return renderGrafanaFiles(site)
  const bare = makeClusterPlan(read.named, site, { site: options.site }, earlier.hosts)
  const system = monitoringSystems.find(each => each === format)
  const plan =
    system === undefined
      ? bare
      : watchConfiguration(bare, writeGenerated(system, describeCluster(bare, read.named, site)))
  return renderFiles(format, plan, site, checks)
}
