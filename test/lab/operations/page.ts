import { operations, type Walk } from '../operations.ts'
import { mistakes } from './mistakes.ts'
import type { Mistake, Operation, OperationStep } from './operation.ts'
import { fence, totalOf } from './record.ts'

const whatIf = 'lvs-checks what-if --site shop.yaml'

/** docs/operations.md: the guide. Without a run, the number of requests is a placeholder. */
export function renderOperationsPage(seen?: Walk): string {
  return `# Changing a cluster without an interruption

Before each change, ask [\`lvs-checks what-if\`](what-if.md) on the monitoring host. It changes nothing. Continue if it answers \`safe\`
(exit code 0), and ask again afterwards. With \`degraded\`, it names what gets worse, and you decide.

| you want to | ask |
|---|---|
| [load a changed keepalived.conf](#loading-a-changed-file) | \`${whatIf} --reload d2=d2.conf --reload d1=d1.conf\` |
| [stop a real server](#removing-a-real-server) | \`${whatIf} --stop r2\` |
| [restart or reboot a director](#restarting-a-director) | \`${whatIf} --stop d1\`, or \`--reboot d1\` |

d1 is the active director, d2 the standby, and m the monitoring host. r1 to r4 are real servers. Run all commands as root.

## Loading a changed file

1. **On m.** Edit copies of both files, and ask what they would do. The answer lists the changes, and says which director goes first.
2. **On d2.** Install its file, run \`check_keepalived_config\`, and then \`systemctl reload keepalived\`.
3. **On d1.** Do the same, as soon as d2 is OK. Until then, a failover would change what users get.
4. **On m.** Ask the same question again: it confirms that both files have arrived. Update the copies that your checks read.

**Reload keepalived, do not restart it.** A reload keeps the VIPs, the IPVS table and all connections, and only applies the differences.

**Change the standby first.** It has no clients, so a wrong virtual server does no harm there. A wrong VRRP instance does: the standby may
become a second MASTER.

**Check the file before keepalived loads it.** keepalived loads a broken file too, and ignores what it does not understand.

**The two files differ during the change.** \`check_keepalived_config --peer\` reports that. If it is not OK at the end, you have forgotten
one director.
${operations.map(operationOf).join('')}
## Restarting a director

Begin with the standby. Then do the same with the active director:

1. **On m.** Ask with \`--stop d1\`, or with \`--reboot d1\`. The answer says whether d2 can take over, and how many connections break.
2. **On d1.** Run \`systemctl stop keepalived\`. It tells d2 at once, so the VIPs move within one advert interval.
3. **On d1.** Do your work, and start keepalived again.

Without \`nopreempt\`, d1 then takes the VIPs back. It has no copies of the open connections yet, so those break. With \`nopreempt\`, the VIPs stay on d2.

Without \`nopreempt\`, you can also move the VIPs first: give d2 the higher priority, and reload it. They then stay there while d1 restarts.

## What not to do
${mistakes.map(mistakeOf).join('')}
## How this page is tested

\`npm run lab -- operations --write\` plays the procedures and the mistakes in [the lab](lab.md), while clients use all services.
In the four procedures, ${totalOf(seen)} requests failed. [The record](../test/lab/operations.md) shows what each check reports at each step.
`
}

function operationOf({ title, intro, steps }: Operation): string {
  const shown = steps.filter(({ isRoutine }) => !isRoutine)
  return `\n## ${title}\n\n${intro}\n${shown.map((step, index) => stepOf(step, index + 1)).join('')}`
}

function stepOf({ on, text, guide, writes, commands }: OperationStep, number: number): string {
  const start =
    guide === undefined
      ? `\n**${number}. On ${on.join(' and ')}.** ${text}\n`
      : `\n**${number}. On both directors.** ${guide.replace('load the files', '[$&](#loading-a-changed-file)')}\n`
  return start + fence('text', writes) + (guide === undefined ? fence('sh', commands.join('\n')) : '')
}

function mistakeOf({ title, why, isVariant }: Mistake): string {
  return isVariant ? '' : `\n### ${title}\n\n${why}\n`
}
