/**
 * Reads the less common settings that affect VRRP elections, such as down_timer_adverts and on/off options, from global_defs
 * and from each instance.
 */

import { type DetailedTracker, type InstanceBehaviour, type Switch, switches } from '../election-settings.ts'
import type { VrrpInstance } from '../model.ts'
import type { Statement, SyntaxTree } from '../tree.ts'
import { readBoolean } from '../values/numbers.ts'
import type { Changes } from '../version.ts'
import type { GroupDraft, InstanceDraft } from './draft.ts'

/** Settings outside of the instances that decide their elections. */
export interface ElectionDefaults {
  readonly downAdverts: number
  readonly switches: ReadonlySet<Switch>
  readonly interfaceDelays: ReadonlyMap<string, Pick<DetailedTracker, 'downDelay' | 'upDelay'>>
}

/** Options that are on whatever word follows them, even `off`. */
const bare: readonly string[] = ['check_unicast_src', 'unicast_fault_no_peer', 'promote_secondaries']

export function readDefaults(
  vrrp: SyntaxTree,
  parent: SyntaxTree | undefined,
  changes: Changes,
): ElectionDefaults {
  const lines = listLines(parent?.statements ?? [], 'global_defs')
  const isOn = (name: Switch): boolean => {
    const keyword = name === 'v3_checksum_as_v2' ? name : `vrrp_${name}`
    const isBare = bare.includes(name) || (name === 'skip_check_adv_addr' && !changes.has('readsSwitches'))
    return readSwitch(lines, keyword, isBare) === true
  }
  const delays = listLines(vrrp.statements, 'interface_up_down_delays').map(
    ({ words: [name, down, up = down] }) => {
      const [downDelay, upDelay] = [down, up].map(word => readWithin(word?.text, 0, 255))
      return [name.text, { downDelay, upDelay }] as const
    },
  )
  return {
    downAdverts: readDownAdverts(lines, 'vrrp_down_timer_adverts') ?? 3,
    switches: new Set(switches.filter(isOn)),
    interfaceDelays: new Map(delays),
  }
}

export function readElectionSettings(
  draft: InstanceDraft,
  group: GroupDraft | undefined,
  { strict, priority }: VrrpInstance,
  defaults: ElectionDefaults,
): Omit<InstanceBehaviour, 'watches'> {
  const lines = draft.statement.block?.statements ?? []
  const isOn = (name: Switch): boolean => {
    if (strict && name === 'lower_prio_no_advert') return true
    if (strict && name === 'higher_prio_send_advert') return false
    if (name === 'owner_ignore_adverts' && priority.value !== 255) return false
    return readSwitch(lines, name, bare.includes(name)) ?? defaults.switches.has(name)
  }
  const limitsTtl = listLines(lines, 'unicast_peer').some(({ words }) => words.length > 1)
  // Settings that change elections in a way that the simulation does not know. The result lists those in use.
  const unmodelled = {
    // If the other director is the BFD peer, its failure also ends the session.
    track_bfd: draft.tracks.bfd.length + (group?.tracks.bfd.length ?? 0) > 0,
    // The number of hops between the directors is unknown, so the TTL of their adverts is too.
    min_ttl: limitsTtl && isOn('check_unicast_src'),
    // Strict mode corrects the state of the instance, but not that of its group.
    'state BACKUP with priority 255 in a strict sync group':
      strict && priority.value === 255 && group !== undefined && draft.state?.value === 'BACKUP',
    // keepalived counts such a script twice when it starts, but only once when the result changes.
    'track_script in both the instance and its group': draft.tracks.script.some(
      ({ name }) => group?.listed.has(`script ${name}`) === true,
    ),
  }
  return {
    downAdverts: strict ? 3 : (readDownAdverts(lines, 'down_timer_adverts') ?? defaults.downAdverts),
    switches: switches.filter(isOn),
    delayMark: draft.preemptDelay?.mark,
    unmodelled: Object.entries(unmodelled).flatMap(([keyword, isUsed]) => (isUsed ? [keyword] : [])),
  }
}

function listLines(statements: readonly Statement[], block: string): Statement[] {
  return statements.flatMap(statement =>
    statement.keyword === block ? (statement.block?.statements ?? []) : [],
  )
}

function readSwitch(lines: readonly Statement[], name: string, isBare: boolean): boolean | undefined {
  return lines
    .filter(({ keyword }) => keyword === name)
    .map(({ words: [, word] }) => (word === undefined || isBare ? true : readBoolean(word)))
    .findLast(value => value !== undefined)
}

function readDownAdverts(lines: readonly Statement[], name: string): number | undefined {
  return readWithin(lines.findLast(({ keyword }) => keyword === name)?.words[1]?.text, 1, 100)
}

function readWithin(text: string | undefined, min: number, max: number): number | undefined {
  const value = Number(text)
  return value >= min && value <= max ? value : undefined
}
