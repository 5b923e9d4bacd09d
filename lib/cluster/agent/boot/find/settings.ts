/**
 * Checks whether a boot restores the sysctls and kernel modules that the cluster needs from this host.
 * An "effect" is one thing that a `task` (a unit or a script) does at boot. `isSure`: the boot certainly gets there.
 * An `obstacle` keeps it from happening, and a `mention` is a word in a text that the agent cannot interpret.
 */

import {
  type Boot,
  type BootEffect,
  findAssignment,
  ofKeepalived,
  readNumbers,
  type SysctlAssignment,
  swapSeparators,
  sysctlConf,
} from '@lvs/host/boot'
import { uniqueBy } from '@lvs/host/data'
import { matches } from '@lvs/host/files'
import type { Roles } from '../roles.ts'
import {
  type BootNeedResult,
  type BootSearchResult,
  concludeFromObstacle,
  concludeUnparsedPlace,
  notFound,
  selectBootEffects,
  weighEffects,
} from '../search.ts'
import { listSettings, type Sysctl } from './needed-sysctls.ts'

/** The kinds of files that could set a sysctl. If one of them is unreadable, a missing setting does not count as lost. */
const topics = ['sysctl', 'scripts', 'units'] as const

/** The value of a sysctl after a boot. Without a `place`, it is the default of the kernel. */
interface BootValue {
  readonly key: string
  readonly value: string
  readonly place?: string
}

/** Returns `restored`, `lost` or `not found` for each needed sysctl, except those that keep the default of the kernel. */
export async function findSettings(roles: Roles, boot: Boot): Promise<BootNeedResult[]> {
  const isBuiltIn: boolean = !(await listModules(boot)).has('ip_vs')
  // The sysctls of IPVS only exist with ip_vs. `boot.modules` are those that the boot loads before it applies sysctl.d.
  const existsEarly: boolean = isBuiltIn || boot.modules.keys().some(name => /^(?:ip_vs|xt_ipvs)/.test(name))
  const facts = (await listSettings(roles, boot)).flatMap(setting => {
    const found = findSetting(setting, !setting.key.includes('/vs/') || existsEarly, boot)
    return found === undefined
      ? []
      : { kind: 'setting' as const, name: swapSeparators(setting.key), value: setting.value, ...found }
  })
  return uniqueBy(facts, each => JSON.stringify(each))
}

/**
 * Checks that a boot loads ip_vs_ftp, if it is loaded at present.
 * keepalived loads ip_vs, and IPVS its schedulers, but nothing loads the FTP helper.
 */
export async function findModules({ director }: Roles, boot: Boot): Promise<BootNeedResult[]> {
  const name = 'ip_vs_ftp'
  if (!director?.model.virtualServers.length || !(await listModules(boot)).has(name)) return []
  const place = boot.modules.get(name)
  const found =
    place === undefined
      ? weighEffects(selectBootEffects(boot, 'module', name), topics)
      : concludeFromObstacle(place, undefined, [])
  return [{ kind: 'module', name, ...found }]
}

async function listModules({ files }: Boot): Promise<Set<string>> {
  return new Set((await files.read('/proc/modules', 'sysctl'))?.match(/^\w+/gm))
}

/**
 * Finds what restores a sysctl at boot. It predicts all values that sysctl.d (`boot.assignments`) and the scripts may leave.
 * If all fit, the setting is restored, or undefined for the default of the kernel. If only some fit, it is `not found`.
 * If none fits, it tries which repair would help, and names that as the obstacle. `name` in the result is the key that is wrong.
 * @param existsEarly its module is loaded before the boot applies sysctl.d
 */
