/**
 * Packs the model of keepalived.conf in three parts, so that a large description can omit the two that only predictions need:
 * `candidates` has the settings of the VRRP election, and `balancing` how each virtual and real server reacts to a failure.
 */

import { list, type TypeOf } from '@lvs/host/data'
import {
  balancing,
  candidate,
  configurationSchema,
  type DescribedModel,
  elections,
  listTrackers,
} from '@lvs/host/keepalived-conf'
import * as z from 'zod'
import { keepDeclared } from './keep-declared.ts'
import { pack, packBlocks, unpack, unpackBlocks } from './pack.ts'

export const packedParts = z.object({
  model: z.string(),
  candidates: z.string().optional(),
  balancing: z.string().optional(),
})
type Parts = TypeOf<typeof packedParts>

/** The election settings of an instance as they are sent. addCandidates() computes the omitted keys. */
const sentCandidate = candidate.omit({ priority: true, nopreempt: true, trackers: true })
const candidatesSchema = elections.global.extend({
  instances: list(elections.instance.extend({ candidate: sentCandidate.optional() }), 5_000),
})

const { virtualServer, sorryServer, realServer, checker } = balancing
const setting = z.object({
  ...virtualServer.shape,
  ...sorryServer.shape,
  ...realServer.shape,
  ...checker.shape,
})
type BlockSetting = TypeOf<typeof setting>
/**
 * The distinct settings, and for each block the index of its settings. Most blocks have the same, so each is sent once.
 * The order of the blocks is: a virtual server with its sorry server, then each real server followed by its health checks.
 */
const balancingSchema = z.tuple([list(setting, 200_000), list(z.int().min(0), 400_000)])

const keysOfOptionalParts: ReadonlySet<string> = new Set(
  [elections.global, elections.instance, setting].flatMap(({ shape }) => Object.keys(shape)),
)

/** Packs a model into its three parts. The model must have only declared keys. */
export function packParts(model: DescribedModel): Parts {
  const { global, instances, virtualServers } = model
  const settings = virtualServers.flatMap((block): BlockSetting[] => [
    { ...block.sorryServer, ...block },
    ...block.realServers.flatMap(server => [server, ...server.checkers]),
  ])
  const indexes = new Map<string, number>()
  const keys = Object.keys(setting.shape)
  const numbers = settings.map(setting => indexes.getOrInsert(JSON.stringify(setting, keys), indexes.size))
  return {
    model: packBlocks(model, 'in order', keysOfOptionalParts),
    candidates: packBlocks(keepDeclared(candidatesSchema, { ...global, instances }), 'by kind'),
    balancing: pack(`[[${[...indexes.keys()]}],[${numbers}]]`),
  }
}

/**
 * Restores a model from its parts. Without `balancing`, it is marked `isAbridged`.
 * Throws if a part is damaged, or belongs to another model.
 */
export function unpackParts(parts: Parts): DescribedModel {
  const plain = configurationSchema.parse(unpackBlocks(parts.model, 'in order'))
  const model = parts.candidates === undefined ? plain : addCandidates(plain, parts.candidates)
  return parts.balancing === undefined ? { ...model, isAbridged: true } : addBalancing(model, parts.balancing)
}

/**
 * Adds the election settings. The priority and nopreempt come from the instance, and the trackers from their details (`conduct`).
 */
function addCandidates(model: DescribedModel, packed: string): DescribedModel {
  const { instances: added, ...global } = candidatesSchema.parse(unpackBlocks(packed, 'by kind'))
  if (added.length !== model.instances.length) throw new RangeError('the candidates are of another model')
  const instances = model.instances.map((instance, at) => {
    const { candidate, ...rest } = added[at] ?? {}
    if (candidate?.conduct === undefined) return { ...instance, ...rest }
    const fromInstance = {
      priority: instance.priority.value,
      nopreempt: instance.nopreempt && (true as const),
    }
    const trackers = listTrackers(candidate.conduct.watches)
    return { ...instance, ...rest, candidate: { ...fromInstance, ...candidate, trackers } }
  })
  return { ...model, global: { ...model.global, ...global }, instances }
}

function addBalancing(model: DescribedModel, packed: string): DescribedModel {
  const [settings, numbers] = balancingSchema.parse(JSON.parse(unpack(packed)))
  const rest = numbers.values()
  const takeNext = (): BlockSetting => {
    const found = settings[rest.next().value ?? -1]
    if (found === undefined) throw new RangeError('a block has no settings')
    return found
  }
  // The model is changed in place: no other code has it yet, and copying thousands of blocks is slow.
  for (const block of model.virtualServers) {
    const own = takeNext()
    Object.assign(block, keepDeclared(virtualServer, own))
    if (block.sorryServer !== undefined) Object.assign(block.sorryServer, keepDeclared(sorryServer, own))
    for (const server of block.realServers) {
      Object.assign(server, keepDeclared(realServer, takeNext()))
      for (const each of server.checkers) Object.assign(each, keepDeclared(checker, takeNext()))
    }
  }
  return model
}
