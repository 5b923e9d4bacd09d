import type { AnyMode, Check } from '../../../lib/checks/runtime/check.ts'
import { aboutAdvice, describeCases, stateOf } from '../../../lib/cluster/commands/explain/render.ts'
import { commonOptionsBeside } from '../../../lib/plugin/options/common.ts'
import { helpOf, listMainOptions, usageOf } from '../../../lib/plugin/options/help.ts'
import type { Option } from '../../../lib/plugin/options/option.ts'
import type { Unit } from '../../../lib/plugin/result/metric.ts'
import { quoteWord, splitWords } from '../../../lib/plugin/text/shell-word.ts'
import { escapeCell } from '../cell.ts'
import { linkToRule } from '../rule-pages.ts'
import { type Description, descriptions } from './descriptions.ts'
import { type Example, listExamples, replayRun, scenes } from './examples.ts'
import { type Label, type Perfdata, perfdata } from './perfdata.ts'
import { renderServiceExamples } from './service-example.ts'

type NamedOption = [name: string, option: Option]

/** docs/checks/CHECK.md. What an administrator needs first comes first, and the long lists come last. */
export async function renderCheckPage(check: Check): Promise<string> {
  const description: Description | undefined = descriptions[check.name]
  const labels: Perfdata | undefined = perfdata[check.name]
  if (description === undefined || labels === undefined)
    throw new Error(`${check.name} needs a description and its labels in scripts/generate/check-pages/`)
  const lines: string[] = [
    `# ${check.name}`,
    '',
    ...paragraphs(description.purpose),
    '## Examples',
    '',
    'These results come from a cluster with the VIP 192.0.2.10, the directors lvs1 and lvs2, and the real servers web1 and web2. The prompt names the host.',
    '',
    ...(await Promise.all(listExamples(check).map(renderExample))).flat(),
    ...renderMoreCalls(check),
    ...renderCommonOptions(check),
    ...renderStates(description),
    ...renderPerfdata(labels),
    ...renderPermissions(description),
    ...renderServiceExamples(check),
    ...renderOtherOptions(check),
    ...renderRules(check),
    ...renderSilence(check),
  ]
  return `${lines.join('\n').trimEnd()}\n`
}

function paragraphs(texts: readonly string[]): string[] {
  return texts.flatMap(text => [text, ''])
}

function table(titles: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const line = (cells: readonly string[]): string => `| ${cells.map(escapeCell).join(' | ')} |`
  return [line(titles), `|${'---|'.repeat(titles.length)}`, ...rows.map(line), '']
}

async function renderExample({ title, about, command, runs }: Example): Promise<string[]> {
  const lines: string[] = [`### ${title}`, '', about, '']
  for (const run of runs) {
    const output: string = (await replayRun(command, run)).trimEnd()
    if (scenes[run.scene] !== '') lines.push(scenes[run.scene], '')
    lines.push('```console', `${run.host}$ ${command}`, output, '```', '')
  }
  return lines
}

/** The examples of `--help` that the page does not show with their output. */
function renderMoreCalls(check: Check): string[] {
  const shown: string[] = listExamples(check).map(({ command }) => command)
  const calls: string[] = check.modes
    .flatMap(mode => mode.examples)
    .flatMap(({ argv, about }) => {
      const command: string = [check.name, ...argv.map(quoteWord)].join(' ')
      return shown.includes(command) ? [] : [`# ${about}\n${command}`]
    })
  return calls.length === 0 ? [] : ['### More calls', '', '```sh', calls.join('\n\n'), '```', '']
}

