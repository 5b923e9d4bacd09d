import { escapeCell } from '../../../scripts/generate/cell.ts'
import { operations, type Walk } from '../operations.ts'
import { mistakes } from './mistakes.ts'
import type { Ask, Mistake, Operation, OperationStep } from './operation.ts'
import { asked } from './watches.ts'

/** A placeholder for everything that differs between two runs. */
export const anything = '…'

/** test/lab/operations.md: each step, and what the checks reported in a run; without a run, `anything` instead. */
export function renderOperationsRecord(seen?: Walk): string {
  return `# What the checks report during a change

\`npm run lab -- operations --write\` plays each step of [the guide](../../docs/reference/operations.md), and writes this page.
Meanwhile, clients use all services. In the four procedures, ${totalOf(seen)} requests failed.

d1 is the active director, and d2 is the standby. The monitoring host m has copies of both keepalived.conf in /run/lvs, and each real
server has a copy of that of d1.
${operations.map(each => operationOf(each, seen)).join('')}
## What not to do

The lab makes these mistakes too, each on a healthy cluster. [faults.md](faults.md) has many more.
${mistakes.map(each => mistakeOf(each, seen)).join('')}
## The checks

| name | host | command |
|---|---|---|
${watchesAsked()
  .map(([name, { on, check, argv }]) => `| ${name} | ${on} | \`${[check, ...argv].join(' ')}\` |`)
  .join('\n')}
`
}

function operationOf(operation: Operation, seen: Walk | undefined): string {
  const { title, intro, steps } = operation
  return `
## ${title}

${intro}
${steps.map((step, index) => stepOf(step, index + 1, seen)).join('')}`
}

function stepOf(step: OperationStep, number: number, seen: Walk | undefined): string {
  const { on, text, writes, commands } = step
  return [
    `\n**${number}. On ${on.join(' and ')}.** ${text}\n`,
    fence('text', writes),
    fence('sh', commands.join('\n')),
    answersOf(step, seen),
  ].join('')
}

export function fence(language: string, text = ''): string {
  return text === '' ? '' : `\n\`\`\`${language}\n${text}\n\`\`\`\n`
}

function mistakeOf(mistake: Mistake, seen: Walk | undefined): string {
  const { title, on, commands, why } = mistake
  const typed = `On ${on.join(' and ')}:\n\n\`\`\`sh\n${commands.join('\n')}\n\`\`\`\n`
  return `\n### ${title}\n\n${typed}\n${why}\n${answersOf(mistake, seen)}`
}

function answersOf(step: OperationStep | Mistake, seen: Walk | undefined): string {
  if (step.expects.length === 0) return ''
  const rows = step.expects.map((each, index) => rowOf(each, seen?.lines.get(step)?.[index]))
  return `\n| check | state | rule | first line |\n|---|---|---|---|\n${rows.join('\n')}\n`
}

function rowOf({ by, state, rule }: Ask, line: string | undefined): string {
  return `| ${by} | ${state} | ${rule === undefined ? '' : `\`${rule}\``} | ${line === undefined ? anything : escapeCell(line)} |`
}

export function totalOf(seen: Walk | undefined): string {
  if (seen === undefined) return `${anything} of ${anything}`
  const all = operations.flatMap(each => seen.requests.get(each) ?? [])
  return `${all.flatMap(({ failed }) => failed).length} of ${all.reduce((sum, { count }) => sum + count, 0)}`
}

function watchesAsked() {
  const names = new Set(
    [...operations.flatMap(({ steps }) => steps), ...mistakes].flatMap(({ expects }) =>
      expects.map(({ by }) => by),
    ),
  )
  return Object.entries(asked).filter(([name]) => names.has(name))
}
