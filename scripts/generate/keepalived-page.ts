import { schedulers } from '../../lib/host/ipvs/parse/schedulers.ts'
import type { Keyword, Keywords } from '../../lib/host/keepalived-conf/keyword.ts'
import { rootKeywords } from '../../lib/host/keepalived-conf/keywords/root.ts'
import { changes, isNewer, newestVersion, oldestVersion } from '../../lib/host/keepalived-conf/version.ts'
import { type Difference, differences } from '../../test/oracle/differences.ts'

interface Row {
  readonly name: string
  readonly keyword: Keyword
}

/** All keywords with the blocks around them: `virtual_server/real_server/weight`. */
function rowsOf(keywords: Keywords, path = ''): Row[] {
  return Object.entries(keywords).flatMap(([name, keyword]) => [
    { name: path + name, keyword },
    ...rowsOf(keyword.children ?? {}, `${path}${name}/`),
  ])
}

/** Versions in their order, each with the keywords that it brought. */
function listLater(): string[] {
  const later = Map.groupBy(rowsOf(rootKeywords), ({ keyword }) => keyword.since)
  return [...later]
    .flatMap(([since, rows]) => (since === undefined ? [] : [{ since, names: rows.map(({ name }) => name) }]))
    .sort((a, b) => a.since.localeCompare(b.since, 'en', { numeric: true }))
    .map(
      ({ since, names }) =>
        `- ${isNewer(since, newestVersion) ? `after ${newestVersion}` : since}: ${names.map(name => `\`${name}\``).join(', ')}`,
    )
}

/** docs/reference/keepalived.md: where check_keepalived_config and `keepalived -t` say different things, and why. */
export function renderKeepalivedPage(): string {
  const of = (by: Difference['by']) =>
    differences.filter(difference => difference.by === by).map(({ reason }) => `- ${reason}`)
  const lines = [
    '# keepalived -t and check_keepalived_config',
    '',
    'This page lists where both differ, and how the checks handle the versions of keepalived.',
    '',
    'The tests compare the check with `keepalived -t` of 2.0.19, 2.1.5, 2.2.4, 2.2.7, 2.2.8, 2.3.3 and 2.4.3, line by line and both ways.',
    'They use correct configurations and small files with one fault each. For 2.2.7, 2.3.3 and 2.4.3 they add hundreds of typical mistakes,',
    'and every keyword with odd values.',
    '[check_keepalived_config](../checks/check_keepalived_config.md) lists the rules that go beyond keepalived, with the reason.',
    'These differences remain.',
    '',
    '## Only keepalived reports',
    '',
    ...new Set(of('keepalived')),
    '',
    '## Only the check reports, or at another line',
    '',
    ...new Set(of('ours')),
    '',
    '## Which version counts',
    '',
    '| case | version |',
    '|---|---|',
    '| `--keepalived-version` | the given one |',
    '| keepalived runs | that of its program. After an upgrade without a restart, only root still finds the old one. |',
    '| keepalived does not run | that of /usr/local/sbin/keepalived, or else /usr/sbin/keepalived |',
    `| a copy from another host, or no keepalived | ${newestVersion}, with a note in check_keepalived_config. If a correct file has a problem with another version, its first line names that version. The other checks only add the note if the oldest version would read other VIPs or servers, or if the file has more than 2,000 lines. |`,
    `| older than ${oldestVersion} | ${oldestVersion}, with a note in check_keepalived_config |`,
    `| newer than ${newestVersion}, or unreadable | ${newestVersion}, with a note in check_keepalived_config |`,
    '',
    'A newer keepalived may have new keywords. The checks skip an unknown one with its block, unless it looks like a typo.',
    '',
    `## Keywords that came after ${oldestVersion}`,
    '',
    'The check reports those that your version does not know.',
    '',
    ...listLater(),
    '',
    '## What later versions do differently',
    '',
    'The checks follow your version here, too.',
    '',
    ...Object.values(changes).map(({ since, what }) => `- ${since}: ${what}`),
    '',
    '## Values',
    '',
    'If keepalived does not accept a value, check_keepalived_config says what keepalived uses instead, and what is valid.',
    `The schedulers of \`lb_algo\` are ${[...schedulers.keys()].join(', ')}.`,
    '',
    '## A running keepalived',
    '',
    'The tests also compare what the checks read from the file with the dumps of a running keepalived (SIGUSR1), and with its table in the kernel.',
  ]
  return `${lines.join('\n')}\n`
}
