/** The schema of a description: what a director tells the monitoring host about its keepalived.conf, addresses and ports. */

import { list, type TypeOf } from '@lvs/host/data'
import { address, configurationSchema, path, port, word } from '@lvs/host/keepalived-conf'
import * as z from 'zod'
import { actions, flag, lenient, managerSchema, text } from '../fields.ts'
import { maxListed } from './list-limits.ts'
import type { Outline } from './outline-entries.ts'

/** The format number of a description. A later agent may add keys. Any other change needs a new number. */
export const descriptionFormat = 1

/** check_nrpe cuts an answer shortly before 64 KiB. */
export const nrpeBytes = 65_000

/** A finding of check_keepalived_config. */
const mistake = z.object({
  /** A later agent may send an id that this version does not have. */
  rule: word,
  text,
  /** `/etc/keepalived/keepalived.conf:14` */
  place: z.string().max(5_000).optional(),
  actions,
  /** True if keepalived exits when it reads the file. */
  isFatal: flag,
})

/** The configuration that a director sends to the monitoring host. It contains no secret. */
export const sentSchema = z.object({
  /** The path of keepalived.conf on the director. */
  file: path.regex(/^\/[^\x00-\x1f\x7f]+$/),
  /** The value of keepalived -i. Without it, the name of the host selects the lines with `@ID`. */
  configId: z
    .string()
    .regex(/^[^\s\x00-\x1f\x7f]{1,255}$/)
    .optional(),
  /** Whether keepalived has loaded these files. `unknown`: they are newer than the process, and no log shows a reload. */
  loaded: z.enum(['yes', 'no', 'unknown', 'stopped']).catch('unknown'),
  /** With `loaded: 'no'`: seconds since keepalived loaded the earlier content of the files. */
  loadedAgo: z.number().optional(),
  /** With `loaded: 'no'`: how to reload keepalived, unless it is keepalived.service. */
  manager: managerSchema,
  /** Set if keepalived has refused the files. `setting`: a reload cannot change one. `test`: reload_check_config has failed. */
  refusedFor: lenient(z.enum(['setting', 'test'])),
  /**
   * Set if the director has no keepalived, and describes only its IPVS table.
   * `as declared`: the user says so. `no trace`: it has no process, enabled unit or configuration of keepalived.
   */
  withoutKeepalived: z.enum(['as declared', 'no trace']).optional().catch('as declared'),
  hostName: word,
  /** The addresses of the director, without its VIPs, and without those of the loopback and of a single link. */
  addresses: list(address, maxListed.addresses),
  /** Its open TCP ports, except those of the loopback. `0.0.0.0` and `::` stand for all addresses. */
  listening: list(z.object({ address, port }), maxListed.listening),
  /** The ports on all addresses that HAProxy or nginx leads to backends. */
  proxied: list(port, maxListed.listening).optional(),
  /**
   * The ports at which its proxy has no website for a request without a host name.
   * `name` or `path` leads to a website that it does have. Without both, the port has none at all, as one for statistics.
   */
  withoutDefault: lenient(
    list(
      z.object({ address: address.optional(), port, name: word.optional(), path: word.optional() }),
      maxListed.listening,
    ),
  ),
  /** The parsed configuration, as withoutSecrets() returns it. `global.version` is the version of its keepalived. */
  model: configurationSchema,
  /** The interfaces in the network namespace of its keepalived. Absent if they are unknown or too many. */
  interfaces: list(word, maxListed.interfaces).optional(),
  /** The mistakes in its files. Absent if the description would be too long. */
  mistakes: list(mistake, maxListed.mistakes).optional(),
  /** The outline of its files, as packOutline() writes it. Absent if the description would be too long. */
  outline: z.string().optional(),
})

export const descriptionSchema = sentSchema.extend({
  /** Set by the monitoring host while keepalived still uses this description: that of the edited files on disk. */
  edited: sentSchema.optional(),
})

export type Description = TypeOf<typeof descriptionSchema>
export type Mistake = TypeOf<typeof mistake>

/** What a director knows about itself, before writeDescription() decides how much of it fits. */
export type OwnDescription = Omit<Description, 'outline' | 'edited'> & { readonly lines?: Outline }
