import { uniqueBy } from '@lvs/checks/core'
import { matches } from '@lvs/checks/probe'
import { type Assignment, findAssignment, readNumbers, swapSeparators } from '#parsers/boot/sysctl-files.ts'
import { type Boot, ofKeepalived } from '#probe/boot/boot.ts'
import type { Effect } from '#probe/boot/effect.ts'
import { sysctlConf } from '#probe/boot/sysctl.ts'
import type { Roles } from '../roles.ts'
import {
  conclude,
  doubtPlace,
  type Found,
  type FoundNeed,
  notFound,
  select,
  weighEffects,
} from '../search.ts'
import { listSettings, type Sysctl } from './needed-settings.ts'

const topics = ['sysctl', 'scripts', 'units'] as const

/** The value of a key after a boot. Without a place, it is that of the kernel. */
interface BootValue {
  readonly key: string
  readonly value: string
  readonly place?: string
}

export async function findSettings(roles: Roles, boot: Boot): Promise<FoundNeed[]> {
  const isBuiltIn: boolean = !(await listModules(boot)).has('ip_vs')
  const isEarly: boolean = isBuiltIn || boot.modules.keys().some(name => /^(?:ip_vs|xt_ipvs)/.test(name))
  const facts = (await listSettings(roles, boot)).flatMap(setting => {
    const found = findSetting(setting, !setting.key.includes('/vs/') || isEarly, boot)
    return found === undefined
      ? []
      : { kind: 'setting' as const, name: swapSeparators(setting.key), value: setting.value, ...found }
  })
  return uniqueBy(facts, each => JSON.stringify(each))
}

/** keepalived loads ip_vs, and IPVS its schedulers. But nothing loads the helper for FTP. */
export async function findModules({ director }: Roles, boot: Boot): Promise<FoundNeed[]> {
  const name = 'ip_vs_ftp'
  if (!director?.model.virtualServers.length || !(await listModules(boot)).has(name)) return []
  const place = boot.modules.get(name)
  const found =
    place === undefined ? weighEffects(select(boot, 'module', name), topics) : conclude(place, undefined, [])
  return [{ kind: 'module', name, ...found }]
}

async function listModules({ files }: Boot): Promise<Set<string>> {
  return new Set((await files.read('/proc/modules', 'sysctl'))?.match(/^\w+/gm))
}

/**
 * undefined if the setting has the value of the kernel, now and after a boot.
 * @param isEarly its module is loaded before the boot applies sysctl.d
 */
function findSetting(
  setting: Sysctl,
  isEarly: boolean,
  boot: Boot,
): (Found & { readonly name?: string }) | undefined {
  const fits = ({ value }: BootValue): boolean =>
    value === setting.value || setting.alike?.includes(value) === true
  // The keys of IPVS only exist with its module.
  const loading = new Set([
    ofKeepalived,
    ...select(boot, 'module', 'ip_vs').flatMap(each => (each.isSure ? each.task : [])),
  ])
  const writes: Effect[] = select(boot, 'setting')
    .filter(({ name }) =>
      [setting.key, setting.alias, setting.ofInterface].some(key => key && matches(name, key)),
    )
    .map(each => (isEarly || loading.has(each.task) ? each : { ...each, isSure: false }))
  const running: Effect[] = writes.filter(({ obstacle }) => obstacle === undefined)
  const files: readonly Assignment[] = isEarly ? boot.assignments : []
  const possible: BootValue[] = predict(setting, files, running)
  const [good, bad] = [possible.find(fits), possible.find(each => !fits(each))]
  if (bad === undefined)
    return good?.place === undefined ? undefined : { effect: 'restored', place: good.place }
  if (good !== undefined) return doubtPlace(bad.place ?? good.place ?? '', topics)
  const word: string = setting.key.split('/').at(-1) ?? ''
  const [mention] = [word, swapSeparators(setting.key), ...(isEarly ? [] : ['ip_vs'])]
    .flatMap(each => select(boot, 'mention', each))
    .filter(each => !each.obstacle)
  const weaken = (found: Found): Found => (mention === undefined ? found : { ...found, effect: 'not found' })
  const prevented: Effect[] = writes.filter(({ obstacle }) => obstacle)
  for (const blocked of Map.groupBy(prevented, ({ task }) => task).values()) {
    const [fixed, ...others] = predict(setting, files, [...running, ...blocked])
    if (fixed && [fixed, ...others].every(fits))
      return weaken(conclude(fixed.place, blocked[0]?.obstacle, topics))
  }
  const early = predict(setting, boot.assignments, running).find(fits)
  if (early) return weaken(conclude(early.place, { reason: 'no module', name: 'ip_vs' }, topics))
  const whole = predict(setting, [...boot.assignments, ...boot.ofSysctlConf], running).find(fits)
  const isLinked: boolean = boot.assignments.some(({ place }) => place.includes('/99-sysctl.conf:'))
  if (whole && !isLinked) return conclude(whole.place, { reason: 'not read', name: sysctlConf }, topics)
  if (bad.place === undefined) return mention ? weighEffects([mention], topics) : notFound(topics)
  const obstacle = { reason: 'other value', name: bad.place, detail: bad.value } as const
  return { name: swapSeparators(bad.key), ...weaken(conclude(bad.place, obstacle, topics)) }
}

/** All values that the setting may have after a boot. Scripts run after sysctl.d, but in any order. */
function predict(setting: Sysctl, files: readonly Assignment[], writes: readonly Effect[]): BootValue[] {
  const { key, alias = key, ofInterface, initial } = setting
  const read = (keys: readonly string[], before: BootValue): BootValue[] => {
    const ofTasks = new Map<string, BootValue[]>()
    let isReplaced = false
    for (const { name, value = '', place, task, isSure } of writes) {
      if (!keys.some(each => matches(name, each))) continue
      const numbers: string = readNumbers(value, initial.split(' ').length) ?? '-1'
      const written: BootValue = { key: before.key, value: numbers, place }
      ofTasks.set(task, isSure ? [written] : [...(ofTasks.get(task) ?? []).slice(-9), written])
      isReplaced ||= isSure
    }
    return [...ofTasks.values(), isReplaced ? [] : [before]].flat().slice(-50)
  }
  const general: BootValue[] = read(
    [key, alias],
    readFiles(key, setting, files) ?? readFiles(alias, setting, files) ?? { key, value: initial },
  )
  if (ofInterface === undefined) return general
  // An interface inherits the default when it appears.
  const inherited =
    readFiles(ofInterface, setting, files) ?? readFiles(key.replace('/all/', '/default/'), setting, files)
  const own: BootValue[] = read([ofInterface], { value: initial, ...inherited, key: ofInterface })
  return general.flatMap(one => own.map(other => (Number(other.value) > Number(one.value) ? other : one)))
}

function readFiles(key: string, { initial }: Sysctl, files: readonly Assignment[]): BootValue | undefined {
  const { value: written = '', place } = findAssignment(key, files, matches) ?? {}
  const value = readNumbers(written, initial.split(' ').length)
  return value === undefined ? undefined : { key, value, place }
}
