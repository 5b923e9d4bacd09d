import type { SceneName } from './scenes.ts'

/** The plugins of monitoring-plugins that our checks can replace. */
export type Peer = 'check_http' | 'check_curl' | 'check_tcp' | 'check_icmp' | 'check_ping'

/** One call of our check and of these peers. The test runs the peers, so their results are not written here. */
export interface Case {
  readonly peers: readonly Peer[]
  readonly scene: SceneName
  /** The command line. `{port}` and the names of files in braces come from the scene. */
  readonly words: string
}

/** The name of a case in the differences: `https: -I 127.0.0.1 -p {port} -C 30,14`. */
export function idOf({ scene, words }: Case): string {
  return `${scene}: ${words}`
}

/** The words of a command line, with single quotes as in a shell. */
export function splitWords(words: string): string[] {
  return [...words.matchAll(/'([^']*)'|\S+/g)].map(([whole, quoted]) => quoted ?? whole)
}

/** Our check that replaces a peer, with the option that it needs in addition. */
export function ourCommand(peer: Peer): readonly [name: string, ...choice: string[]] {
  if (peer === 'check_tcp') return ['check_vip_service', '--tcp']
  return [peer === 'check_http' || peer === 'check_curl' ? 'check_vip_service' : 'check_vip_ping']
}

/** One case for each line. */
export function call(peers: readonly Peer[], scene: SceneName, lines: readonly string[]): Case[] {
  return lines.map(words => ({ peers, scene, words }))
}

export function httpCall(scene: SceneName, ...lines: readonly string[]): Case[] {
  return call(['check_http', 'check_curl'], scene, lines)
}

/** The same, with the address and the port of the scene. */
export function httpAt(scene: SceneName, ...lines: readonly string[]): Case[] {
  return httpCall(scene, ...lines.map(line => `-I 127.0.0.1 -p {port} ${line}`.trim()))
}

export function tcpCall(scene: SceneName, ...lines: readonly string[]): Case[] {
  return call(['check_tcp'], scene, lines)
}

export function tcpAt(scene: SceneName, ...lines: readonly string[]): Case[] {
  return tcpCall(scene, ...lines.map(line => `-H 127.0.0.1 -p {port} ${line}`.trim()))
}