/** The options of the short help, and those that the examples on the page use or name. */
function listCommonOptions(check: Check, mode: AnyMode): NamedOption[] {
  const findMode = (words: readonly string[]): AnyMode =>
    check.modes.find(({ flag }) => words.includes(`--${flag}`)) ?? check.modes[0]
  const used: string[] = listExamples(check)
    .map(({ command, about }) => [...splitWords(command), ...(about.match(/(?<=`)--(?!tcp)[\w-]+/g) ?? [])])
    .filter(words => findMode(words) === mode)
    .flat()
  const main: string[] = listMainOptions(check, mode).map(([name]) => name)
  return Object.entries({ ...mode.options, ...commonOptionsBeside([mode]) }).filter(
    ([name, { short }]) => main.includes(name) || used.includes(`--${name}`) || used.includes(`-${short}`),
  )
}

function renderCommonOptions(check: Check): string[] {
  const options: Option[] = check.modes.flatMap(mode => Object.values(mode.options))
  const hasRange: boolean = options.some(option => usageOf('', option).includes('RANGE'))
  return [
    '## Common options',
    '',
    ...check.modes.flatMap(mode => renderOptions(check, mode, listCommonOptions(check, mode))),
    ...(hasRange ? aboutRanges : []),
    ...paragraphs([aboutNotes]),
  ]
}

const aboutRanges: readonly string[] = table(
  ['a RANGE of', 'alarms if the value is'],
  [
    ['`10`', 'above 10, or below 0'],
    ['`10:`', 'below 10'],
    ['`10:20`', 'below 10 or above 20'],
    ['`@10:20`', 'from 10 to 20'],
  ],
)

const aboutNotes: string =
  'If an option has no effect, such as a threshold that can never trigger, a last line `note:` says so. It does not change the state.'

function renderOtherOptions(check: Check): string[] {
  const common: string[][] = check.modes.map(mode => listCommonOptions(check, mode).map(([name]) => name))
  const shared: NamedOption[] = Object.entries(commonOptionsBeside(check.modes)).filter(
    ([name]) => !common[0]?.includes(name),
  )
  const own: NamedOption[][] = check.modes.map((mode, at) =>
    Object.entries(mode.options).filter(([name]) => !common[at]?.includes(name)),
  )
  return [
    '## Other options',
    '',
    ...check.modes.flatMap((mode, at) => renderOptions(check, mode, own[at] ?? [])),
    'Every check also has these options:',
    '',
    ...renderOptionTable(shared),
  ]
}

function renderOptions({ modes }: Check, mode: AnyMode, options: readonly NamedOption[]): string[] {
  if (options.length === 0) return []
  const title: string =
    mode.flag === undefined
      ? 'For the usual call:'
      : `With \`--${mode.flag}\`${mode === modes[0] ? ', the default' : ''}:`
  return [...(modes.length > 1 ? [title, ''] : []), ...renderOptionTable(options)]
}

function renderOptionTable(options: readonly NamedOption[]): string[] {
  return table(
    ['option', 'what it does'],
    options.map(([name, option]) => [`\`${usageOf(name, option).trim()}\``, helpOf(option)]),
  )
}

function renderStates({ states }: Description): string[] {
  return [
    '## States',
    '',
    ...table(['state', 'when'], Object.entries(states)),
    'A wrong call is UNKNOWN too. [The rules](#rules) list each problem. `--state RULE=STATE` changes the state of one, and `--state RULE=ok` silences it.',
    '',
  ]
}

const unitNames: Readonly<Record<Unit, string>> = {
  '': 'number',
  s: 'seconds',
  ms: 'milliseconds',
  us: 'microseconds',
  '%': 'percent',
  B: 'bytes',
  c: 'counter',
}

function renderPerfdata({ usual, added, notes }: Perfdata): string[] {
  const cells = ([label, unit, meaning]: Label): string[] => [`\`${label}\``, unitNames[unit], meaning]
  const rows: string[][] = added.flatMap(({ when, labels }) =>
    labels.map((label, at) => [at === 0 ? when : '', ...cells(label)]),
  )
  return [
    '## Performance data',
    '',
    ...table(['label', 'unit', 'meaning'], usual.map(cells)),
    ...(rows.length === 0
      ? []
      : ['Options add more labels:', '', ...table(['with', 'label', 'unit', 'meaning'], rows)]),
    ...paragraphs([
      ...notes,
      'One call prints the same labels in the same order in every state. A value that the check could not measure is `U`. A call prints no labels if it is refused, or cannot read the file that decides them.',
    ]),
  ]
}

function renderPermissions({ permissions }: Description): string[] {
  return [
    '## Permissions',
    '',
    'The check does not need root. [Permissions](../reference/permissions.md) has the commands and the details.',
    '',
    ...permissions,
    '',
  ]
}

function renderRules(check: Check): string[] {
  return [
    '## Rules',
    '',
    'Each link explains what the alarm means and how to fix it.',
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
  ]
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
