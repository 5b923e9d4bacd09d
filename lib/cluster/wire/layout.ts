/** The cluster as it is configured. */

import type { TypeOf } from '@lvs/checks/parsers'
import * as z from 'zod'
import { amount, flag, name, names, port, text } from './fields.ts'

const pageRequest = z.object({
  isTls: z.boolean(),
  /** Without its query. */
  path: text,
  /** undefined: it sends an address. */
  host: text.optional(),
})
export type PageRequest = TypeOf<typeof pageRequest>

const healthCheck = z.object({
  type: name,
  /** undefined for a script, a file or BFD. */
  address: name.optional(),
  port: port.optional(),
  timeout: amount.optional(),
  /** Only if it is known to ask for exactly one page. */
  page: pageRequest.optional(),
  comparesPage: z.boolean().optional(),
})
export type HealthCheck = TypeOf<typeof healthCheck>

const server = z.object({
  address: name,
  port,
  method: z.enum(['DR', 'NAT', 'TUN']),
  weight: z.number().optional(),
  isSorry: flag,
  /** undefined if they are unknown, or differ between the directors. */
  checks: z.array(healthCheck).optional(),
})
export type ConfiguredServer = TypeOf<typeof server>

const service = z.object({
  /** As formatService() writes it. */
  key: name,
  /** Where clients connect to. For a firewall mark, only the site file knows. */
  vip: name.optional(),
  port: port.optional(),
  /** A firewall mark whose clients use UDP, according to the site file. */
  isUdpMark: flag,
  /** undefined for a program on the directors, such as HAProxy. */
  scheduler: name.optional(),
  /** Absent if keepalived provides it. */
  origin: z.enum(['rules file', 'table']).optional(),
  /** The service is only in the IPVS table. No file declares it, and no run has seen a client of it. */
  isUnused: flag,
  servers: z.array(server),
  /** What the monitoring host asks for as a client; undefined unless it uses HTTP. */
  request: pageRequest.optional(),
  /** What it asks instead. `one-way`: a datagram that needs no answer. */
  question: z.enum(['dns', 'datagram', 'one-way']).optional(),
  sendsProxyHeader: flag,
  /** It only connects. A proxy or a database accepts that even if it serves nobody. */
  onlyConnects: flag,
  /** According to the site file, its servers are API servers of Kubernetes. */
  isKubernetes: flag,
  /** Why it sends nothing to this UDP service. `older agent`: its description has the health check, but not its question. */
  unasked: z.enum(['no question', 'secret', 'older agent']).optional(),
})
export type VirtualService = TypeOf<typeof service>
export type WhyUnasked = NonNullable<VirtualService['unasked']>

const host = z.object({
  name,
  addresses: names,
  isBehindNat: flag,
  /** According to the site file, the monitoring host has no way there. */
  isUnreachable: flag,
})
export type NamedHost = TypeOf<typeof host>

const instance = z.object({ name, vips: names, interfaces: names.optional(), trackers: names.optional() })
/** A VRRP instance of one director. It needs the interfaces and trackers of its whole sync group. */
export type ConfiguredInstance = TypeOf<typeof instance>

const floating = z.object({
  address: name,
  /** It follows the MASTER of this instance; undefined: of the only one. */
  instance: name.optional(),
  /** The directors that should have it on an interface. */
  bound: z.enum(['master', 'all', 'none']),
})
export type FloatingAddress = TypeOf<typeof floating>

export const layoutSchema = z.object({
  name,
  /** Only one host was checked. */
  isOneHost: flag,
  directors: z.array(host),
  realServers: z.array(host),
  vips: z.array(name),
  services: z.array(service),
  instances: z.array(instance).optional(),
  /** Those of `vips` that a script moves. */
  floating: z.array(floating).optional(),
})
export type Layout = TypeOf<typeof layoutSchema>
