/** The scenarios that the search has found. A program writes them, so they are YAML. */
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { Document, isMap, parse, visit } from 'yaml'
import { scenarioRoot } from '../runner/recordings.ts'
import type { Expected, Scenario, Scenarios } from '../runner/scenario.ts'
import { pause } from '../runner/work.ts'
import type { Change as Script, ShapeName } from '../topologies/shop/changes.ts'
import type { Testbed } from '../topologies/shop/testbed.ts'
import { testbed } from '../topologies/shop/topology.ts'
import { type Change, describeChange } from './change.ts'

/** A scenario as data. */
export interface Entry extends Pick<Scenario, 'knownMiss'> {
  readonly topology: ShapeName
  /** The seed of the search. */
  readonly seed: number
  /** ssh and NRPE take a way that no change can cut. */
  readonly hasManagement?: true
  /** The cause and its repair, in their order. At most one is harmful. */
  readonly changes: readonly Change[]
  /** One good run of `status` follows the changes. */
  readonly areOlder?: true
  /** The application then fails by itself, so all changes are harmless. */
  readonly fault?: Script
  /** The change only hurts after keepalived has stopped on the active director. */
  readonly needsFailover?: true
  /** Further seconds before and after the changes. A drop of the traffic only shows after some time with steady clients. */
  readonly wait?: number
  readonly clients: 'are served' | 'fail'
  readonly expect: Pick<Expected, 'state' | 'rule' | 'on' | 'mails'>
}

const readEntries = (file: URL): Record<string, Entry> => parse(readFileSync(file, 'utf8'))

export function readRandomChanges(file: URL): Scenarios<Testbed> {
  return Object.fromEntries(
    Object.entries(readEntries(file)).map(([name, each]) => [name, makeScenario(each)]),
  )
}

export function makeScenario(entry: Entry): Scenario<Testbed> {
  const { topology, hasManagement = false, changes, fault, clients, expect, knownMiss } = entry
  const lines: string[] = changes.map(
    each => `${each.isHarmful ? 'HARMFUL ' : 'harmless'} ${describeChange(each)}`,
  )
  return {
    title: [fault ? 'the application fails by itself' : 'settings change', ...lines].join('\n'),
    topology: testbed(topology, hasManagement),
    cause: bed => playChanges(bed, entry),
    clients,
    expect: clients === 'fail' ? { ...expect, changes } : expect,
    repair: bed => bed.undo(),
    knownMiss,
  }
}

async function playChanges(
  bed: Testbed,
  { changes, areOlder, fault, needsFailover, wait = 0 }: Entry,
): Promise<void> {
  await pause(wait)
  if (wait > 0) await bed.takeLook()
  // As in the search. Otherwise, the answers to clients would fill the caches of ARP again.
  await bed.setClients('none')
  await pause()
  if (!(await bed.apply(changes))) throw new Error('a host has refused a change')
  await bed.setClients('steady')
  if (areOlder) await bed.takeLook()
  if (fault !== undefined) await bed.apply([fault])
  await bed.settle()
  await pause(wait)
  if (!needsFailover) return
  bed.others = { 'before-failover': (await bed.takeLook()).look }
  await bed.failOver()
  await pause(6)
}

const locateFolder = (shape: ShapeName): URL => new URL(`random-changes/${shape}/`, scenarioRoot)

/** All scenarios of a shape, by their names. */
export function listEntries(shape: ShapeName): Record<string, Entry> {
  const files: string[] = globSync('*.yaml', { cwd: locateFolder(shape) })
  return Object.assign({}, ...files.map(file => readEntries(new URL(file, locateFolder(shape)))))
}

/** Writes it into the file for its subject, and returns its name. */
export function addEntry(
  entry: Entry,
  taken: readonly string[] = Object.keys(listEntries(entry.topology)),
): string {
  const harmful: Change | undefined = entry.changes.find(each => each.isHarmful)
  const subject: string = harmful?.kind ?? (entry.fault ? 'application' : 'harmless')
  const words: string[] = (harmful?.setting ?? subject).toLowerCase().match(/[a-z\d]+/g) ?? [subject]
  const base: string = words.slice(0, 4).join('-')
  let name: string = base
  for (let count = 2; taken.includes(name); count++) name = `${base}-${count}`
  const file = new URL(`${subject}.yaml`, locateFolder(entry.topology))
  mkdirSync(locateFolder(entry.topology), { recursive: true })
  writeFileSync(file, `${existsSync(file) ? '\n' : ''}${formatEntry(name, entry)}`, { flag: 'a' })
  return name
}

/** Lists of words stay in one line. */
function formatEntry(name: string, entry: Entry): string {
  const document = new Document({ [name]: entry }, { aliasDuplicateObjects: false })
  visit(document, {
    Seq(_, list) {
      list.flow = !list.items.some(isMap)
    },
  })
  return document.toString({ lineWidth: 0, flowCollectionPadding: false })
}
