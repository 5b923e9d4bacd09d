/**
 * Plans shell commands that move the addresses of allowed_hosts in our generated NRPE files (`isOurs`) into the last such line of
 * the administrator ("the site"). Our lines then become comments.
 * Up to NRPE 4.1 each line adds to the list. Since 4.2 it replaces the list, so our line would lock out other monitoring hosts.
 */

import { isInSubnet, parseNetwork } from '@lvs/host/addresses'
import { nrpeLineBytes } from '@lvs/objects/write'
import { joinWords, quoteWord } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { NrpeLine } from '#agent/nrpe-lines.ts'
import type { AccessProblem } from './problem.ts'

export interface AllowedHostsPlan {
  readonly problems: readonly AccessProblem[]
  /** Empty if nothing is missing, or if the site's line has no room. */
  readonly commands: readonly string[]
  /** The addresses that the commands add, and the site's file that gets them. */
  readonly addition?: { readonly path: string; readonly addresses: readonly string[] } | undefined
}

export function isAllowedHosts(line: string): boolean {
  return /^\s*allowed_hosts=\s*\S/.test(line)
}

export function planAllowedHosts(lines: readonly NrpeLine[]): AllowedHostsPlan {
  const { ours = [], theirs = [] } = Object.groupBy(
    lines.filter(({ content }) => isAllowedHosts(content)),
    ({ isOurs }) => (isOurs ? 'ours' : 'theirs'),
  )
  const last: NrpeLine | undefined = theirs.at(-1)
  // Without any such line, NRPE answers all hosts. So ours stays if it is the only one.
  if (last === undefined) return { problems: [], commands: [] }
  const files: string[] = uniq(ours.map(({ path }) => path))
  const problems: AccessProblem[] = files.map(path => ({
    text: `${path} has its own allowed_hosts`,
    effect: 'That line can lock out other monitoring hosts. Restart NRPE after the commands.',
  }))
  const commands: string[] = files.map(path =>
    editFile(path, String.raw`s/^\s*allowed_hosts=/#allowed_hosts=/`),
  )
  const addresses: string[] = listOurAddresses(lines).filter(each => !allows(last, each))
  if (addresses.length === 0) return { problems, commands }
  const { path, number } = last
  const text = `allowed_hosts in ${path} lacks ${joinWords(addresses)}`
  const suffix = `,${addresses.join(',')}`
  if (Buffer.byteLength(last.content + suffix) > nrpeLineBytes) {
    const effect = `NRPE reads only ${nrpeLineBytes} bytes of a line: shorten line ${number}, for example with networks.`
    return { problems: [{ text, effect }, ...problems], commands: [] }
  }
  const append: string = editFile(path, String.raw`${number}{/^\s*allowed_hosts=/s|\s*$|${suffix}&|}`)
  return {
    problems: [{ text, effect: 'Restart NRPE after the commands.' }, ...problems],
    commands: [append, ...commands],
    addition: { path, addresses },
  }
}

/** Returns the monitoring hosts that our files name, also in a line that is a comment by now. */
export function listOurAddresses(lines: readonly NrpeLine[]): string[] {
  const ours = lines.filter(({ content, isOurs }) => isOurs && /^(?:#|\s*)allowed_hosts=/.test(content))
  return uniq(ours.flatMap(listEntries)).filter(each => /^[\w.:/-]+$/.test(each))
}

function listEntries({ content }: NrpeLine): string[] {
  return content.replace(/^[^=]*=|\s/g, '').split(',')
}

function allows(line: NrpeLine, address: string): boolean {
  return listEntries(line).some(entry => {
    const range = parseNetwork(entry)
    return entry === address || (range !== undefined && isInSubnet(address, range.network, range.prefix))
  })
}

function editFile(path: string, script: string): string {
  return `sed -i --follow-symlinks ${quoteWord(script)} ${quoteWord(path)}`
}
