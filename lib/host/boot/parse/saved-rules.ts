/** Parses the hand-written files and commands for iptables that a host loads at boot. */

import { parseIptablesSave } from '#firewall/parse/iptables.ts'
import type { Ruleset } from '#firewall/ruleset.ts'

/** The chains of iptables by their tables, each with its policy and its rules. */
type Tables = Map<string, Map<string, { policy: string; rules: string[] }>>

/** The first line of a text that adds to the earlier rules instead of replacing them. */
export const keepRules = '# --noflush\n'

const builtIn = /^(?:PREROUTING|INPUT|FORWARD|OUTPUT|POSTROUTING)$/

/**
 * Builds the ruleset that results from applying `texts` in order.
 * Each is a file for iptables-restore, or the arguments of a call of iptables. undefined if a line is unknown or invalid.
 */
export function joinSavedIptables(texts: readonly string[], family: 4 | 6): Ruleset | undefined {
  const tables: Tables = new Map()
  for (const text of texts) {
    let open: string | undefined
    for (const raw of text.split('\n').map(line => line.trim().replace(/^\[\d+:\d+\] /, ''))) {
      if (raw === '' || raw.startsWith('#')) continue
      if (raw.startsWith('*')) {
        open = raw.slice(1)
        if (!text.startsWith(keepRules)) tables.delete(open)
      } else if (raw === 'COMMIT') open = undefined
      else if (!applyLine(raw, open ?? 'filter', tables)) return undefined
    }
    if (open !== undefined) return undefined
  }
  const saved: string[] = [...tables].flatMap(([table, chains]) => [
    `*${table}`,
    ...[...chains].map(([name, { policy }]) => `:${name} ${policy}`),
    ...[...chains].flatMap(([name, { rules }]) => rules.map(rule => `-A ${name} ${rule}`)),
    'COMMIT',
  ])
  return parseIptablesSave(`${saved.join('\n')}\n`, family)
}

/** Applies one line to the tables. Returns false if the line is unknown, adds to a missing chain, or has a port without -p. */
function applyLine(raw: string, defaultTable: string, tables: Tables): boolean {
  const line: string = raw
    .replace(/(?:^| )(?:-t \w+|-w|--wait)(?= |$)/g, '')
    .replace(/--set-mark (\w+)$/, '--set-xmark $1')
    .replace(/^:(\S+) (\S+).*/, '-P $1 $2')
    .trim()
  const [, verb, name = '', rest = ''] = /^-([AINPFXZ])(?: (\S+))?(?: (.*))?$/.exec(line) ?? []
  const chains = tables.getOrInsert(/(?:^| )-t (\w+)/.exec(raw)?.[1] ?? defaultTable, new Map())
  if (verb === 'F') for (const [each, chain] of chains) if (name === '' || name === each) chain.rules = []
  if (verb === undefined || 'FXZ'.includes(verb)) return verb !== undefined
  if ('AI'.includes(verb) && !builtIn.test(name) && !chains.has(name)) return false
  const chain = chains.getOrInsert(name, { policy: builtIn.test(name) ? 'ACCEPT' : '-', rules: [] })
  const [, position = '1', rule = ''] = /^(?:(\d+) )?(.*)/.exec(rest) ?? []
  if (verb === 'P') chain.policy = rest
  if (verb === 'A') chain.rules.push(rule)
  if (verb === 'I') chain.rules.splice(Number(position) - 1, 0, rule)
  return !/--[ds]ports? /.test(rule) || /-p /.test(rule)
}
