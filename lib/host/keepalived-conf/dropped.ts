/**
 * Finds out whether the parsed keepalived.conf may lack a VIP or a server, because of a mistake in the file or a difference
 * between versions.
 */

import { type ConfigRule, losesBlocks } from './config-rule.ts'
import { findPasted } from './file/pasted.ts'
import type { Model } from './model.ts'
import { readConfig, readConfigOf } from './read.ts'
import { type ParserRule, parserRules } from './rules.ts'
import type { ConfigFiles } from './sources.ts'
import { oldestVersion } from './version.ts'

/**
 * The mistakes that may remove a VIP, a virtual server or a real server from the model, although the author of the file has
 * meant it.
 */
const dropping: readonly ParserRule[] = [
  'vip-refused',
  'vrrp-block-refused',
  'invalid-virtual-server',
  'invalid-real-server',
  'invalid-group-entry',
  'no-real-servers',
  'family-mismatch',
  'unknown-group',
  'group-family',
]

function mayDrop(rule: ParserRule): boolean {
  // The rules that lose whole blocks spread `losesBlocks`, so they all share this one array.
  const { explains }: ConfigRule = parserRules[rule]
  return dropping.includes(rule) || explains === losesBlocks.explains
}

/**
 * Returns a warning about the first mistake that may drop a VIP or a server, with its position.
 * It does not quote the line, which may contain a secret.
 */
export function describeDropped(files: ConfigFiles): string | undefined {
  const marks = readConfigOf(files).diagnostics.flatMap(({ rule, mark }) => (mayDrop(rule) && mark) || [])
  const { main, includes } = files.sources
  const all = [main, ...includes.values()].flat()
  // `grant` marks a file that this user may not read. What seems to be missing may be in that file.
  if (all.some(({ grant }) => grant !== undefined)) return undefined
  const places = marks.slice(0, 10).map(({ file, line }) => {
    const text: string = all.find(({ path }) => path === file)?.text.split('\n', line)[line - 1] ?? ''
    return { place: `${file}:${line}`, pasted: findPasted(text).found[0]?.name }
  })
  // A lookalike (a pasted character that only looks like ASCII) comes first: it also causes mistakes in the lines before it.
  const first = places.find(({ pasted }) => pasted) ?? places[0]
  return (
    first &&
    `${first.place} contains ${first.pasted ?? 'a mistake'}, so this check may miss a VIP or a server: run check_keepalived_config on this file`
  )
}

/** Maximum number of lines of a file that is parsed a second time. */
const maxLines = 2_000

/** True if the oldest keepalived would find other VIPs or servers in these files, or if they are too long to test that. */
export function dependsOnVersion(files: ConfigFiles): boolean {
  const { model, parsed } = readConfigOf(files)
  if (parsed.lines > maxLines) return true
  const oldest = readConfig(files.sources, { configId: files.configId, version: oldestVersion })
  return formatAddresses(model) !== formatAddresses(oldest.model)
}

function formatAddresses({ instances, virtualServers }: Model): string {
  return JSON.stringify(
    [instances, virtualServers],
    ['vips', 'targets', 'realServers', 'protocol', 'address', 'first', 'last', 'port', 'fwmark'],
  )
}
