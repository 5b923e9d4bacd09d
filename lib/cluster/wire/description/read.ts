import { fix } from '@lvs/host/findings'
import { type DescribedModel, tooManyServices } from '@lvs/host/keepalived-conf'
import { failure, type Outcome, success } from '@lvs/host/probes'
import * as z from 'zod'
import { explainExcess, findLine, readEnvelope } from '../envelope.ts'
import { type Description, descriptionFormat, nrpeBytes, sentSchema } from './description.ts'
import { TooLarge } from './pack.ts'
import { packedParts, unpackParts } from './parts.ts'

const content = sentSchema.extend(packedParts.shape)

/**
 * The unpacked models by their packed text.
 * The same text gives the same object, so that a caller sees at once that a model is unchanged.
 */
export type ModelCache = Map<string, DescribedModel>

/** Reads what writeDescription() has written on another host. Returns undefined for anything else. */
export function readDescription(
  output: string,
  models: ModelCache = new Map(),
): Outcome<Description> | undefined {
  const sent = readEnvelope(output, { key: 'format', number: descriptionFormat, noun: 'description' })
  if (sent === undefined) return explainCut(findLine(output))
  if (!sent.ok) return sent
  try {
    const { model, candidates, balancing, ...rest } = content.parse(sent.value)
    const key = `${model} ${candidates} ${balancing}`
    const unpack = () => unpackParts({ model, candidates, balancing })
    return success({ ...rest, model: models.getOrInsertComputed(key, unpack) })
  } catch (error) {
    if (error instanceof TooLarge)
      return failure('missing', error.message, [fix('Split the cluster into smaller ones')])
    if (!(error instanceof z.ZodError) || error.issues[0]?.message !== tooManyServices)
      return explainExcess(error)
    return failure('missing', tooManyServices, [fix('Use smaller ranges of addresses')])
  }
}

/** Returns a failure if the line is the beginning of a description that NRPE has cut off. */
function explainCut(line: string): Outcome<never> | undefined {
  if (!line.startsWith('{"format":') || line.endsWith('}') || line.length < nrpeBytes) return undefined
  return failure('missing', 'its description is too long for NRPE, whose limit is 64 KiB', [
    fix('Write transport: ssh in the site file'),
  ])
}
