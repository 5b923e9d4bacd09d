/** Fixes that the next boot undoes. Each `keep…` function adds to such a fix the step that makes it last. */

import { type Action, fix, inspect, runCommand, untilReboot } from '@lvs/host/findings'
import type { BootStartBlocker } from '@lvs/host/system'
import { quoteWord } from '@lvs/plugin/text'

/** A name for sysctl, and its value. */
export type SysctlSetting = readonly [name: string, value: string | number]

export function commandToSet(settings: readonly SysctlSetting[]): string {
  const words = settings.map(([name, value]) => `${quoteWord(name)}=${quoteWord(String(value))}`)
  return `sysctl -w ${words.join(' ')}`
}

/** Returns the fix that sets these sysctls, with the step that makes them last. */
export function setSysctls(settings: readonly SysctlSetting[], text?: string): Action {
  const command: string = commandToSet(settings)
  return keepSysctls(text === undefined ? runCommand(command) : fix(text, command), settings)
}

export function keepSysctls(action: Action, settings: readonly SysctlSetting[]): Action {
  if (settings.length === 0) return action
  return untilReboot(action, fix('Write it into /etc/sysctl.d for the next boot', writeSettings(settings)))
}

export function keepModules(action: Action, names: readonly string[]): Action {
  return untilReboot(action, fix('Write it into /etc/modules-load.d for the next boot', writeModules(names)))
}

/** Adds the reminder to check the network settings, for a fix of addresses, routes or links. Each host has them in other files. */
export function keepNetwork(action: Action): Action {
  return untilReboot(action, inspect('Check the network settings too, because the next boot may undo this'))
}

/** Adds the reminder that the VIPs of a real server must return at the next boot. */
export function keepVips(action: Action): Action {
  return untilReboot(
    action,
    inspect('Check that a script or the network settings add each VIP at the next boot'),
  )
}

export function keepFilterRule(action: Action): Action {
  return untilReboot(action, fix('Change the saved rules too, because a reload or the next boot undoes this'))
}

/**
 * Returns the command that raises the limit of open files of a process fourfold, and to at least 4096: four times a tiny
 * limit would be reached again at once.
 */
export function raiseFileLimit(pid: number | string, limit: number): string {
  const raised: number = Math.max(4 * limit, 4096)
  return `prlimit --pid ${pid} --nofile=${raised}:${raised}`
}

/** The sysctl prefixes of modules. At a boot, these settings only exist if their module is loaded first. */
const moduleSettings = { ip_vs: 'net.ipv4.vs.', nf_conntrack: 'net.netfilter.nf_conntrack_' } as const

/** Returns a shell command that makes each boot set these sysctls. */
export function writeSettings(settings: readonly SysctlSetting[]): string {
  // These names sort after 99-sysctl.conf, so their lines win.
  const files = settings.map(
    ([name, value]): File => [`/etc/sysctl.d/99-zz-${toFileName(name)}.conf`, `${name} = ${value}`],
  )
  const modules = Object.entries(moduleSettings).filter(([, start]) =>
    settings.some(([name]) => name.startsWith(start)),
  )
  return writeFiles(...files, ...modules.map(([name]) => listModule(name)))
}

/** Returns a shell command that makes each boot load these kernel modules. */
export function writeModules(names: readonly string[]): string {
  return writeFiles(...names.map(listModule))
}

function listModule(name: string): File {
  return [`/etc/modules-load.d/${toFileName(name)}.conf`, name]
}

/** The path of a file to write, followed by its lines. */
export type File = readonly [path: string, ...lines: string[]]

/** Returns a shell command that writes these files. */
export function writeFiles(...files: readonly File[]): string {
  const commands: string[] = files.map(([path, ...lines]) => {
    // The echo of some shells reads options and backslashes.
    const isPlain: boolean = lines.length === 1 && !/^-|\\/.test(lines.join())
    return `${isPlain ? 'echo' : "printf '%s\\n'"} ${lines.map(quoteWord).join(' ')} > ${quoteWord(path)}`
  })
  return commands.join(' && ')
}

/** Replaces each character that is not safe in the name of a file. */
export function toFileName(name: string): string {
  return name.replace(/[^\w.-]/g, '-')
}

/** The command that starts a unit. If `unstarted` says that it is disabled or masked, the command also enables it. */
export function commandToStart(unit: string, unstarted: BootStartBlocker | undefined): string {
  const name: string = quoteWord(unit)
  if (unstarted === undefined) return `systemctl start ${name}`
  return `${unstarted === 'masked' ? `systemctl unmask ${name} && ` : ''}systemctl enable --now ${name}`
}
