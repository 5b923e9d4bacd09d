/** Migrates the pools of proxies. Before 0.12.0, a server has one word and a sentence, and a program has no websites. */

import type { Json } from '@lvs/host/state'

/** Converts the programs that an agent has sent about its host, in place. `reports` are the results of the same host. */
export function migrateView(view: Json, reports: readonly Json[]): void {
  const gaps = new Set(reports.flatMap(({ unchecked = [] }) => unchecked).map(({ subject }) => subject))
  for (const program of view?.programs ?? []) {
    const pools: Json[] = program.pools
    // Without its health checks, such an agent calls a server up if it accepts a connection.
    const isBlind: boolean = gaps.has(`the health checks of ${program.name}`)
    for (const pool of pools) migratePool(pool, program.name === 'nginx', isBlind)
    program.websites ??= inferWebsites(pools)
  }
}

function inferWebsites(pools: readonly Json[]): Json[] {
  const routes = pools.flatMap(({ name, services }) => services.map((key: string) => ({ key, pool: name })))
  return [...Map.groupBy(routes, ({ key }) => key)].map(([key, own]) => ({
    names: [],
    services: [key],
    routes: own.map(({ pool }) => ({ pool })),
  }))
}

function migratePool(pool: Json, usesAllBackups: boolean, isBlind: boolean): void {
  if (pool.needs !== undefined) return
  const servers: Json[] = pool.servers
  const hasSeveral: boolean = servers.filter(({ state }) => state === 'up').length > 1
  pool.needs = pool.choosesRole ? (hasSeveral ? 'follower' : 'leader') : 'any'
  if (usesAllBackups) pool.usesAllBackups = true
  for (const server of servers) Object.assign(server, inferObservations(server, pool.needs, isBlind))
  const able: Json[] = servers.filter(({ inUse }) => inUse !== 'no')
  const hasUsual: boolean = able.some(({ isBackup }) => !isBackup)
  for (const [at, server] of able.entries())
    if (server.isBackup && server.inUse === 'yes' && (hasUsual || (at > 0 && !usesAllBackups)))
      Object.assign(server, { inUse: 'no', whyUnused: 'backup' })
}

/** Converts the one `state` of a server into `inUse`, `alive` and `role`. `isBlind`: the agent has not seen the health checks. */
function inferObservations({ state, reason = '', isUnchecked }: Json, needs: string, isBlind: boolean): Json {
  const role = needs === 'any' ? 'none' : 'unknown'
  switch (state) {
    case 'up':
      return isBlind
        ? { inUse: 'unknown', alive: 'yes', role }
        : { inUse: 'yes', alive: 'yes', role: needs === 'any' ? 'none' : needs }
    case 'down':
      return {
        ...(isUnchecked ? { inUse: 'yes' } : { inUse: 'no', whyUnused: 'failed' }),
        alive: 'no',
        defect: readDefect(reason),
        role,
      }
    case 'standby':
      // Such an agent has not connected to it.
      return {
        inUse: 'no',
        whyUnused: 'other role',
        alive: 'unknown',
        role: needs === 'leader' ? 'follower' : 'unknown',
      }
    case 'maintenance':
    case 'draining':
      return { inUse: 'no', whyUnused: state, alive: 'unknown', role }
    default:
      return { inUse: 'unknown', alive: 'unknown', role }
  }
}

/** The sentences of these agents, by the kind of their defect. */
const sentences: Readonly<Record<string, RegExp>> = {
  unresolved: /^its name has no address$/,
  refused: /^connection refused$/,
  timeout: /^connection timed out$/,
  tls: /^the TLS handshake fails$/,
  hangs: /^its program hangs/,
  'check timeout': /check times out$/,
  status: /check gets status (?<code>\d+)$/,
  error: /check gets error (?<code>\d+)(?:, (?<detail>.*))?$/,
  'wrong answer': /gets a wrong answer(?: \((?<detail>.*)\))?$/,
  'agent check': /^its agent check/,
  recovering: /passes again$/,
  'check fails': /^its health check fails(?: \((?<detail>.*)\))?$/,
}

function readDefect(reason: string): Json {
  for (const [kind, pattern] of Object.entries(sentences)) {
    const found = pattern.exec(reason.slice(0, 1_100))
    const { code, detail } = found?.groups ?? {}
    if (found) return { kind, code: code && Number(code), detail }
  }
  return { kind: 'no connection', detail: reason }
}
