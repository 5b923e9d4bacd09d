/**
 * The schema of the programs that serve the VIPs of a director, with their websites, pools and servers.
 * lib/balancers/pools/ explains each field, in the types of the same names. A `flag` is `true` or absent.
 * `lenient` and `catch` replace a value that only a later agent knows. `KeysOf` demands each key of that type.
 */

import {
  contrastKinds,
  type Defect,
  defectKinds,
  type HealthCheckContrast,
  maxCertificateFiles,
  maxPages,
  type OwnProgram,
  observations,
  obstacles,
  poolNeeds,
  roles,
  unusedReasons,
  type Website,
  type WebsiteAccess,
  type WebsiteRoute,
  webProtocols,
  withoutTree,
} from '@lvs/balancers/pools'
import { limits, type TypeOf } from '@lvs/host/data'
import * as z from 'zod'
import {
  amount,
  arrayOf,
  flag,
  type KeysOf,
  lenient,
  name,
  names,
  optionalAmount,
  optionalBoolean,
  optionalName,
  optionalNames,
  optionalSeconds,
  seconds,
} from './fields.ts'
import { replicationSchema } from './replication.ts'
import { sourcesSchema, trafficSchema } from './traffic.ts'

const yesNoUnknown = z.enum(observations).catch('unknown')

const defect = z.object({
  kind: z.enum(defectKinds).catch('check fails'),
  code: optionalAmount,
  detail: optionalName,
} satisfies KeysOf<Defect>)

/** How a failing health check differs from a request of the agent that the server has answered. */
const contrast = z.object({
  of: z.enum(contrastKinds),
  check: name,
  client: name,
  status: amount,
} satisfies KeysOf<HealthCheckContrast>)

/**
 * `inUse`: the balancer sends new clients there. `alive`: it responds as it should. `seconds`: how long it has had its state.
 * `isUnchecked`: it keeps its clients after its death. `limit` is its maximum of connections.
 */
const server = z.object({
  name,
  address: name,
  /** The host name in the file, if nginx makes a server of each of its addresses. */
  ofName: optionalName,
  inUse: yesNoUnknown,
  whyUnused: lenient(z.enum(unusedReasons)),
  alive: yesNoUnknown,
  defect: defect.optional(),
  contrast: lenient(contrast),
  role: z.enum(roles).catch('unknown'),
  seconds: optionalSeconds,
  weight: optionalAmount,
  isBackup: flag,
  isUnchecked: flag,
  connections: optionalAmount,
  limit: optionalAmount,
  replication: replicationSchema.optional(),
  traffic: trafficSchema,
})

const pool = z.object({
  name,
  services: names,
  servers: arrayOf(server, limits.backEnds),
  /** The role that the health check of the pool asks for, such as `leader`. */
  needs: z.enum(poolNeeds).catch('any'),
  usesAllBackups: flag,
  /** The pool may have more servers than its file shows. */
  isPartial: flag,
  /** The pools that get its clients if it fails, or whose clients it gets. */
  detours: arrayOf(name, 100).optional(),
  /** The longest time that its health checks need to notice a silent host. */
  noticeSeconds: optionalSeconds,
  queued: optionalAmount,
  hadServer: optionalBoolean,
  hadClient: optionalBoolean,
  traffic: trafficSchema,
})

const route = z.object({ path: optionalName, pool: optionalName } satisfies KeysOf<WebsiteRoute>)

/** How clients reach a website through one service. `obstacle` is why no test request can. `pages` has a path for each pool. */
const access = z.object({
  service: name,
  protocol: z.enum(webProtocols).catch('tls'),
  usesProxyHeader: flag,
  obstacle: z.enum(obstacles).optional().catch('unknown'),
  pages: arrayOf(z.object({ path: name, pool: optionalName }), maxPages),
} satisfies KeysOf<WebsiteAccess>)

const website = z.object({
  names: arrayOf(name, 100),
  services: names,
  routes: arrayOf(route, limits.backEnds),
  isDefault: flag,
  access: arrayOf(access, limits.followedServices).optional(),
  traffic: trafficSchema,
} satisfies KeysOf<Website>)

const wholeProgram = z
  .object({
    name,
    unit: optionalName,
    process: optionalName,
    services: names,
    socket: optionalName,
    reload: optionalName,
    lacksStatistics: flag,
    hasUnknownPools: flag,
    skippedPools: arrayOf(name, 100).optional(),
    foreignPools: arrayOf(name, 100).optional(),
    namePatterns: arrayOf(name, 100).optional(),
    isEdited: flag,
    sources: sourcesSchema,
    load: lenient(z.object({ id: amount, seconds })),
    error: z.object({ text: name, seconds, pools: optionalNames }).optional(),
    certificateFiles: lenient(arrayOf(z.object({ path: name, isChanged: z.boolean() }), maxCertificateFiles)),
  } satisfies KeysOf<OwnProgram>)
  .extend({
    pools: arrayOf(pool, limits.backEnds),
    websites: arrayOf(website, limits.websites),
    traffic: trafficSchema,
  })
export type SentProgram = TypeOf<typeof wholeProgram>

/** A program with an invalid tree keeps its name and its services, and its pools count as unknown. */
export const programSchema = z.union([
  wholeProgram,
  z.object({ name, services: names }).transform((each): SentProgram => withoutTree(each)),
])
