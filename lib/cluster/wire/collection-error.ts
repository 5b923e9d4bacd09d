/**
 * The schema of collection errors: problems of the monitoring itself that the monitoring host has found.
 * The cluster model judges them.
 */

import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import { actions, amount, longText, name, names, text } from './fields.ts'

const failure = { reason: text, actions: actions.optional() }

export const collectionErrorSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('silent agent'), host: name, transport: name, ...failure }),
  /** A director has sent no description. The reason is in its source. `isOld`: its agent does not know the request. */
  z.object({ kind: z.literal('no description'), host: name, isOld: z.boolean(), usesSsh: z.boolean() }),
  /** `peer` is a unicast peer of the director `host`, and has sent no description. */
  z.object({ kind: z.literal('silent peer'), host: name, peer: name, ...failure }),
  z.object({
    kind: z.literal('outdated copies'),
    hosts: names,
    /** The path of the first copy of keepalived.conf that differs from its director, and the setting that differs. */
    file: longText,
    setting: longText,
    isInSiteFile: z.boolean(),
  }),
  /** The site file names one keepalived.conf, but the agent reads another. */
  z.object({ kind: z.literal('ignored file'), host: name, named: longText, read: longText }),
  /** The site file has these services and VIPs, but no director does. */
  z.object({ kind: z.literal('lost entries'), entries: names, vips: names, actions: actions.optional() }),
  /** The site file does not fit the directors in another way. */
  z.object({ kind: z.literal('other mismatch'), ...failure }),
  /** `serving` and `lacking` are the directors with and without the first port. */
  z.object({ kind: z.literal('unmonitored ports'), ports: names, serving: names, lacking: names }),
  /** The cluster has changed since `command` generated its objects. `isComplete`: the command prints the further steps. */
  z.object({
    kind: z.literal('outdated objects'),
    added: names,
    removed: amount,
    command: longText,
    isComplete: z.boolean().optional(),
  }),
  /** The state directory has refused a write. */
  z.object({ kind: z.literal('no store'), ...failure }),
])
export type CollectionError = TypeOf<typeof collectionErrorSchema>
