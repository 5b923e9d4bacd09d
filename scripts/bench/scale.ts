import { compare, isAsConfigured } from '../../lib/checks/shared/drift/compare.ts'
import { parseTable } from '../../lib/host/ipvs/parse/parse-table.ts'
import { readConfig } from '../../lib/host/keepalived-conf/read.ts'
import type { Sources } from '../../lib/host/keepalived-conf/sources.ts'
import { writeConfig, writeTable } from './cluster.ts'
import { median } from './statistics.ts'

/** The cost for a cluster of one size, in a process that has already read one. */
export interface Scale {
  readonly realServers: number
  readonly configLines: number
  readonly tableLines: number
  readonly configMs: number
  readonly tableMs: number
  readonly driftMs: number
  /** The memory of the table, in MB. */
  readonly tableMb: number
}

/** The sizes and their repetitions: one run of a small size is too short to measure. */
const sizes: readonly (readonly [realServers: number, rounds: number])[] = [
  [100, 200],
  [1_000, 50],
  [10_000, 11],
  // The checks read at most about 300,000 lines.
  [40_000, 3],
]

function measure(realServers: number, rounds: number): Scale {
  const config = writeConfig(realServers)
  const text = writeTable(realServers)
  const sources = sourcesOf(config)
  const costs = { config: [] as number[], table: [] as number[], drift: [] as number[] }
  let tableMb = 0
  for (let round = 0; round <= rounds; round++) {
    const [read, configMs] = time(() => readConfig(sources, { configId: 'bench' }))
    globalThis.gc?.()
    const before = process.memoryUsage().heapUsed
    const [{ table }, tableMs] = time(() => parseTable(text, 'proc'))
    globalThis.gc?.()
    tableMb = (process.memoryUsage().heapUsed - before) / 2 ** 20
    if (table === undefined) throw new Error('the table was not read')
    const { model } = read
    const services = [...table.services.values()]
    const [drift, driftMs] = time(() => compare(model, { source: 'proc', services }))
    if (!drift.services.every(isAsConfigured) || drift.strays.length > 0)
      throw new Error('configuration and table differ')
    // V8 compiles the code in the first round.
    if (round === 0) continue
    costs.config.push(configMs)
    costs.table.push(tableMs)
    costs.drift.push(driftMs)
  }
  return {
    realServers,
    configLines: countLines(config),
    tableLines: countLines(text),
    configMs: median(costs.config),
    tableMs: median(costs.table),
    driftMs: median(costs.drift),
    tableMb,
  }
}

function sourcesOf(text: string): Sources {
  const directory = '/etc/keepalived'
  const path = `${directory}/keepalived.conf`
  return { main: [{ path, status: 'read', text, folder: directory, identity: path }], includes: new Map() }
}

function time<T>(work: () => T): [T, number] {
  const began = performance.now()
  const result = work()
  return [result, performance.now() - began]
}

function countLines(text: string): number {
  return text.split('\n').length - 1
}

if (import.meta.main) process.stdout.write(JSON.stringify(sizes.map(size => measure(...size))))
