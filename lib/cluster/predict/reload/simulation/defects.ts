/** The known bugs of keepalived releases that a reload can trigger, and the changes that trigger them. */

import { type DescribedModel, isNewer } from '@lvs/host/keepalived-conf'
import type { OutlineDifference } from './compare-outlines.ts'
import type { ServicePlan } from './services.ts'

interface Changes {
  readonly differences: readonly OutlineDifference[]
  readonly services: readonly ServicePlan[]
  readonly loaded: DescribedModel
  readonly next: DescribedModel
}

interface ReloadDefect {
  /** The first release without the bug. A distribution may have fixed it earlier. */
  readonly fixedIn: string
  /** The first release with the bug. Earlier ones are known not to have it. */
  readonly since?: string
  isMet(changes: Changes): boolean
}

/** The bugs of keepalived at a reload, by name. In `differences`, a line or block is `[keyword, value, …]`. */
export const defects = {
  // The kernel keeps the old value of a changed persistence setting.
  'persistence stays': {
    fixedIn: '2.1.0',
    isMet: ({ differences }) =>
      differences.some(difference => keywordOf(difference).startsWith('persistence_')),
  },
  // A real server whose weight becomes 0 gets weight 1.
  'weight 0 is 1': {
    fixedIn: '2.2.0',
    isMet: ({ differences }) =>
      differences.some(
        ({ within, after: [line] }) =>
          within.at(-1)?.[0] === 'real_server' && line?.[0] === 'weight' && line[1] === '0',
      ),
  },
  // The kernel keeps the old value of a changed weight.
  'weight stays': {
    since: '2.2.0',
    fixedIn: '2.2.2',
    isMet: ({ differences }) =>
      differences.some(
        difference => keywordOf(difference) === 'weight' && difference.within[0]?.[0] === 'virtual_server',
      ),
  },
  // A MASTER gives up its role until a newly tracked script has run.
  'new script fails': {
    fixedIn: '2.2.5',
    isMet: ({ loaded, next }) => listScripts(next).difference(listScripts(loaded)).size > 0,
  },
  // A real server that is down stays in the wrong state if its inhibit_on_failure is switched.
  'inhibit is lost': {
    fixedIn: '2.3.0',
    isMet: ({ services }) =>
      services.some(({ before, servers }) =>
        servers.some(
          ({ real, isAlive, address }) =>
            !isAlive &&
            before?.members.some(
              member =>
                member.address === address && member.real?.inhibitOnFailure === !real.inhibitOnFailure,
            ),
        ),
      ),
  },
  // The process of the health checks crashes if a kept virtual server loses a sorry server that is in the table.
  'checker crashes': {
    since: '2.2.8',
    fixedIn: '2.3.4',
    isMet: ({ services }) =>
      services.some(
        ({ before, after, isRemade }) =>
          !isRemade &&
          after !== undefined &&
          after.block.sorryServer === undefined &&
          before?.members.some(
            ({ isSorry, weight }) => isSorry && (weight !== undefined || before.block.sorryServer?.inhibit),
          ) === true,
      ),
  },
} as const satisfies Record<string, ReloadDefect>

export type DefectName = keyof typeof defects

/** Lists the bugs that the running version of keepalived has, and that these changes trigger. */
export function listDefects(changes: Changes): DefectName[] {
  const names = Object.keys(defects) as DefectName[]
  const { version } = changes.loaded.global
  return names.filter(name => {
    const { since, fixedIn, isMet }: ReloadDefect = defects[name]
    return !isNewer(since, version) && isNewer(fixedIn, version) && isMet(changes)
  })
}

/** Returns the keyword of a difference. An entry of an outline is `[keyword, value, …]`. */
export function keywordOf({ before, after }: OutlineDifference): string {
  return (after[0] ?? before[0])?.[0] ?? ''
}

function listScripts({ instances, syncGroups }: DescribedModel): Set<string> {
  return new Set(
    [...instances, ...syncGroups].flatMap(({ trackScripts }) => trackScripts.map(({ value }) => value)),
  )
}
