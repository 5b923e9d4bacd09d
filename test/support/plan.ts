import type { DirectorSource } from '../../lib/cluster/load/file/directors.ts'
import { readSite } from '../../lib/cluster/load/file/read-site.ts'
import type { ClusterPlan } from '../../lib/cluster/load/plan/cluster-plan.ts'
import { makeClusterPlan } from '../../lib/cluster/load/plan/make-cluster-plan.ts'
import { registry } from '../../lib/cluster/registry.ts'
import { readConfig } from '../../lib/host/keepalived-conf/read.ts'
import type { Site } from '../../lib/objects/site/site.ts'
import { directorConfig } from '../lab/topologies/lvs/config.ts'
import { sourcesOf } from './config-sources.ts'

/** All checks by name. */
export const checks = new Map(
  await Promise.all(Object.entries(registry).map(async ([name, load]) => [name, await load()] as const)),
)

/** A site file without mistakes. */
export function siteOf(yaml = ''): Site {
  return readSite(yaml, 'site.yaml')
}

/** A director with this keepalived.conf. */
export function sourceOf(text: string, given: Partial<DirectorSource['given']> = {}): DirectorSource {
  const config = given.config ?? 'keepalived.conf'
  const { model } = readConfig(sourcesOf(text), { configId: 'd1' })
  return { given: { config, ...given }, copy: { path: config, model }, model }
}

/** The directors of the lab, with every kind of virtual server. */
export const pair = (['d1', 'd2'] as const).map(name =>
  sourceOf(directorConfig(name), {
    config: `${name}.conf`,
    address: name === 'd1' ? '192.0.2.1' : '192.0.2.2',
  }),
)

/** The plan of a cluster with a site file. */
export function planOf(sources: readonly DirectorSource[], yaml = ''): ClusterPlan {
  return makeClusterPlan(sources, siteOf(yaml))
}
