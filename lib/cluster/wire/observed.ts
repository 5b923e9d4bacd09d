/** The schema of the facts that a check has observed, which an agent sends beside its findings. */

import type {
  CheckedVip,
  DirectResult,
  FailingTracker,
  ObservedFacts,
  RequestResult,
} from '@lvs/checks/facts'
import * as z from 'zod'
import { amount, arrayOf, type KeysOf, name, names, port, seconds } from './fields.ts'
import { databaseSchema } from './replication.ts'

const fact = z.boolean().optional()

const tracker = z.object({
  kind: z.enum(['script', 'interface']),
  name,
  instances: names,
  hasTimedOut: fact,
} satisfies KeysOf<FailingTracker>)

const direct = z.object({
  address: name,
  port: port.optional(),
  answers: z.boolean(),
  seconds: seconds.optional(),
} satisfies KeysOf<DirectResult>)

const request = z.object({
  answers: fact,
  seconds: seconds.optional(),
  isUnconfirmed: fact,
  network: name.optional(),
  servers: arrayOf(direct, 20_000),
} satisfies KeysOf<RequestResult>)

const checkedVip = z.object({
  method: z.enum(['DR', 'NAT', 'TUN']),
  vip: name.optional(),
  ports: names,
} satisfies KeysOf<CheckedVip>)

export const observedSchema = z.object({
  isUp: fact,
  isUnresolved: fact,
  answersPing: fact,
  agentAnswers: fact,
  keepalivedRuns: fact,
  failing: arrayOf(tracker, 2_000).optional(),
  stuck: names.optional(),
  lostAdverts: arrayOf(z.enum(['in', 'out']), 2_000).optional(),
  lacksSyncDaemon: fact,
  countsConnections: fact,
  withOtherRole: names.optional(),
  listens: fact,
  vips: z.object({ needed: amount, bound: amount.optional(), elsewhere: amount }).optional(),
  usesGatewayVip: fact,
  defaultGateways: names.optional(),
  checked: arrayOf(checkedVip, 2_000).optional(),
  fullDisks: names.optional(),
  requests: arrayOf(request, 10).optional(),
  databases: arrayOf(databaseSchema, 20_000).optional(),
} satisfies KeysOf<ObservedFacts>)
