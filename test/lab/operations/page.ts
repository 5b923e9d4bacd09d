import { escapeCell } from '../../../scripts/generate/cell.ts'
import { operations, type Walk } from '../operations.ts'
import { mistakes } from './mistakes.ts'
import type { Ask, Mistake, Operation, OperationStep } from './operation.ts'
import { asked } from './watches.ts'

/** A placeholder for everything that differs between two runs. */
export const anything = '…'

/** docs/operations.md: the operations, and what the checks reported in a run; without a run, `anything` instead. */
export function renderOperationsPage(seen?: Walk): string {
  return `# Changing a cluster without an interruption

How to add and remove a real server or a service on a pair of directors, and what each check reports at each step.

\`npm run lab -- operations --write\` runs every step in [the lab](lab.md), and writes what the checks print into the tables.
Meanwhile, clients use all services. In the four procedures, ${totalOf(seen)} requests failed.

d1 is the active director, and d2 is the standby director. The monitoring host m has copies of both keepalived.conf in
/run/lvs, and each real server has a copy of that of d1. Run all commands as root.

## Why in this order

**Reload keepalived, do not restart it.** \`systemctl reload keepalived\` (SIGHUP) loads the file again. The VIPs, the IPVS table and
all connections stay, and only the differences change. A restart works too, but the VIPs move twice, and clients must wait: see the
last mistake below.

**Change the standby director first, then the active one.** A wrong file does no harm there, because d2 has no clients, and the
checks of d2 report it before d1 has it. When d2 is OK, change d1 at once: until then a failover would change what users get.

**Check the file before keepalived loads it.** keepalived loads a broken file too, and ignores what it does not understand.
Continue when \`check_keepalived_config\` is OK.

**The two files may differ during the change.** \`check_keepalived_config --peer\` (\`pair\` below) reports the difference as soon as
one file has changed. If it is not OK after the last step, you have forgotten one director.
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
    ...(writes === undefined ? [] : [`\n\`\`\`text\n${writes}\n\`\`\`\n`]),
    ...(commands.length === 0 ? [] : [`\n\`\`\`sh\n${commands.join('\n')}\n\`\`\`\n`]),
    answersOf(step, seen),
  ].join('')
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

function totalOf(seen: Walk | undefined): string {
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
