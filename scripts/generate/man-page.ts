import type { AnyMode, Check } from '../../lib/checks/runtime/check.ts'
import { version } from '../../lib/checks/version.ts'
import { diffOptions } from '../../lib/cluster/commands/diff/options.ts'
import { doorOptions } from '../../lib/cluster/commands/door/options.ts'
import { aboutAdvice, describeCases, stateOf } from '../../lib/cluster/commands/explain/render.ts'
import { initOptions } from '../../lib/cluster/commands/init/options.ts'
import { formatSummaries, objectsOptions } from '../../lib/cluster/commands/objects/options.ts'
import { permissionsOptions } from '../../lib/cluster/commands/permissions/options.ts'
import { serveOptions } from '../../lib/cluster/commands/serve/options.ts'
import { setupOptions } from '../../lib/cluster/commands/setup/options.ts'
import { sshCommandOptions, sshSetupOptions } from '../../lib/cluster/commands/ssh/options.ts'
import { tryScriptOptions } from '../../lib/cluster/commands/try-script/options.ts'
import { whatIfOptions } from '../../lib/cluster/commands/what-if/options.ts'
import { statusOptions } from '../../lib/cluster/load/options/status-options.ts'
import { commonOptionsBeside } from '../../lib/plugin/options/common.ts'
import { helpOf, labelMode } from '../../lib/plugin/options/help.ts'
import type { Option, OptionTable } from '../../lib/plugin/options/option.ts'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import { bold, italic, roffLines, roffText, roffWord, tagged, verbatim } from './roff.ts'

/** The date at the foot of each page. It is fixed, so that the pages only change with the option tables. */
const date = '2026-01-01'

/** A page of section 1 for each check and one for lvs-checks, by name. */
export function renderManPages(checks: readonly Check[]): Map<string, string> {
  return new Map([
    ['lvs-checks', renderProgramPage(checks)],
    ...checks.map(check => [check.name, renderCheckPage(check)] as const),
  ])
}

/** The text of `--help`, in the order of man-pages(7). */
function renderCheckPage(check: Check): string {
  return finish([
    ...beginPage(check.name, lowerFirst(check.summary)),
    '.SH SYNOPSIS',
    ...check.modes.flatMap(mode => renderSynopsis(check, mode)),
    '.SH DESCRIPTION',
    ...roffLines(`${check.summary}.`),
    '.PP',
    ...roffLines(
      'The first line shows the state, the worst problem and performance data. The lines below show how to fix it. If the check cannot read something, the state is UNKNOWN.',
    ),
    '.SH OPTIONS',
    ...check.modes.flatMap(mode => renderOptions(mode.options, labelMode(check.modes, mode))),
    ...renderOptions(commonOptionsBeside(check.modes), ''),
    '.SH RULES',
    `${bold('--state')} ${italic('RULE')}=${italic('STATE')} changes the state of a rule;\n${bold('lvs-checks explain')} ${italic('RULE')} explains what it means and how to fix it.`,
    ...(Object.values(check.rules).some(({ state }) => state === 'advice') ? roffLines(aboutAdvice) : []),
    ...Object.entries(check.rules).flatMap(([id, rule]) =>
      tagged(
        `${bold(id)} (${stateOf(rule)})`,
        [`${upperFirst(rule.when)}.`, ...describeCases(rule)].join(' '),
      ),
    ),
    '.SH EXAMPLES',
    ...check.modes.flatMap(mode =>
      mode.examples.flatMap(({ argv, about }) => [
        ...(mode === check.modes[0] && argv === mode.examples[0]?.argv ? [] : ['.PP']),
        ...roffLines(about),
        ...verbatim([[check.name, ...argv.map(quoteWord)].join(' ')]),
      ]),
    ),
    ...exitStatus,
    '.SH SEE ALSO',
    seeAlso(['lvs-checks', 1], ['ipvsadm', 8], ['keepalived', 8], ['keepalived.conf', 5]),
  ])
}

const exitStatus: readonly string[] = [
  '.SH EXIT STATUS',
  ...[
    ['0', 'OK'],
    ['1', 'WARNING'],
    ['2', 'CRITICAL'],
    ['3', 'UNKNOWN, and for --help and --version, so that no monitoring system takes them for OK'],
  ].flatMap(([code = '', meaning = '']) => tagged(bold(code), `${meaning}.`)),
]

