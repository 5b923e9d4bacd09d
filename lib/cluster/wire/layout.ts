/** The schema of the layout: the directors, real servers, VIPs and services of a cluster as it is configured. */

import type { TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import {
  flag,
  name,
  names,
  optionalAmount,
  optionalBoolean,
  optionalName,
  optionalNames,
  optionalText,
  port,
  text,
} from './fields.ts'

const pageRequest = z.object({
  isTls: z.boolean(),
  /** The path without its query. */
  path: text,
  /** The name in the Host header. undefined: the request sends an address. */
  host: optionalText,
})
export type PageRequest = TypeOf<typeof pageRequest>

const healthCheck = z.object({
  type: name,
  /** undefined for a script, a file or BFD. */
  address: optionalName,
  port: port.optional(),
  timeout: optionalAmount,
  /** The page, only if the check is known to request exactly one. */
  page: pageRequest.optional(),
  /** True if the check compares the body with a digest or a regex. */
  comparesPage: optionalBoolean,
})
export type HealthCheck = TypeOf<typeof healthCheck>

const server = z.object({
  address: name,
  port,
  method: z.enum(['DR', 'NAT', 'TUN']),
  weight: z.number().optional(),
  /** Set for the sorry server. */
  isSorry: flag,
  /** The health checks. undefined if they are unknown, or differ between the directors. */
  checks: z.array(healthCheck).optional(),
})
export type ConfiguredServer = TypeOf<typeof server>

const service = z.object({
  /** The key of the service, as formatService() writes it. */
  key: name,
  /** Where clients connect to. For a firewall mark, only the site file knows. */
  vip: optionalName,
  port: port.optional(),
  /** A firewall mark whose clients use UDP, according to the site file. */
  isUdpMark: flag,
  /** undefined for a program on the directors, such as HAProxy. */
  scheduler: optionalName,
  /** Where the service is defined. Absent if keepalived provides it. */
  origin: z.enum(['rules file', 'table']).optional(),
  /** The service is only in the IPVS table. No file declares it, and no run has seen a client of it. */
  isUnused: flag,
  servers: z.array(server),
  /** The test request of the monitoring host; undefined unless it uses HTTP. */
  request: pageRequest.optional(),
  /** True if the test request asks for `/` without a host name. A proxy or an application may refuse only that. */
  lacksHostName: flag,
  /** The kind of a test request that is not HTTP. `one-way`: a datagram that needs no response. */
  question: z.enum(['dns', 'datagram', 'one-way']).optional(),
  sendsProxyHeader: flag,
  /** True if the test request only connects. A proxy or a database accepts that even if it serves nobody. */
  onlyConnects: flag,
  /** According to the site file, its servers are API servers of Kubernetes. */
  isKubernetes: flag,
  /** Why this UDP service gets no test request. */
  unasked: z.enum(['no question', 'secret']).optional(),
})
export type VirtualService = TypeOf<typeof service>

const host = z.object({
  name,
  addresses: names,
  isBehindNat: flag,
  /** True if, according to the site file, the monitoring host cannot reach this host. */
  isUnreachable: flag,
})
export type NamedHost = TypeOf<typeof host>

const instance = z.object({ name, vips: names, interfaces: optionalNames, trackers: optionalNames })
/** A VRRP instance of one director. It needs the interfaces and trackers of its whole sync group. */
export type ConfiguredInstance = TypeOf<typeof instance>

const floating = z.object({
  address: name,
  instance: optionalName,
  bound: z.enum(['master', 'all', 'none']),
})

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
