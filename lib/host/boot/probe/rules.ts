/** Finds the firewall rules that a boot loads: from iptables, nftables, netfilter-persistent, ufw and firewalld. */

import { posix } from 'node:path'
import { parseEnvironmentFile } from '#system/parse/service-unit.ts'
import { unknown } from '../parse/expand-word.ts'
import { keepRules } from '../parse/saved-rules.ts'
import { parseSysctlFile } from '../parse/sysctl-files.ts'
import type { BootCall, BootCommandStatus, Programs } from './call.ts'
import type { BootOrigin } from './effect.ts'

const families = [
  { program: 'iptables', version: '4', suffix: '' },
  { program: 'ip6tables', version: '6', suffix: '6' },
] as const

/**
 * Records the firewall rules that a command loads. Returns undefined for any other command.
 * `status` is its success, or undefined if that is unknown. A call with an `obstacle` is one that the boot does not run.
 */
export async function loadRules(
  name: string,
  words: readonly string[],
  call: BootCall,
  programs: Programs,
): Promise<{ status: BootCommandStatus } | undefined> {
  const line: string = words.join(' ')
  const [, tool = '', restores] = /^(ip6?tables|nft)(-restore)?$/.exec(name) ?? []
  const [, ofRedHat] = /^\/usr\/libexec\/iptables\/(ip6?tables)\.init$/.exec(name) ?? []
  if (tool === 'nft' && /^-f \S+$/.test(line))
    return { status: await loadNft(words[1] ?? '', call, programs) }
  if (restores)
    await loadFile(tool, call.input ?? words.at(-1) ?? '', call, programs, /-n\b|--noflush/.test(line))
  else if (tool !== '') addRules(tool, line.includes(unknown) ? undefined : line, call, programs)
  else if (line !== 'start' && line !== 'start quiet') return undefined
  else if (ofRedHat) addRules(ofRedHat, undefined, call, programs)
  else if (name.endsWith('/ufw-init')) await loadUfw(call, programs)
  else if (name !== 'netfilter-persistent') return undefined
  else {
    const plugins = await programs.files.list('/usr/share/netfilter-persistent/plugins.d')
    for (const { program, version } of families)
      if (plugins.some(plugin => plugin.endsWith(`-ip${version}tables`)))
        await loadFile(program, `/etc/iptables/rules.v${version}`, call, programs)
  }
  return { status: tool === 'nft' ? undefined : true }
}

/** Records that a program loads rules. `text` is undefined if the agent does not know them. */
function addRules(
  program: string,
  text: string | undefined,
  origin: BootOrigin,
  { effects }: Programs,
): void {
  effects.add([{ kind: 'rules', name: program, value: text }], origin)
}

/** Reads a file with rules. An unreadable one is only reported, under the topic `firewall`, if the boot loads it. */
function read(path: string, { obstacle }: BootOrigin, { files }: Programs): Promise<string | undefined> {
  return files.read(path, obstacle === undefined ? 'firewall' : undefined)
}

async function loadFile(
  program: string,
  path: string,
  origin: BootOrigin,
  programs: Programs,
  isNoflush = false,
): Promise<void> {
  const exists: BootCommandStatus = await programs.testFile('-e', path)
  if (exists === false) return
  const text = await read(path, origin, programs)
  const known = exists && text !== undefined ? `${isNoflush ? keepRules : ''}${text}` : undefined
  addRules(program, known, { ...origin, place: path }, programs)
}

async function loadNft(path: string, origin: BootOrigin, programs: Programs): Promise<BootCommandStatus> {
  if ((await programs.testFile('-e', path)) === false) return false
  const text = await readWithIncludes(path, origin, programs, 0)
  const { limitedProbes: probes, deadline } = programs.files
  // One mistake makes nft reject the whole file. `nft --check` finds syntax errors without root too.
  const tested =
    text === undefined ? undefined : await probes.command('nft', ['--check', '--file', path], deadline)
  const isRefused: boolean = tested?.ok === true && /Error: (?!.*not permitted)/.test(tested.value.stderr)
  const obstacle = origin.obstacle ?? (isRefused ? ({ reason: 'skipped', name: path } as const) : undefined)
  addRules('nft', text, { ...origin, place: path, obstacle }, programs)
  return text === undefined ? undefined : !isRefused
}

async function readWithIncludes(
  path: string,
  origin: BootOrigin,
  programs: Programs,
  depth: number,
): Promise<string | undefined> {
  const text = depth < 4 ? await read(path, origin, programs) : undefined
  const parts: (string | undefined)[] = []
  for (const [at, part] of (text?.split(/^[ \t]{0,40}include "([^"\n]+)"/m) ?? []).entries())
    if (at % 2 === 0) parts.push(part)
    else
      for (const each of await programs.files.expand(posix.resolve('/etc', part), 'firewall'))
        parts.push(await readWithIncludes(each, origin, programs, depth + 1))
  return text === undefined || parts.includes(undefined) ? undefined : parts.join('\n')
}

/** Records the rules of ufw, joined as ufw-init-functions joins its files. */
async function loadUfw(call: BootCall, programs: Programs): Promise<void> {
  const texts = [
    await read('/etc/default/ufw', call, programs),
    await read('/etc/ufw/ufw.conf', call, programs),
  ]
  const settings = parseEnvironmentFile(texts.join('\n'))
  const isEnabled: boolean = /^(?:yes|YES)$/.test(settings.get('ENABLED') ?? '')
  const obstacle =
    call.obstacle ?? (isEnabled ? undefined : ({ reason: 'skipped', name: 'ufw.service' } as const))
  const origin: BootOrigin = { ...call, place: '/etc/ufw/user.rules', obstacle }
  for (const { program, suffix } of families) {
    for (const name of ['before', 'after', 'user'])
      await loadFile(program, `/etc/ufw/${name}${suffix}.rules`, origin, programs, true)
    const joints: string[] = ['INPUT', 'FORWARD', 'OUTPUT'].map(chain => {
      const [before, user] = ['before', 'user'].map(each => `ufw${suffix}-${each}-${chain.toLowerCase()}`)
      const policy: string = settings.get(`DEFAULT_${chain}_POLICY`) === 'ACCEPT' ? 'ACCEPT' : 'DROP'
      return `-N ${before}\n-A ${chain} -j ${before}\n-A ${before} -j ${user}\n-P ${chain} ${policy}`
    })
    addRules(program, joints.join('\n'), origin, programs)
  }
  const path: string = settings.get('IPT_SYSCTL') ?? ''
  programs.assign(parseSysctlFile((await programs.readLasting(path, origin)) ?? '', path), origin)
}

/** Records the direct rules of firewalld. It makes all others from its zones. */
export async function loadFirewalld(origin: BootOrigin, programs: Programs): Promise<void> {
  const place = '/etc/firewalld/direct.xml'
  const text: string = (await read(place, origin, programs))?.replace(/<!--.{0,2000}?-->/gs, '') ?? ''
  for (const [, names = '', rule] of text.matchAll(/<rule ([^>]{1,200})>([^<]{1,1000})</g)) {
    const [ipv, table, chain] = ['ipv', 'table', 'chain'].map(
      key => new RegExp(`${key}="(\\w+)"`).exec(names)?.[1],
    )
    const program: string = ipv === 'ipv6' ? 'ip6tables' : 'iptables'
    if (table === 'mangle') addRules(program, `-t mangle -A ${chain} ${rule}`, { ...origin, place }, programs)
  }
}
