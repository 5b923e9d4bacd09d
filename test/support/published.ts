import type { Finding } from '../../lib/checks/findings.ts'
import type { PublishedFinding as Published } from '../../lib/plugin/output/render.ts'

/** A finding of one of our checks, as `--output json` shows it. */
export type PublishedFinding = Published<Finding>
