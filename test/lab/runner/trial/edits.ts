/** The advice of check_keepalived_config is in words. A trial edits the named line as they say. */
import { type Finding, statementsOf } from '../../../../lib/core/finding.ts'
import { quoteWord } from '../../../../lib/core/shell-word.ts'
import type { Console, Task } from '../follow.ts'

/** Scripts of sed. */
const edits: readonly (readonly [words: RegExp, script: string])[] = [
  [/\bremove (?:it|the line|this line)\b/i, 's/.*//'],
  [/\bwrite retry\b/i, 's/nb_get_retry/retry/'],
  [/\bwrite router_id\b/, 's/lvs_id/router_id/'],
  [/^Write(?:: state| MASTER or) BACKUP\b/, 's/state .*/state BACKUP/'],
  [/^Write only the first 8 characters\b/, 's/(auth_pass\\s+.{8}).*/\\1/'],
  [/^Write: lb_kind NAT\b/, 's/$/\\n lb_kind NAT/'],
]

/** The edits on each director, and then its reload. */
export async function listEdits({ names, standIns, run }: Console): Promise<Task[]> {
  const check: string = `${standIns}\nlvs-checks check_keepalived_config -t 30 --output json`
  const tasks: Task[] = []
  for (const host of names.directors) {
    const { finding }: { finding: Finding } = JSON.parse(
      (await run(host, `bash -c ${quoteWord(check)}`)).stdout,
    )
    const own: Task[] = statementsOf(finding)
      // A new line moves all lines below it.
      .toSorted((one, other) => (other.span?.line ?? 0) - (one.span?.line ?? 0))
      .flatMap(each => findEdit(each, host) ?? [])
    if (own.length > 0) tasks.push(...own, makeTask(host, 'Load the change', 'systemctl reload keepalived'))
  }
  return tasks
}

function findEdit({ advice, span, actions: [action] = [] }: Finding, host: string): Task | undefined {
  if (!advice || span === undefined || action === undefined) return undefined
  const [, script] = edits.find(([words]) => words.test(action.text)) ?? []
  if (script === undefined) return undefined
  return makeTask(
    host,
    action.text,
    `sed -i -E ${quoteWord(`${span.line}${script}`)} ${quoteWord(span.file)}`,
  )
}

function makeTask(host: string, words: string, command: string): Task {
  return { kind: 'fix', command, hosts: [host], line: `on ${host}: ${words}: ${command}`, needsHand: false }
}
