import type { Peer } from '../../test/integration/other-plugins/case.ts'
import { cases } from '../../test/integration/other-plugins/cases.ts'
import { type Difference, differences, type Row } from '../../test/integration/other-plugins/differences.ts'
import { newerOptions } from '../../test/integration/other-plugins/newer-options.ts'
import { deliberateDifferences } from '../../test/oracle/curl/differences.ts'
import { escapeCell } from './cell.ts'

const sections: readonly (readonly [title: string, ...peers: readonly Peer[]])[] = [
  ['check_http and check_curl', 'check_http', 'check_curl'],
  ['check_tcp', 'check_tcp'],
  ['check_icmp and check_ping', 'check_icmp', 'check_ping'],
]

/** test/integration/other-plugins/stock/ tests these statements. */
const stockCommands = `## The commands that you have

Replace the program in the command, and keep all its arguments:

| replace | with |
|---|---|
| \`check_http\` | \`check_vip_service\` |
| \`check_tcp\` | \`check_vip_service --tcp\` |
| \`check_udp\` | \`check_vip_service --udp\` |
| \`check_ping\` | \`check_vip_ping\` |

Do not forget \`--tcp\` and \`--udp\`. Without them, the check sends an HTTP request, whatever the port is.

The tests compare all 32 commands in \`http.cfg\`, \`tcp_udp.cfg\` and \`ping.cfg\` of Debian's \`/etc/nagios-plugins/config/\`.
They also compare \`http\`, \`tcp\`, \`udp\`, \`ssl\`, \`ping\` and \`hostalive\` of Icinga 2. Only these uses get another state:

| use | our state | what to do |
|---|---|---|
| HTTPS, if the certificate is untrusted or does not name the address | CRITICAL | Give the name that clients use: \`check_https!-H www.example.com\`. Or use \`check_https!--no-verify\`. |
| \`check_squid\` without a port | UNKNOWN | Add the port and the URL. |
| \`check_https_auth_hostname_4\` | UNKNOWN | Write \`$HOSTNAME$\` in Debian's command. It lacks the second \`$\`, so check_http fails too. |

Each check ignores an empty word, which \`'$ARG1$'\` leaves if the service has no argument. An empty address or port is UNKNOWN.
A quoted \`'$ARG1$'\` can contain one option with its value, such as \`-p 8080\`. For several options, remove the quotes from the command.
`

const otherDifferences = `## Other differences

| option | the other plugin | our check | why |
|---|---|---|---|
| \`--sni\` of check_http | sends the name only with this option | always sends the name | It gets the certificate that browsers get. |
| \`-a\`, \`-b\` and \`-k\` of check_http | sends them after each redirect | sends them to no other host | A redirect cannot collect a secret. |
| \`-l\` of check_http | has no effect after \`-r\` or \`-R\` | has its effect in any order | The call does what it says. |
| \`-E\` of check_http | also prints \`time_headers\` | counts that time in \`time_firstbyte\` | Writing a request to a buffer shows nothing about the server. |
| \`-L\` | prints HTML | prints no HTML | Notifications and most web interfaces would show the tags. |
| \`-r\` of check_tcp | also sets the state for an unreachable host | sets it only for a refusal. Add \`--state unreachable=STATE\`. | \`-r ok\` does not hide a dead host. |
| \`-e\` of check_tcp, without \`-m\` | reads without a limit | reads 64 KiB, and is UNKNOWN if the text is not in them | A server cannot use up the memory. |
| \`-p\` of check_ping | sends one packet a second | sends five a second, unless \`-i\` is given | The result comes sooner. |
`

/** docs/reference/peers.md: where our check has another exit code than the plugin it replaces, and why. */
export function renderPeersPage(): string {
  const calls = cases.flatMap(each => each.peers).length
  const differing = differences
    .flatMap(difference => difference.cases)
    .flatMap(([, theirs]) => Object.keys(theirs)).length
  const lines = [
    '# Replacing check_http, check_tcp and check_ping',
    '',
    'check_vip_service has the options of check_http and check_curl, and with `--tcp` those of check_tcp.',
    'check_vip_ping has the options of check_icmp and check_ping.',
    'The old spellings `-wt`, `-ct`, `-to`, `-hn` and `-nohtml` work too.',
    'Both read the [INI files](../services.md#options-in-a-file) of these plugins.',
    `The tests compare ${calls} calls on the same servers: ${calls - differing} of them have the same exit code.`,
    `This page lists the other ${differing} with the reason. In each, our check refuses the call, or its result is better for you.`,
    'The calls contain each option of check_http, check_curl, check_tcp and check_ping.',
    '',
    'An option that our check accepts has its effect. If it cannot have one, the check refuses the call where the result would',
    'mislead. Otherwise the output ends with a line such as `note: --no-verify has no effect without TLS: use -S`.',
    '',
    'Exit codes are 0 OK, 1 WARNING, 2 CRITICAL and 3 UNKNOWN. PORT is the port of the test server in brackets. The',
    'other plugins are those of monitoring-plugins 2.3.3.',
    '',
    stockCommands,
    ...sections.flatMap(([title, ...peers]) => [
      `## ${title}`,
      '',
      ...differences.filter(difference => isAbout(difference, peers)).flatMap(renderDifference),
    ]),
    otherDifferences,
    '## curl',
    '',
    'Random calls compare check_vip_service with curl 7.88 and its `--resolve`. Both send equivalent requests to the same',
    'addresses, and agree about success. These are the exceptions:',
    '',
    '| case | curl | our check |',
    '|---|---|---|',
    ...deliberateDifferences.map(({ subject, curl, ours }) => `| ${subject} | ${curl} | ${ours} |`),
    '',
    '## Options of later versions',
    '',
    'monitoring-plugins 3.0.3 also has these options. Our checks reject them.',
    '',
    '| option | use instead |',
    '|---|---|',
    ...newerOptions.map(([peer, option, instead]) => `| ${peer} \`${option}\` | ${instead} |`),
  ]
  return `${lines.join('\n').trimEnd()}\n`
}

function isAbout({ cases: rows }: Difference, peers: readonly Peer[]): boolean {
  return rows.some(([, theirs]) => peers.some(peer => theirs[peer] !== undefined))
}

function renderDifference({ why, cases: rows }: Difference): string[] {
  return [why, '', '| call | its exit code | ours |', '|---|---|---|', ...rows.flatMap(renderRow), '']
}

/** One line for each exit code of the other plugins. */
function renderRow([id, theirs, ours]: Row): string[] {
  const [, scene = '', words = ''] = /^(.*?): (.*)$/.exec(id) ?? []
  const place = scene === 'nobody' ? '' : ` (${scene})`
  const call = escapeCell(words.replaceAll('{port}', 'PORT'))
  return [...new Set(Object.values(theirs))].map(code => {
    const names = Object.entries(theirs).flatMap(([name, exit]) => (exit === code ? [name] : []))
    return `| ${names.toSorted().reverse().join(' or ')} \`${call}\`${place} | ${code} | ${ours} |`
  })
}
