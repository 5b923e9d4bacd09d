import * as z from 'zod'
import type { Model } from '../../../parsers/keepalived/model.ts'
import { list } from './model-schema.ts'
import { pack, unpack } from './pack.ts'

const amount = z
  .number()
  .min(0)
  .max(2 ** 53)
const setting = z.object({
  alpha: z.boolean().optional(),
  inhibit: z.boolean().optional(),
  inhibitOnFailure: z.boolean().optional(),
  dynamicWeight: z.boolean().optional(),
  upper: amount.optional(),
  lower: amount.optional(),
  delayLoop: amount.optional(),
  retry: amount.optional(),
  delayBeforeRetry: amount.optional(),
  warmup: amount.optional(),
  edition: z.string().max(3).optional(),
})
type Setting = z.output<typeof setting>

/** Most blocks have the same settings. So each is sent once, and the blocks have its number, in the order of the model. */
const schema = z.tuple([list(setting, 200_000), list(z.int().min(0), 400_000)])

/** How virtual servers, real servers and health checks react to a failure. Only predictions need it. */
export function packBalancing({ virtualServers }: Model): string {
  const settings = virtualServers.flatMap(({ alpha, sorryServer, realServers }): Setting[] => [
    { alpha, inhibit: sorryServer?.inhibit },
    ...realServers.flatMap(({ inhibitOnFailure, dynamicWeight, upper, lower, checkers }) => [
      { inhibitOnFailure, dynamicWeight, upper, lower },
      ...checkers.map(({ alpha, delayLoop, retry, delayBeforeRetry, warmup, edition }) => ({
        alpha,
        delayLoop,
        retry,
        delayBeforeRetry,
        warmup,
        edition,
      })),
    ]),
  ])
  const known = new Map<string, number>()
  const numbers = settings.map(each => known.getOrInsert(JSON.stringify(each), known.size))
  return pack(`[[${[...known.keys()]}],[${numbers}]]`)
}

/** @throws if the text does not belong to this model */
export function addBalancing({ isAbridged: _, ...model }: Model, packed: string): Model {
  const [settings, numbers] = schema.parse(JSON.parse(unpack(packed)))
  const rest = numbers.values()
  const takeNext = (): Setting => {
    const found = settings[rest.next().value ?? -1]
    if (found === undefined) throw new RangeError('a block has no settings')
    return found
  }
  const virtualServers = model.virtualServers.map(block => {
    const { alpha = false, inhibit = false } = takeNext()
    const realServers = block.realServers.map(server => {
      const { inhibitOnFailure = false, dynamicWeight = false, upper = 0, lower = 0 } = takeNext()
      const checkers = server.checkers.map(checker => {
        const { alpha = false, delayLoop, retry, delayBeforeRetry, warmup, edition } = takeNext()
        return { ...checker, alpha, delayLoop, retry, delayBeforeRetry, warmup, edition }
      })
      return { ...server, inhibitOnFailure, dynamicWeight, upper, lower, checkers }
    })
    return {
      ...block,
      alpha,
      sorryServer: block.sorryServer && { ...block.sorryServer, inhibit },
      realServers,
    }
  })
  return { ...model, virtualServers }
}
