import type { Check } from '../../lib/checks/runtime/check.ts'
import { aboutAdvice, describeCases, stateOf } from '../../lib/cluster/commands/explain/render.ts'
import { commonOptionsBeside } from '../../lib/plugin/options/common.ts'
import { helpOf, labelMode, usageOf } from '../../lib/plugin/options/help.ts'
import type { OptionTable } from '../../lib/plugin/options/option.ts'
import { quoteWord } from '../../lib/plugin/text/shell-word.ts'
import { escapeCell } from './cell.ts'
import { linkToRule } from './rule-pages.ts'
import { renderServiceExamples } from './service-example.ts'

/** docs/checks/CHECK.md: the text of `--help` as a page, and how to define a service. */
export function renderCheckPage(check: Check): string {
  const examples = check.modes.flatMap(mode => mode.examples)
  const lines = [
    `# ${check.name}`,
    '',
    `${check.summary}.`,
    '',
    ...examples.flatMap(example => [
      `${example.about}`,
      '',
      '```sh',
      [check.name, ...example.argv.map(quoteWord)].join(' '),
      '```',
      '',
    ]),
    ...renderServiceExamples(check),
    '## Rules',
    '',
    'Each link explains what the alarm means and how to fix it. `--state RULE=STATE` changes the state of a rule.',
    ...(Object.values(check.rules).some(({ state }) => state === 'advice')
      ? [aboutAdvice.replace('--strict', '`--strict`')]
      : []),
    '',
    '| rule | state | when |',
    '|---|---|---|',
    ...Object.entries(check.rules).map(
      ([id, rule]) =>
        `| [\`${id}\`](../${linkToRule(check.name, id)}) | ${stateOf(rule)} | ${escapeCell([`${rule.when}.`, ...describeCases(rule)].join(' ').slice(0, -1))} |`,
    ),
    '',
    ...renderSilence(check),
    ...check.modes.flatMap(mode => renderOptions(titleOf(check, mode), mode.options)),
    ...renderOptions('Options of every check', commonOptionsBeside(check.modes)),
  ]
  return `${lines.join('\n').trimEnd()}\n`
}

/** Rules for mistakes that keepalived itself does not report. */
function renderSilence({ rules }: Check): string[] {
  const silent = Object.entries(rules).flatMap(([id, { silence }]) =>
    silence === undefined ? [] : [[id, silence]],
  )
  if (silent.length === 0) return []
  return [
    '## What `keepalived -t` does not report',
    '',
    'In these cases, keepalived does something else than the file seems to say, but its configuration test reports nothing.',
    '',
    '| rule | why this check reports it |',
    '|---|---|',
    ...silent.map(([id = '', why = '']) => `| \`${id}\` | ${escapeCell(why)} |`),
    '',
  ]
}

function titleOf(check: Check, mode: Check['modes'][0]): string {
  return mode.flag === undefined
    ? `Options${labelMode(check.modes, mode)}`
    : `Options with \`--${mode.flag}\`${mode === check.modes[0] ? ' (the default)' : ''}`
}

function renderOptions(title: string, table: OptionTable): string[] {
  const rows = Object.entries(table).map(
    ([name, option]) => `| \`${escapeCell(usageOf(name, option).trim())}\` | ${escapeCell(helpOf(option))} |`,
  )
  return [`## ${title}`, '', '| option | what it does |', '|---|---|', ...rows, '']
}
