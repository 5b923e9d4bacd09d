import { formatCount } from '@lvs/plugin/text'
import * as z from 'zod'

/**
 * Describes a validation error about a length: `reports is above the limit of 2,000 items`.
 * Returns undefined for any other error.
 */
export function describeExcess(error: unknown): string | undefined {
  const issue = error instanceof z.ZodError ? error.issues[0] : undefined
  if (issue?.code !== 'too_big' || !['array', 'string'].includes(issue.origin)) return undefined
  const name: string = issue.path.findLast(key => typeof key === 'string') ?? 'a value'
  return `${name} is above the limit of ${formatCount(Number(issue.maximum))} ${issue.origin === 'array' ? 'items' : 'characters'}`
}
