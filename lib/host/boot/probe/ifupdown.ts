/** Follows what ifupdown does at boot: the stanzas of its interfaces file and their scripts. */

import { posix } from 'node:path'
import { networkDirectories } from '#system/systems.ts'
import { addAddress, addGateway, type BootChange, makeInterface, raiseInterface } from '../parse/commands.ts'
import { type BootFileLine, listLines } from '../parse/lines.ts'
import { listStanzas, type Stanza } from '../parse/network-files.ts'
import type { BootCall, Programs } from './call.ts'
import type { BootOrigin, Obstacle } from './effect.ts'
import type { BootFiles } from './files.ts'
import { usualPath } from './start-unit.ts'

const directory: string = networkDirectories.ifupdown
/** Matches the file names that run-parts, `source-directory` and the cron of Debian accept. They skip all others. */
export const plainName = /\/[\w-]+$/

/**
 * Records what ifupdown sets up, as effects in `programs`. `hardware` are the interfaces that udev reports, for allow-hotplug.
 * `isSure` means that the boot certainly reaches a line, and an `obstacle` says why it does not run it.
 */
export async function startIfupdown(
  service: BootOrigin,
  hardware: readonly string[],
  programs: Programs,
): Promise<void> {
  const lines: BootFileLine[] = await readLines(`${directory}/interfaces`, programs.files, new Set())
  const defaults: string = (await programs.files.read('/etc/default/networking')) ?? ''
  const skipsSome: boolean = /^(?:CONFIGURE_INTERFACES="?no|EXCLUDE_INTERFACES="?\w)/m.test(defaults)
  const stanzas = skipsSome ? undefined : listStanzas(lines)
  if (stanzas === undefined)
    for (const { text, place } of lines) programs.effects.mention(text, { ...service, place })
  const hasLoopback: boolean = stanzas?.some(({ name }) => name === 'lo') ?? true
  const loopback: Stanza = {
    name: 'lo',
    method: 'loopback',
    place: service.place,
    options: [],
    start: 'auto',
  }
  // After a failure, ifup skips the other stanzas of this interface.
  const failed = new Set<string>()
  for (const stanza of [...(hasLoopback ? [] : [loopback]), ...(stanzas ?? [])]) {
    const { name, start, place } = stanza
    const isStarted: boolean =
      start === 'auto' || name === 'lo' || (start !== undefined && hardware.includes(name))
    const manual: Obstacle | undefined =
      start === undefined && !isStarted ? { reason: 'not automatic', name, detail: 'ifupdown' } : undefined
    const isSure: boolean = service.isSure && (isStarted || manual !== undefined) && !failed.has(name)
    if (
      !(await followIfup(
        stanza,
        { ...service, place, isSure, obstacle: service.obstacle ?? manual },
        programs,
      ))
    )
      failed.add(name)
  }
}

async function readLines(path: string, files: BootFiles, seen: Set<string>): Promise<BootFileLine[]> {
  const lines: BootFileLine[][] = []
  seen.add(path)
  for (const line of listLines((await files.read(path, 'network')) ?? '', path)) {
    lines.push([line])
    const [, isFolder, name] = /^source(-directory)? (\S+)/.exec(line.text) ?? []
    if (name === undefined) continue
    const pattern: string = posix.resolve(posix.dirname(path), name, isFolder ? '*' : '')
    for (const each of await files.expand(pattern, 'network'))
      if (!seen.has(each) && (!isFolder || plainName.test(each)))
        lines.push(await readLines(each, files, seen))
  }
  return lines.flat()
}

/** Follows ifup for one stanza. Returns true if all its steps certainly succeed. */
async function followIfup(
  { name, method, options }: Stanza,
  origin: BootOrigin,
  programs: Programs,
): Promise<boolean> {
  const select = (keyword: RegExp): BootFileLine[] =>
    options.flatMap(({ text, place }) => {
      const [first = '', ...words] = text.split(' ')
      return keyword.test(first) ? { text: words.join(' '), place } : []
    })
  const variables = {
    PATH: usualPath,
    IFACE: name,
    LOGICAL: name,
    METHOD: method,
    MODE: 'start',
    ADDRFAM: 'inet',
  }
  const call: BootCall = { ...origin, environment: new Map(Object.entries(variables)), depth: 0 }
  let isSure: boolean = origin.isSure
  const runAll = async (keyword: RegExp, hooks: string): Promise<void> => {
    for (const { text, place } of select(keyword))
      isSure = (await programs.runLine(text, { ...call, place, isSure })) === true && isSure

    for (const path of await programs.files.expand(`${directory}/${hooks}/*`, 'scripts')) {
      const dotted: Obstacle | undefined = plainName.test(path)
        ? undefined
        : { reason: 'dotted name', name: path }
      if (packageHooks.test(path)) continue
      const own: BootCall = { ...call, isSure, obstacle: call.obstacle ?? dotted }
      const status = await programs.run([path], own, 'kernel')
      // ifup ends at the first script that fails.
      if (dotted === undefined && (await programs.testFile('-x', path))) isSure &&= status === true
    }
  }
  await runAll(/^pre-up$/, 'if-pre-up.d')
  const helpers = await programs.files.list(`${directory}/if-pre-up.d`)
  const isMade: boolean =
    /^[^:]+\.\d+$/.test(name) ||
    Object.entries(helperOptions).some(
      ([helper, keyword]) => helpers.includes(helper) && select(keyword).length > 0,
    )
  if (isMade) programs.apply([makeInterface(name)], { ...origin, isSure })
  programs.apply([raiseInterface(name)], { ...origin, isSure })
  if (method === 'dhcp') programs.apply([{ kind: 'lease', name }], { ...origin, isSure })
  const addresses: BootFileLine[] = select(/^address$/)
  for (const { text, place } of addresses) {
    const changes: BootChange[] = method === 'static' && addresses.length === 1 ? addAddress(text, name) : []
    if (changes.length === 0) programs.effects.mention(text, { ...origin, place })
    isSure = programs.apply(changes, { ...origin, place, isSure }) === true && isSure
  }
  for (const { text, place } of select(/^gateway$/))
    programs.apply(addGateway(text), { ...origin, place, isSure: isSure && method === 'static' })
  isSure &&= programs.devices.has(name.split(':')[0] ?? '') && (method !== 'static' || addresses.length > 0)
  await runAll(/^(?:post-)?up$/, 'if-up.d')
  return isSure
}

/** The scripts in if-pre-up.d that create an interface, each with the option of a stanza that makes it do so. */
const helperOptions: Readonly<Record<string, RegExp>> = {
  bridge: /^bridge[-_]ports$/,
  ifenslave: /^bond[-_](?:slaves|mode)$/,
  vlan: /^vlan[-_]raw[-_]device$/,
}
/** The hook scripts of packages. They only set what a stanza specifies, or notify their daemon. */
const packageHooks =
  /\/(?:bridge|ifenslave|vlan|ip|ethtool|resolved|000resolvconf|chrony|ntpsec-ntpdate|postfix|openssh-server|wpasupplicant)$/
