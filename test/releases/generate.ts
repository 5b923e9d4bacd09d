import { directorsOptions } from '../../lib/objects/command/options.ts'
import { readDirectors, readSiteFile } from '../../lib/objects/command/read-cluster.ts'
import type { Format, GeneratedFile } from '../../lib/objects/files.ts'
import { makePlan } from '../../lib/objects/plan/make-plan.ts'
import { renderFiles } from '../../lib/objects/plan/render.ts'
import type { Earlier } from '../../lib/objects/publish/earlier.ts'
import { defaultsOf } from '../../lib/runtime/cli/parse.ts'
import { world } from '../../lib/runtime/world.ts'
import { within } from '../support/deadline.ts'
import { checks } from '../support/plan.ts'
import { siteOf } from './fixtures.ts'

/** The files that this version generates for a site file of the fixtures. */
export async function generate(
  format: Format,
  cluster: string,
  earlier: Partial<Earlier> = {},
): Promise<GeneratedFile[]> {
  const options = { ...defaultsOf(directorsOptions), site: siteOf(cluster) }
  const site = await readSiteFile(options, world)
  const sources = await within(30, deadline => readDirectors(site, options, world, deadline))
  const plan = makePlan(sources, site, { site: options.site }, earlier.hosts)
  return renderFiles(format, plan, site, checks, earlier.needsCommand)
}