function renderProgramPage(checks: readonly Check[]): string {
  const forms = [
    ['status', '[OPTIONS]', '[HOST ...]'],
    ['what-if', '[OPTIONS]', '[HOST ...]'],
    ['setup', '[OPTIONS]', 'HOST ...'],
    ['init', '[OPTIONS]', 'HOST ...'],
    ['CHECK', '[OPTIONS]'],
    ['explain', '[CHECK]', '[RULE]'],
    ['diff', '[OPTIONS]', '[HOST ...]'],
    ['objects', 'FORMAT', '[OPTIONS]', '[FILE ...]'],
    ['permissions', '[OPTIONS]', '[CHECK ...]'],
    ['door', '[OPTIONS]'],
    ['try-script', '[OPTIONS]', '[NAME]'],
    ['ssh-setup', '[OPTIONS]'],
    ['ssh-command', '[OPTIONS]'],
    ['serve', '[OPTIONS]'],
    ['install', 'DIR'],
    ['docs', '[PAGE]'],
  ]
  return finish([
    ...beginPage('lvs-checks', 'Nagios and Icinga checks for Linux Virtual Server clusters'),
    '.SH SYNOPSIS',
    ...forms.flatMap(([word = '', ...rest], at) => [
      ...(at === 0 ? [] : ['.br']),
      `${bold('lvs-checks')} ${/^[a-z]/.test(word) ? bold(word) : italic(word)} ${rest.map(italic).join(' ')}`,
    ]),
    '.SH DESCRIPTION',
    ...roffLines(
      'This program contains all checks. Under the name of a check, which is a link to it, it runs this check.',
    ),
    ...tagged(
      `${bold('status')} ${italic('[HOST ...]')}`,
      'Runs all checks of the cluster with these directors, or of a site file. Without either, it checks this host, or every cluster in /etc/lvs-checks. Shows the cause of each fault, its fix, and a picture.',
    ),
    ...tagged(
      `${bold('what-if')} ${italic('[HOST ...]')}`,
      'Predicts what clients get after each single failure, or after a stop, a reboot or a reload. It changes nothing.',
    ),
    ...tagged(
      `${bold('setup')} ${italic('HOST ...')}`,
      'Sets up the monitoring of the cluster with these directors: agents, site file, and the objects of Nagios or Icinga 2. Run it under your own name: it uses your ssh, and sudo.',
    ),
    ...tagged(
      `${bold('init')} ${italic('HOST ...')}`,
      'Asks the directors, and writes the site file of their cluster: directors, VIPs, real servers and services.',
    ),
    ...tagged(
      `${bold('install')} ${italic('DIR')}`,
      'Creates such a link in DIR for each check. Other files stay as they are.',
    ),
    ...tagged(
      `${bold('explain')} ${italic('[CHECK] [RULE]')}`,
      'Explains what an alarm means and how to fix it. Without arguments, it lists the checks, and where to start with a director, a real server, a VIP or a service.',
    ),
    ...tagged(
      `${bold('objects')} ${italic('FORMAT')}`,
      'Makes the hosts and services of a whole cluster from keepalived.conf.',
    ),
    ...tagged(
      `${bold('permissions')} ${italic('[CHECK ...]')}`,
      'Shows what the user of the monitoring agent cannot read on this host, and the commands that grant it. Run it as root. It changes nothing, but a shell can run its output.',
    ),
    ...tagged(
      bold('door'),
      'Opens or closes the privileged helper for the user of the monitoring agent. Through it, the checks of this host see what root sees, but change nothing. Run it as root.',
    ),
    ...tagged(
      `${bold('diff')} ${italic('[HOST ...]')}`,
      'Shows how the settings of the directors, or of these hosts, differ. With --since, it shows what has changed on each host.',
    ),
    ...tagged(
      `${bold('try-script')} ${italic('[NAME]')}`,
      'Runs a vrrp_script or a MISC_CHECK once, as keepalived does. Shows the result, and what differs from your shell. Run it as root on a director. Without NAME, it lists the scripts.',
    ),
    ...tagged(
      bold('ssh-setup'),
      'Prints a shell script that sets up a key for ssh on all directors and real servers. The key can only run the agent.',
    ),
    ...tagged(
      bold('ssh-command'),
      'Runs the agent for this key, and refuses everything else. It belongs in authorized_keys.',
    ),
    ...tagged(
      bold('serve'),
      'Runs the checks for Nagios, Naemon or Icinga 2 in one process. Switch it on with the user of the monitoring system: systemctl enable --now lvs-checks@nagios.',
    ),
    ...tagged(
      `${bold('docs')} ${italic('[PAGE]')}`,
      'Prints a page of the manual. Without arguments, it lists the pages.',
    ),
    '.SS Checks',
    ...checks.flatMap(check => tagged(`${bold(check.name)}(1)`, `${check.summary}.`)),
    '.SS Formats of objects',
    ...Object.entries(formatSummaries).flatMap(([name, about]) =>
      tagged(bold(name), `${upperFirst(about)}.`),
    ),
    '.SH OPTIONS',
    'These are the options of objects. Each check has a page of its own.',
    ...renderOptions(objectsOptions, ''),
    ...renderOptions(statusOptions, ' of status'),
    ...renderOptions(whatIfOptions, ' of what-if'),
    ...renderOptions(setupOptions, ' of setup'),
    ...renderOptions(diffOptions, ' of diff'),
    ...renderOptions(initOptions, ' of init'),
    ...renderOptions(permissionsOptions, ' of permissions'),
    ...renderOptions(doorOptions, ' of door'),
    ...renderOptions(tryScriptOptions, ' of try-script'),
    ...renderOptions(sshSetupOptions, ' of ssh-setup'),
    ...renderOptions(sshCommandOptions, ' of ssh-command'),
    ...renderOptions(serveOptions, ' of serve'),
    ...exitStatus,
    '.SH SEE ALSO',
    seeAlso(...checks.map(check => [check.name, 1] as const), ['keepalived.conf', 5]),
  ])
}

