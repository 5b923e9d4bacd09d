import * as z from 'zod'
import { siteSchema } from '../../lib/cluster/plan/site.ts'

/** docs/site.schema.json, with which an editor completes and checks a site file. */
export function renderSiteSchema(): string {
  const schema = z.toJSONSchema(siteSchema, { io: 'input' })
  return `${JSON.stringify({ title: 'Site file of lvs-checks objects', ...schema }, undefined, 2)}\n`
}
