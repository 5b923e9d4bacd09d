/** The schema of the facts that a check has observed, which an agent sends beside its findings. */

import type { CheckedVip, FailingTracker, ObservedFacts, RequestResult } from '@lvs/checks/facts'
import type { DirectResult } from '@lvs/host/requests'
import * as z from 'zod'
import {
  amount,
  arrayOf,
  type KeysOf,
  name,
  names,
  optionalAmount,
  optionalBoolean,
  optionalName,
  optionalNames,
  optionalSeconds,
  port,
} from './fields.ts'
import { databaseSchema } from './replication.ts'

const tracker = z.object({
  kind: z.enum(['script', 'interface']),
  name,
  instances: names,
  hasTimedOut: optionalBoolean,
} satisfies KeysOf<FailingTracker>)

const direct = z.object({
  address: name,
  port: port.optional(),
  answers: z.boolean(),
  seconds: optionalSeconds,
} satisfies KeysOf<DirectResult>)

const request = z.object({
  answers: optionalBoolean,
  seconds: optionalSeconds,
  isUnconfirmed: optionalBoolean,
  network: optionalName,
  servers: arrayOf(direct, 20_000),
} satisfies KeysOf<RequestResult>)

const checkedVip = z.object({
  method: z.enum(['DR', 'NAT', 'TUN']),
  vip: optionalName,
  ports: names,
} satisfies KeysOf<CheckedVip>)

export const observedSchema = z.object({
  isUp: optionalBoolean,
  isUnresolved: optionalBoolean,
  answersPing: optionalBoolean,
  agentAnswers: optionalBoolean,
  keepalivedRuns: optionalBoolean,
  failing: arrayOf(tracker, 2_000).optional(),
  stuck: optionalNames,
  lostAdverts: arrayOf(z.enum(['in', 'out']), 2_000).optional(),
  lacksSyncDaemon: optionalBoolean,
  countsConnections: optionalBoolean,
  withOtherRole: optionalNames,
  listens: optionalBoolean,
  closed: arrayOf(z.object({ address: name, port }), 100).optional(),
  vips: z.object({ needed: amount, bound: optionalAmount, elsewhere: amount }).optional(),
  usesGatewayVip: optionalBoolean,
  defaultGateways: optionalNames,
  checked: arrayOf(checkedVip, 2_000).optional(),
  fullDisks: optionalNames,
  requests: arrayOf(request, 10).optional(),
  databases: arrayOf(databaseSchema, 20_000).optional(),
} satisfies KeysOf<ObservedFacts>)
