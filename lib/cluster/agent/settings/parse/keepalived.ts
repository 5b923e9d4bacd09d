/**
 * Converts the lines of keepalived.conf into settings, which the monitoring host compares between hosts and between runs.
 * Of each line, only the beginning `shown` may leave this host. The `whole` value may have a secret, so it becomes a checksum.
 */

import { formatEndpoint, parseAddress } from '@lvs/host/addresses'
import { omission, type Setting, withChecksum } from '@lvs/host/data'
import { listFiles, type ReadConfig, type Sources } from '@lvs/host/keepalived-conf'
import { listPublicLines, type PublicLine } from '#wire/description/public-lines.ts'

/** The keywords whose values normally differ between directors. */
const ofOneDirector: RegExp =
  /^(?:priority|state|nopreempt|preempt_delay|router_id|notification_email_from|smtp_helo_name)$/

/** Matches a script that only tests a process or a unit. Its arguments are no secrets, so they may be shown. */
const testsProcess: RegExp =
  /^[a-z/]*\b(?:killall|pkill|pgrep|pidof|systemctl is-active)(?: -(?:[0qx]|-quiet))* [\w.-]+$/

export function listKeepalivedSettings({ parsed }: ReadConfig, sources: Sources): Setting[] {
  return [...listPublicLines(parsed.trees).flatMap(toSettings), ...listUnknownLines(parsed, sources)]
}

function toSettings(line: PublicLine): Setting[] {
  const { keyword: name, shown, whole, mark, block } = line
  // These blocks are flattened. The lines of a list, such as VIPs, get its keyword. keepalived joins all global_defs blocks.
  if (shown === '' && block !== undefined && (name === 'global_defs' || block[0]?.keyword === ''))
    return block.flatMap(publicLine => toSettings({ ...publicLine, keyword: publicLine.keyword || name }))
  const value: string = shown === whole ? joinEndpoint(name, shown) : withChecksum(shown + omission, whole)
  return [
    {
      name,
      value,
      shown: name === 'script' && testsProcess.test(whole) ? whole : undefined,
      label: name === 'virtual_server' ? value + describeProtocol(line) : undefined,
      block: block?.flatMap(toSettings),
      file: mark.file,
      line: mark.line,
      isOwn: ofOneDirector.test(name),
    },
  ]
}

function joinEndpoint(keyword: string, value: string): string {
  if (!keyword.endsWith('_server')) return value
  const [, written = '', port] = /^(\S+) (\d+)$/.exec(value) ?? []
  const address: string | undefined = parseAddress(written)?.text
  return address === undefined ? value : formatEndpoint(address, Number(port))
}

function describeProtocol({ block = [] }: PublicLine): string {
  const protocol: string =
    block.findLast(({ keyword }) => keyword === 'protocol')?.shown.toLowerCase() ?? 'tcp'
  return protocol === 'tcp' ? '' : `/${protocol}`
}

/** Returns the lines with unknown keywords as checksums. A later version of keepalived may understand them. */
function listUnknownLines({ diagnostics }: ReadConfig['parsed'], sources: Sources): Setting[] {
  const marks = diagnostics.flatMap(({ rule, mark }) => (rule === 'unknown-keyword' && mark) || [])
  if (marks.length === 0) return []
  const texts = new Map(listFiles(sources).map(({ path, text }) => [path, text]))
  return [...Map.groupBy(marks, ({ file }) => file)].flatMap(([file, own]) => {
    const lines: string[] = texts.get(file)?.split('\n') ?? []
    return own.map(({ line }) => ({
      name: 'an unknown line',
      value: withChecksum('', lines[line - 1]?.trim() ?? ''),
      file,
      line,
    }))
  })
}
