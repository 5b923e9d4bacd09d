import * as z from 'zod'
import type { Manager } from '../../probe/host/keepalived-manager.ts'

const word = z.string().regex(/^[^\x00-\x1f\x7f]{1,1000}$/)

/** How an agent reaches its keepalived. Without it, or with values of a later agent, hints are for keepalived.service. */
export const managerSchema: z.ZodType<Manager | undefined> = z
  .object({
    isContainer: z.literal(true),
    isCopied: z.literal(true),
    engine: z.enum(['docker', 'podman', 'cri']),
    id: word,
    unit: word,
    pid: z.int().min(2),
    words: z.array(word).max(10),
    instance: word,
  })
  .partial()
  .optional()
  .catch(undefined)
