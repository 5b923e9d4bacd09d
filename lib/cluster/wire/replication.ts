/** The schemas of the replication state of databases, as a check reports it and as a snapshot lists it. */

import type { DatabaseResult } from '@lvs/checks/facts'
import type { TypeOf } from '@lvs/host/data'
import { maxReplicas, type Replication, replicationReasons, replicationStates } from '@lvs/host/requests'
import * as z from 'zod'
import {
  arrayOf,
  flag,
  type KeysOf,
  lenient,
  name,
  optionalAmount,
  optionalBoolean,
  optionalName,
  optionalSeconds,
  port,
} from './fields.ts'

const reason = lenient(z.enum(replicationReasons))

export const replicationSchema = z.object({
  state: z.enum(replicationStates).catch('unknown'),
  reason,
  seconds: optionalSeconds,
  code: optionalAmount,
  isDesynced: flag,
} satisfies KeysOf<Replication>)

export const databaseSchema = z.object({
  protocol: name,
  address: optionalName,
  port: port.optional(),
  isReadOnly: optionalBoolean,
  replication: replicationSchema.optional(),
  replicas: arrayOf(replicationSchema.extend({ address: name }), maxReplicas).optional(),
  /** Why `replication` and `replicas` are absent. */
  hidden: reason,
} satisfies KeysOf<DatabaseResult>)

export const replicaSchema = replicationSchema.extend({
  /** The key of the service, as formatService() writes it. */
  service: name,
  protocol: name,
  /** The name of its director, of its real server, or that behind the proxy. */
  name,
  /** True if the replica runs on a director, and gets its clients with the VIP. */
  isOnDirector: flag,
})
/** A database that gets the writers of a service after a failover, or has its readers. */
export type Replica = TypeOf<typeof replicaSchema>
