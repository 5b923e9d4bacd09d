import { declareValues, type Rules } from '@lvs/host/findings'
import type { ReplicationPause } from '@lvs/host/requests'

const ofDatabase = { state: 'WARNING', basis: 'observed', breaks: [], traits: ['of database'] } as const

/** The rules for a database that serves the check, but reports problems of its other clients, or of its replication. */
export const databaseRules = {
  'database-nearly-full': {
    ...ofDatabase,
    cases: { 'if the database rejects connections': 'CRITICAL' },
    when: 'with --protocol: a database uses 90 % of its connections, or Redis uses 90 % of its memory and cannot evict keys',
  },
  'clients-wait-for-lock': {
    ...ofDatabase,
    clients: 'slow',
    when: 'with --protocol and --auth-file: a client has waited for a lock for 30 s',
  },
  'commits-hang': {
    ...ofDatabase,
    state: 'CRITICAL',
    cases: { 'if the check has seen no such commit': 'WARNING' },
    clients: 'some fail',
    effects: { 'some fail': 'Writes hang at', slow: 'Writes may hang at' },
    when: 'with --protocol and --auth-file: commits wait for 30 s or for disk space, or the primary lacks a synchronous replica',
  },
  'replication-stopped': {
    ...ofDatabase,
    basis: 'risk',
    values: declareValues<ReplicationPause & { seconds?: number; code?: number }>(),
    when: 'with --protocol: a replica does not follow its primary, or is 5 min behind',
  },
} as const satisfies Rules