function beginPage(name: string, summary: string): string[] {
  const title = [name.toUpperCase(), '1', date, `nagios-plugins-lvs ${version}`, 'Checks of LVS clusters']
  return [
    `.TH ${title.map(each => `"${each}"`).join(' ')}`,
    '.SH NAME',
    `${roffText(name)} \\- ${roffText(summary)}`,
  ]
}

function renderSynopsis(check: Check, mode: AnyMode): string[] {
  const isDefault = mode === check.modes[0]
  const positional = mode.positional === undefined ? undefined : mode.options[mode.positional]
  const operand = positional !== undefined && 'kind' in positional ? positional.kind.placeholder : undefined
  const many = positional?.type === 'many' ? ' ...' : ''
  const words = [
    bold(check.name),
    ...(isDefault ? [] : [bold(`--${mode.flag}`)]),
    `[${italic('OPTIONS')}]`,
    ...(operand === undefined ? [] : [`[${italic(operand)}${many}]`]),
  ]
  return [...(isDefault ? [] : ['.br']), words.join(' ')]
}

function renderOptions(table: OptionTable, suffix: string): string[] {
  const sections = new Set(Object.values(table).map(option => option.section ?? 'Options'))
  return [...sections].flatMap(section => [
    `.SS ${roffWord(section + suffix)}`,
    ...Object.entries(table)
      .filter(([, option]) => (option.section ?? 'Options') === section)
      .flatMap(([name, option]) => tagged(usage(name, option), helpOf(option))),
  ])
}

/** `-w, --warning=RANGE`, with the names in bold and the value in italics. */
function usage(name: string, option: Option): string {
  const short = option.short === undefined ? '' : `${bold(`-${option.short}`)}, `
  const long = short + bold(`--${name}`)
  if (option.type === 'flag' || option.type === 'count') return long
  const value = `=${italic(option.kind.placeholder)}`
  return option.type === 'maybe' ? `${long}[${value}]` : long + value
}

function seeAlso(...pages: readonly (readonly [name: string, section: number])[]): string {
  return pages.map(([name, section]) => `${bold(name)}(${section})`).join(',\n')
}

/** Abbreviations and names keep their first letter. */
function lowerFirst(text: string): string {
  return /^[A-Z][a-z' ]/.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text
}

function upperFirst(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}

function finish(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}
