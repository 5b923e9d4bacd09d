import type { Deadline } from '@lvs/plugin'
import { unique } from '#core/lists.ts'
import { type NftReading, parseNftRuleset } from '#parsers/firewall/parse-nft.ts'
import { type Outcome, success } from '../outcome.ts'
import { askFilterProgram, type FirewallProbes } from './filter-program.ts'

/** What one call of nft has printed. */
export interface Listing extends NftReading {
  readonly command: string
  readonly isWhole: boolean
}

/** With more tables of its own, the check asks nft for all rules at once. */
const tableLimit = 4

/**
 * nft needs 6 KB of memory for each rule that it prints, ten times as much as iptables-save. So on a host with rules of iptables,
 * this lists only the chains. A sudoers file may allow nothing but the whole ruleset, so the check falls back to that.
 */
export async function listNft(probes: FirewallProbes, deadline: Deadline): Promise<Outcome<Listing>> {
  const chains = await askNft('chains', probes, deadline)
  const isEnough = chains.ok
    ? chains.value.foreign.length > 0 || chains.value.hooked.length === 0
    : chains.kind === 'timeout'
  return isEnough ? chains : askNft('ruleset', probes, deadline)
}

/**
 * The listings with the rules that iptables-save has not shown.
 * @param shown chains such as `ip filter INPUT`
 */
export async function completeNft(
  first: Listing,
  shown: ReadonlySet<string>,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<readonly Listing[]>> {
  if (first.isWhole) return success([first])
  const unread = first.hooked.filter(({ table, name }) => !shown.has(`${table} ${name}`))
  const tables = unique(unread.map(({ table }) => table))
  if (tables.length === 0) return success([first])
  // nft joins its arguments to a script, so a name with other characters could be a command.
  if (tables.length <= tableLimit && tables.every(table => /^\w+ [a-z][\w-]*$/i.test(table))) {
    const answers = await Promise.all(tables.map(table => askNft(`table ${table}`, probes, deadline)))
    if (answers.every(each => each.ok)) return success(answers.map(({ value }) => value))
  }
  const whole = await askNft('ruleset', probes, deadline)
  return whole.ok ? success([whole.value]) : whole
}

async function askNft(
  subject: string,
  probes: FirewallProbes,
  deadline: Deadline,
): Promise<Outcome<Listing>> {
  const words = ['nft', '-j', 'list', ...subject.split(' ')]
  const read = await askFilterProgram(words, parseNftRuleset, probes, deadline)
  if (!read.ok) return read
  return success({ ...read.value, command: words.join(' '), isWhole: subject === 'ruleset' })
}
