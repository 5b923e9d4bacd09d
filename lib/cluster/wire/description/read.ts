import * as z from 'zod'
import { fix } from '../../../core/action.ts'
import type { Model } from '../../../parsers/keepalived/model.ts'
import { toBits } from '../../../parsers/keepalived/values/address.ts'
import { failure, type Outcome, success } from '../../../probe/outcome.ts'
import { managerSchema } from '../fields.ts'
import { addBalancing } from './balancing.ts'
import { addCandidates } from './candidates.ts'
import { type Description, descriptionFormat, mostListed, nrpeBytes } from './description.ts'
import { address, list, modelSchema, path, port, word } from './model-schema.ts'
import { TooLarge, unpack } from './pack.ts'

const limits = { services: 20_000, members: 100_000 }

const sentence = z.string().max(2_000)
const action = z.object({ kind: z.enum(['fix', 'look']), text: sentence, command: sentence.optional() })
const mistake = z.object({
  rule: word,
  text: sentence,
  place: z.string().max(5_000).optional(),
  actions: list(action, 10),
  isFatal: z.literal(true).optional(),
})
const header = z.object({
  format: z.int(),
  problem: z.object({ text: sentence, actions: list(action, 10).optional() }).optional(),
})
const content = z.object({
  file: path.regex(/^\/[^\x00-\x1f\x7f]+$/),
  configId: z
    .string()
    .regex(/^[^\s\x00-\x1f\x7f]{1,255}$/)
    .optional(),
  loaded: z.enum(['yes', 'no', 'unknown', 'stopped']).catch('unknown'),
  loadedAgo: z.number().optional(),
  manager: managerSchema,
  refusedFor: z.enum(['setting', 'test']).optional().catch(undefined),
  hostName: word,
  addresses: list(address, mostListed.addresses),
  listening: list(z.object({ address, port }), mostListed.listening),
  model: z.string(),
  candidates: z.string().optional(),
  balancing: z.string().optional(),
  interfaces: list(word, mostListed.interfaces).optional(),
  mistakes: list(mistake, mostListed.mistakes).optional(),
  outline: z.string().optional(),
})

/** The same text gives the same object, so that a caller sees at once that a model is unchanged. */
export type Models = Map<string, Model>

/** Reads what writeDescription() has written on another host. Returns undefined for anything else. */
export function readDescription(
  output: string,
  models: Models = new Map(),
): Outcome<Description> | undefined {
  // The shell of a user of ssh may print something first.
  const line = output.trimEnd().split('\n').at(-1) ?? ''
  try {
    const sent: unknown = JSON.parse(line.slice(Math.max(0, line.indexOf('{"'))))
    const { format, problem } = header.parse(sent)
    if (format !== descriptionFormat)
      return failure('missing', `its description has the unknown format ${format}`, [
        fix('Upgrade nagios-plugins-lvs on the monitoring host'),
      ])
    if (problem !== undefined) return failure('missing', problem.text, problem.actions)
    const { model, candidates, balancing, ...rest } = content.parse(sent)
    const unpacked = models.getOrInsertComputed(`${model} ${candidates} ${balancing}`, () => {
      const plain = unpackModel(model)
      const elected = candidates === undefined ? plain : addCandidates(plain, candidates)
      return balancing === undefined ? elected : addBalancing(elected, balancing)
    })
    if (!hasTooManyServices(unpacked)) return success({ ...rest, model: unpacked })
    return failure(
      'missing',
      `it has more than ${limits.services} services, or ${limits.members} real servers in them`,
      [fix('Use smaller ranges of addresses')],
    )
  } catch (error) {
    if (error instanceof TooLarge)
      return failure('missing', error.message, [fix('Split the cluster into smaller ones')])
    if (!line.startsWith('{"format":') || line.endsWith('}') || line.length < nrpeBytes) return undefined
    return failure('missing', 'its description is too long for NRPE, whose limit is 64 KiB', [
      fix('Write transport: ssh in the site file'),
    ])
  }
}

function unpackModel(packed: string): Model {
  const text = unpack(packed)
  const end = text.indexOf('\n')
  const files = list(path, 20_000).parse(JSON.parse(text.slice(0, end)))
  const last = new Map<string, unknown>()
  let line = 0
  const model: unknown = JSON.parse(text.slice(end), (key, value) => {
    if (value === null) return last.get(key)
    // Objects must not repeat: a few bytes could then stand for millions.
    if (typeof value !== 'object') last.set(key, value)
    if (key !== 'mark' && key !== 'nopreempt') return value
    line += value[1]
    return { file: files[value[0]], line, column: value[2], length: 0 }
  })
  // The keys that it lacks are those that only the director's own checks use.
  return { ...modelSchema.parse(model), scripts: [], interfaces: [], isAbridged: true } as unknown as Model
}

/** One range of addresses can stand for millions, and the plan handles each real server of each. */
function hasTooManyServices({ virtualServers }: Model): boolean {
  let [services, members] = [0, 0]
  for (const { targets, realServers } of virtualServers) {
    for (const each of targets) {
      const isRange = each.kind === 'address' && each.first !== each.last
      const size = isRange ? Math.max(1, Number(toBits(each.last) - toBits(each.first)) + 1) : 1
      services += size
      members += size * realServers.length
    }
  }
  return services > limits.services || members > limits.members
}
