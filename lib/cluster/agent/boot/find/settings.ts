import type { Line } from '../../../../parsers/host/boot/script.ts'
import {
  type Assignment,
  findAssignment,
  readNumbers,
  swapSeparators,
  toPath,
} from '../../../../parsers/host/boot/sysctl-files.ts'
import { matches } from '../../../../probe/files/glob.ts'
import type { Boot } from '../../../../probe/host/boot/boot.ts'
import type { Source } from '../../../../probe/host/boot/source.ts'
import { sysctlConf } from '../../../../probe/host/boot/sysctl.ts'
import type { Need } from '../../../wire/boot.ts'
import type { Roles } from '../roles.ts'
import { conclude, type Found, matching, search } from '../search.ts'
import { listSettings, type Setting } from './needed-settings.ts'

const topics = ['sysctl', 'scripts', 'units'] as const
const appliesAll = /\bsysctl (?:-\w+ )*--system|systemd-sysctl --prefix/
const appliesOne = /\bsysctl (?:-\w+ )*(?:-\w*p|--load|--system)\b(?! \/)/
const ofNetworkd =
  /^(?:IP(?:v[46])?Forward(?:ing)?=(?:yes|true|1|on|ipv[46])|IPMasquerade=(?!no|false))|<masquerade/

/** The value of a key after a boot. Without a place, it is that of the kernel. */
interface Value {
  readonly key: string
  readonly value: string
  readonly place?: string
}

export async function findSettings(roles: Roles, boot: Boot): Promise<(Need & Found)[]> {
  const isBuiltIn: boolean = !(await listModules(boot)).has('ip_vs')
  const isEarly: boolean =
    isBuiltIn || boot.hasUdevRule || boot.modules.keys().some(name => /^(?:ip_vs|xt_ipvs)/.test(name))
  const facts = (await listSettings(roles, boot)).flatMap(setting => {
    const found = findSetting(setting, !setting.key.includes('/vs/') || isEarly, boot)
    return found === undefined
      ? []
      : { kind: 'setting' as const, name: swapSeparators(setting.key), value: setting.value, ...found }
  })
  return [...new Map(facts.map(each => [JSON.stringify(each), each])).values()]
}

/** keepalived loads ip_vs, and IPVS its schedulers. But nothing loads the helper for FTP. */
export async function findModules({ director }: Roles, boot: Boot): Promise<(Need & Found)[]> {
  const name = 'ip_vs_ftp'
  if (!director?.model.virtualServers.length || !(await listModules(boot)).has(name)) return []
  const place = boot.modules.get(name)
  const found =
    place === undefined
      ? search(boot, matching(/\bmodprobe .*\bip.vs.ftp\b/), topics)
      : conclude(place, undefined, [])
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
  setting: Setting,
  isEarly: boolean,
  boot: Boot,
): (Found & { readonly name?: string }) | undefined {
  const fits = ({ value }: Value): boolean =>
    value === setting.value || setting.alike?.includes(value) === true
  const running: Source[] = boot.sources.filter(({ obstacle }) => obstacle === undefined)
  const runs = (command: RegExp): boolean => running.some(each => matching(command)(each) !== undefined)
  const files = [
    ...(isEarly || runs(appliesAll) ? boot.assignments : []),
    ...(runs(appliesOne) ? boot.ofSysctlConf : []),
  ]
  const after: Value = predict(setting, files, running)
  if (fits(after)) return after.place === undefined ? undefined : { effect: 'restored', place: after.place }
  const forwards = /forward/.test(setting.key) ? findForwarding(boot) : undefined
  if (forwards !== undefined) return forwards
  for (const source of boot.sources.filter(({ obstacle }) => obstacle !== undefined)) {
    const fixed: Value = predict(setting, files, [...running, source])
    if (fits(fixed)) return conclude(fixed.place, source.obstacle, topics)
  }
  const early: Value = predict(setting, boot.assignments, running)
  if (fits(early)) return conclude(early.place, { reason: 'no module', name: 'ip_vs' }, topics)
  const whole: Value = predict(setting, [...boot.assignments, ...boot.ofSysctlConf], running)
  const isLinked: boolean = boot.assignments.some(({ place }) => place.includes('/99-sysctl.conf:'))
  if (fits(whole) && !isLinked) return conclude(whole.place, { reason: 'not read', name: sysctlConf }, topics)
  if (after.place === undefined) return { effect: 'not found', topics }
  const obstacle = { reason: 'other value', name: after.place, detail: after.value } as const
  return { name: swapSeparators(after.key), ...conclude(after.place, obstacle, topics) }
}

/** These programs switch forwarding on. */
function findForwarding(boot: Boot): Found | undefined {
  const place = boot.services.started.get('docker.service')?.path
  const found: Found =
    place === undefined ? search(boot, matching(ofNetworkd), []) : { effect: 'restored', place }
  return found.effect === 'restored' ? found : undefined
}

function predict(setting: Setting, files: readonly Assignment[], scripts: readonly Source[]): Value {
  const { key, alias, ofInterface, initial } = setting
  const read = (path: string | undefined): Value | undefined =>
    path === undefined ? undefined : (readScripts(path, setting, scripts) ?? readFiles(path, setting, files))
  const general: Value = read(key) ?? read(alias) ?? { key, value: initial }
  if (ofInterface === undefined) return general
  // An interface inherits the default when it appears.
  const own = read(ofInterface) ?? readFiles(key.replace('/all/', '/default/'), setting, files)
  return own !== undefined && Number(own.value) > Number(general.value)
    ? { ...own, key: ofInterface }
    : general
}

function readFiles(key: string, { initial }: Setting, files: readonly Assignment[]): Value | undefined {
  const { value: written = '', place } = findAssignment(key, files, matches) ?? {}
  const value = readNumbers(written, initial.split(' ').length)
  return value === undefined ? undefined : { key, value, place }
}

const writes = new WeakMap<Source, readonly Required<Value>[]>()

/** Scripts run after sysctl.d. They have branches, so only a value that the cluster needs counts. */
function readScripts(
  key: string,
  { value, alike = [] }: Setting,
  scripts: readonly Source[],
): Value | undefined {
  const found = scripts
    .values()
    .flatMap(source => writes.getOrInsertComputed(source, ({ lines }) => lines.flatMap(listWrites)))
    .find(each => (each.value === value || alike.includes(each.value)) && matches(each.key, key))
  return found && { ...found, key }
}

/** `echo 1 >/proc/sys/KEY`, `sysctl -w KEY=1`, or a line of a file for `sysctl -p`. A variable in the key stands for any name. */
function listWrites({ text, place }: Line): Required<Value>[] {
  if (!text.includes('net')) return []
  const plain: string = text.replace(/\$\{?\w+\}?/g, '*')
  const echoed = [
    ...plain.matchAll(/echo (?:-n )?(\d+(?: \d+)?) ?(?:>>?|\| ?(?:sudo )?tee) ?\/proc\/sys\/([\w./*-]+)/g),
  ]
  const assigned = [...plain.matchAll(/(?:^| )(net[./][\w./*-]+) ?= ?(\d+(?: \d+(?![>\d]))?)/g)]
  return [
    ...echoed.map(([, value = '', key = '']) => ({ key, value, place })),
    ...assigned.map(([, name = '', value = '']) => ({ key: toPath(name), value, place })),
  ]
}