function findSetting(
  setting: Sysctl,
  existsEarly: boolean,
  boot: Boot,
): (BootSearchResult & { readonly name?: string }) | undefined {
  const fits = ({ value }: BootValue): boolean =>
    value === setting.value || setting.alike?.includes(value) === true
  // The keys of IPVS only exist with its module. If that is loaded late, a write is only sure in a task that loads it.
  const tasksWithModule = new Set([
    ofKeepalived,
    ...selectBootEffects(boot, 'module', 'ip_vs').flatMap(effect => (effect.isSure ? effect.task : [])),
  ])
  const writes: BootEffect[] = selectBootEffects(boot, 'setting')
    .filter(({ name }) =>
      [setting.key, setting.alias, setting.ofInterface].some(key => key && matches(name, key)),
    )
    .map(effect => (existsEarly || tasksWithModule.has(effect.task) ? effect : { ...effect, isSure: false }))
  const running: BootEffect[] = writes.filter(({ obstacle }) => obstacle === undefined)
  const files: readonly SysctlAssignment[] = existsEarly ? boot.assignments : []
  const possible: BootValue[] = predict(setting, files, running)
  const [good, bad] = [possible.find(fits), possible.find(value => !fits(value))]
  if (bad === undefined)
    return good?.place === undefined ? undefined : { effect: 'restored', place: good.place }
  if (good !== undefined) return concludeUnparsedPlace(bad.place ?? good.place ?? '', topics)
  // A text that the agent cannot interpret may set the value, or load ip_vs. Then the loss is not certain.
  const word: string = setting.key.split('/').at(-1) ?? ''
  const [mention] = [word, swapSeparators(setting.key), ...(existsEarly ? [] : ['ip_vs'])]
    .flatMap(each => selectBootEffects(boot, 'mention', each))
    .filter(effect => !effect.obstacle)
  const doubtIfMentioned = (found: BootSearchResult): BootSearchResult =>
    mention === undefined ? found : { ...found, effect: 'not found' }
  // Would the value fit if one blocked task could run?
  const prevented: BootEffect[] = writes.filter(({ obstacle }) => obstacle)
  for (const blocked of Map.groupBy(prevented, ({ task }) => task).values()) {
    const [fixed, ...others] = predict(setting, files, [...running, ...blocked])
    if (fixed && [fixed, ...others].every(fits))
      return doubtIfMentioned(concludeFromObstacle(fixed.place, blocked[0]?.obstacle, topics))
  }
  // Would it fit if ip_vs were loaded before sysctl.d is applied?
  const withModule = predict(setting, boot.assignments, running).find(fits)
  if (withModule)
    return doubtIfMentioned(
      concludeFromObstacle(withModule.place, { reason: 'no module', name: 'ip_vs' }, topics),
    )
  // Would it fit with /etc/sysctl.conf? systemd only reads that through the link 99-sysctl.conf in sysctl.d.
  const withSysctlConf = predict(setting, [...boot.assignments, ...boot.ofSysctlConf], running).find(fits)
  const isLinked: boolean = boot.assignments.some(({ place }) => place.includes('/99-sysctl.conf:'))
  if (withSysctlConf && !isLinked)
    return concludeFromObstacle(withSysctlConf.place, { reason: 'not read', name: sysctlConf }, topics)
  // Either nothing sets the key, or a place sets another value.
  if (bad.place === undefined) return mention ? weighEffects([mention], topics) : notFound(topics)
  const obstacle = { reason: 'other value', name: bad.place, detail: bad.value } as const
  return {
    name: swapSeparators(bad.key),
    ...doubtIfMentioned(concludeFromObstacle(bad.place, obstacle, topics)),
  }
}

/** Returns all values that a sysctl may have after a boot. Scripts run after sysctl.d, but in any order. */
function predict(
  setting: Sysctl,
  files: readonly SysctlAssignment[],
  writes: readonly BootEffect[],
): BootValue[] {
  const { key, alias = key, ofInterface, initial } = setting
  // A task leaves its last certain value, or a later uncertain one. The slices only bound the number of candidates.
  const applyWrites = (keys: readonly string[], before: BootValue): BootValue[] => {
    const ofTasks = new Map<string, BootValue[]>()
    let isReplaced = false
    for (const { name, value = '', place, task, isSure } of writes) {
      if (!keys.some(key => matches(name, key))) continue
      // A value that is no number, such as an unknown variable, becomes -1, which never fits.
      const numbers: string = readNumbers(value, initial.split(' ').length) ?? '-1'
      const written: BootValue = { key: before.key, value: numbers, place }
      ofTasks.set(task, isSure ? [written] : [...(ofTasks.get(task) ?? []).slice(-9), written])
      isReplaced ||= isSure
    }
    return [...ofTasks.values(), isReplaced ? [] : [before]].flat().slice(-50)
  }
  const general: BootValue[] = applyWrites(
    [key, alias],
    findInFiles(key, setting, files) ?? findInFiles(alias, setting, files) ?? { key, value: initial },
  )
  if (ofInterface === undefined) return general
  // An interface inherits the default when it appears.
  const inherited =
    findInFiles(ofInterface, setting, files) ?? findInFiles(key.replace('/all/', '/default/'), setting, files)
  const values: BootValue[] = applyWrites([ofInterface], { value: initial, ...inherited, key: ofInterface })
  // The larger of the values for all interfaces and for this one counts.
  return general.flatMap(one => values.map(other => (Number(other.value) > Number(one.value) ? other : one)))
}

/** Returns the value that these files of sysctl.d give to a key, or undefined if they give it no number. */
function findInFiles(
  key: string,
  { initial }: Sysctl,
  files: readonly SysctlAssignment[],
): BootValue | undefined {
  const { value: written = '', place } = findAssignment(key, files, matches) ?? {}
  const value = readNumbers(written, initial.split(' ').length)
  return value === undefined ? undefined : { key, value, place }
}
