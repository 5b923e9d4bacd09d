import type { Diagnostic } from '../diagnostic.ts'
import type { Keywords } from '../keyword.ts'
import { trackFileKeywords } from '../keywords/track-file.ts'
import { vrrpKeywords } from '../keywords/vrrp.ts'
import type { GlobalModel, NamedInterface, Script, SyncGroup, VrrpInstance } from '../model.ts'
import { readLines } from '../reader.ts'
import { createDiagnosticCollector } from '../report.ts'
import type { SyntaxTree } from '../tree.ts'
import { readInt } from '../values/numbers.ts'
import { addCandidates } from './add-election-settings.ts'
import { completeInstance } from './complete.ts'
import {
  checkDoubleTracks,
  checkGroupProcesses,
  checkGroupWeights,
  checkOwnInterface,
  checkRouterIds,
  checkWeights,
} from './conflict.ts'
import type { VrrpProcessDraft } from './draft.ts'
import { readDefaults } from './election-settings.ts'
import { checkOwners, type LinkedGroup, linkGroups } from './group.ts'
import { lintDoubleVips, lintInstance, lintSignature, lintSyncDaemon, lintUnusedScripts } from './lint.ts'
import { toTrackedInterface, toTrackedScript } from './track.ts'

export interface Vrrp {
  readonly instances: readonly VrrpInstance[]
  /** The groups that keepalived creates, with the members that it accepts. */
  readonly syncGroups: readonly SyncGroup[]
  /** The programs in vrrp_script blocks and notify lines. */
  readonly scripts: readonly Script[]
  readonly interfaces: readonly NamedInterface[]
  readonly diagnostics: readonly Diagnostic[]
}

/**
 * The keywords of the VRRP process. It uses only the name and weight of a bfd_instance, and the BFD process checks
 * them.
 */
const keywords: Keywords<VrrpProcessDraft> = {
  ...vrrpKeywords,
  ...trackFileKeywords,
  bfd_instance: {
    value: {
      take: ({ trackable }, { words: [, name], block }) => {
        const line = block?.statements.findLast(({ keyword }) => keyword === 'weight')
        const [, weight, order] = line?.words ?? []
        const { value, lenient } = weight === undefined ? {} : readInt(weight, -253, 253)
        const isReversed = order?.text === 'reverse'
        if (name !== undefined) trackable.bfd.set(name.text, { weight: value ?? lenient ?? 0, isReversed })
      },
    },
  },
}

/**
 * Reads the tree of keepalived's VRRP process: first each block, like vrrp_parser.c, then all blocks together, like
 * vrrp_complete_init() of vrrp.c.
 * It does not check what depends on the host: whether interfaces, scripts and users exist.
 * keepalived stops at the first incomplete instance, but this function checks all instances.
 * @param parent the tree with global_defs, which has defaults for instances
 */
export function readVrrp(tree: SyntaxTree, global: GlobalModel, parent?: SyntaxTree): Vrrp {
  const rules = {
    value: 'vrrp-value',
    misread: 'vrrp-value',
    again: 'given-twice',
    deprecated: 'vrrp-deprecated',
  } as const
  const { diagnostics, report } = createDiagnosticCollector(rules, global.version)
  const world: VrrpProcessDraft = {
    owner: '',
    taken: new Map(),
    report,
    interfaces: [],
    instances: [],
    groups: [],
    scripts: [],
    trackable: { script: new Map(), file: new Map(), process: new Map(), bfd: new Map() },
    vmacNames: new Map(),
    trackGroups: new Set(),
    syncDaemon: global.syncDaemon?.value.interface,
    garp: new Set(),
  }
  readLines(tree.statements, keywords, world)
  const linked = linkGroups(world)
  for (const group of linked) checkOwners(group, report)
  const instances = world.instances.map(draft => completeInstance(draft, global))
  checkTracking(world, instances, linked)
  lintUnusedScripts(world, linked)
  for (const [at, draft] of world.instances.entries()) lintInstance(draft, instances[at]?.strict === true)
  lintSyncDaemon(global, world)
  checkRouterIds(instances, world.instances, report)
  lintDoubleVips(instances, report)
  lintSignature(instances, global, report)
  return {
    instances: addCandidates(instances, world, linked, readDefaults(tree, parent, report.changes)),
    syncGroups: linked.map(toGroup),
    scripts: scriptsOf(world),
    interfaces: [...interfacesOf(world), ...world.interfaces],
    diagnostics,
  }
}

/**
 * Returns the interfaces that instances and groups name. keepalived looks them up with if_get_by_ifname() of its
 * vrrp_if.c.
 */
function interfacesOf({ instances, groups }: VrrpProcessDraft): NamedInterface[] {
  const own = instances.flatMap(({ owner, interface: main, vrf, vips, excluded }) =>
    [main, vrf, ...[...vips, ...excluded].map(({ device }) => device)].flatMap(written =>
      written === undefined ? [] : [{ name: written.value, by: owner, mark: written.mark }],
    ),
  )
  const tracked = [...instances, ...groups].flatMap(({ owner, tracks }) =>
    tracks.interface.map(({ name, mark }) => ({ name, by: owner, mark })),
  )
  return [...own, ...tracked]
}

function checkTracking(
  { instances: drafts }: VrrpProcessDraft,
  instances: readonly VrrpInstance[],
  linked: readonly LinkedGroup[],
): void {
  const priorities = new Map(instances.map(({ name, priority }) => [name, priority.value]))
  const groups = new Map(linked.flatMap(group => group.members.map(({ instance }) => [instance.name, group])))
  for (const draft of drafts) {
    const group = groups.get(draft.name)
    checkOwnInterface(draft)
    checkWeights(draft, priorities.get(draft.name) ?? 100, group)
    if (group !== undefined) checkDoubleTracks(draft, group)
  }
  for (const group of linked) {
    checkGroupWeights(group, priorities)
    checkGroupProcesses(group)
  }
}

function scriptsOf({ instances, groups, scripts }: VrrpProcessDraft): Script[] {
  return [
    ...scripts.map(({ script }) => script),
    ...[...groups, ...instances].flatMap(place => place.scripts),
  ]
}

function toGroup({ group: { name, mark, tracks }, members }: LinkedGroup): SyncGroup {
  return {
    name,
    mark,
    members: members.map(({ word }) => ({ value: word.text, mark: word.mark })),
    trackScripts: tracks.script.map(toTrackedScript),
    trackInterfaces: tracks.interface.map(toTrackedInterface),
  }
}
