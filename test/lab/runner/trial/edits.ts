/** The advice of check_keepalived_config is in words. A trial edits the named line as they say. */
import type { Finding } from '../../../../lib/cluster/rules/findings.ts'
import { statementsOf } from '../../../../lib/plugin/result/finding.ts'
import { quoteWord } from '../../../../lib/plugin/text/shell-word.ts'
import type { Console, Task } from '../follow.ts'

/** Scripts of sed. LINE is the line that the advice names. */
const edits: readonly (readonly [words: RegExp, script: string])[] = [
  [/\bremove (?:it|the line|this line)\b/i, 'LINE s/.*//'],
  [/\bwrite retry\b/i, 'LINE s/nb_get_retry/retry/'],
  [/\bwrite router_id\b/, 'LINE s/lvs_id/router_id/'],
  // It names the line with nopreempt.
  [/^Write: state BACKUP\b/, '1,LINE s/state .*/state BACKUP/'],
  [/^Write MASTER or BACKUP\b/, 'LINE s/state .*/state BACKUP/'],
  [/^Write only the first 8 characters\b/, 'LINE s/(auth_pass\\s+.{8}).*/\\1/'],
  [/^Write: lb_kind NAT\b/, 'LINE s/$/\\n lb_kind NAT/'],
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
    `sed -i -E ${quoteWord(script.replace('LINE', `${span.line}`))} ${quoteWord(span.file)}`,
  )
}

function makeTask(host: string, words: string, command: string): Task {
  return { kind: 'fix', command, hosts: [host], line: `on ${host}: ${words}: ${command}`, needsHand: false }
}
