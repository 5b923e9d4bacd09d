/** The programs that serve the VIPs of a director, with their back ends. */
import * as z from 'zod'
import type { OwnProgram, ServedPool } from '../../checks/lvs-realserver/proxy/facts.ts'
import { type BackEnd, backEndStates } from '../../parsers/proxy/proxy.ts'
import { amount, flag, type KeysOf, name, names, seconds } from './fields.ts'

const backEnd = z.object({
  name,
  address: name,
  state: z.enum(backEndStates).catch('unknown'),
  reason: name.optional(),
  seconds: seconds.optional(),
  weight: amount.optional(),
  isBackup: flag,
  isUnchecked: flag,
  connections: amount.optional(),
  limit: amount.optional(),
} satisfies KeysOf<BackEnd>)

const pool = z.object({
  name,
  services: names,
  servers: z.array(backEnd).max(2_000),
  choosesRole: flag,
  isPartial: flag,
  queued: amount.optional(),
} satisfies KeysOf<ServedPool>)

export const programSchema = z.object({
  name,
  unit: name.optional(),
  services: names,
  pools: z.array(pool).max(2_000),
  socket: name.optional(),
  lacksStatistics: flag,
  error: z.object({ text: name, seconds }).optional(),
} satisfies KeysOf<OwnProgram>)
