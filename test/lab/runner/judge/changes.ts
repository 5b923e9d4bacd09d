/** Compares the output of `status` with the changed settings of a scenario. */
import type { Summary } from '../../../../lib/cluster/report/summary.ts'
import type { ChangedSetting, Expected } from '../scenario.ts'

export function* compareChanges({ changes }: Expected, summary: Summary, output: string): Generator<string> {
  if (changes === undefined) return
  const harmful: ChangedSetting | undefined = findHarmful(changes)
  if (harmful && findNamingLine(output, harmful) === undefined) yield 'not named'
  const fixes: string[] = listFixes(summary).filter(each => output.includes(each))
  const suspicions: string[] = listSuspicions(output, fixes, changes)
  // An output that sees no failing client blames nothing for them. It has found one of the harmless changes instead.
  if (summary.causes.some(({ hurtsUsers }) => hurtsUsers)) yield* suspicions
  else if (suspicions.length > 0) yield 'only another change is reported'
}

export function findHarmful<Change extends ChangedSetting>(changes: readonly Change[]): Change | undefined {
  return changes.find(each => each.isHarmful)
}

/** Advice for a later failover claims no cause, and neither does a workaround. */
function listFixes({ causes, explain }: Summary): string[] {
  return causes
    .flatMap(cause => explain(cause).steps)
    .filter(({ action, label }) => action.kind === 'fix' && !/^(?:for the next|workaround)/.test(label))
    .map(({ label, text }) => `${label}: ${text}`)
}

/** The picture has the names of all hosts, so it never counts. */
const listLines = (output: string): string[] =>
  output
    .replace(/^clients\n(?:.+\n)*\n?/m, '')
    .trimEnd()
    .split('\n')

/** A part of a word or of an address does not count. Chains and methods keep their case. */
function hasPhrase(line: string, phrase: string): boolean {
  const flags: string = /^(FORWARD|INPUT|OUTPUT|NAT|DR|TUN)$/.test(phrase) ? '' : 'i'
  return new RegExp(`(?<!\\w|\\b\\d+\\.)${RegExp.escape(phrase)}(?!\\w|\\.\\d)`, flags).test(line)
}

function hasHost(line: string, host: string): boolean {
  const other: RegExp = host.startsWith('web')
    ? new RegExp(`\\d\\.2${host.at(-1)}\\b`)
    : /\b(both|all) directors\b/
  return hasPhrase(line, host) || other.test(line)
}

function names(line: string, { on, namedBy }: ChangedSetting): boolean {
  return on.some(host => hasHost(line, host)) && namedBy.some(all => all.every(each => hasPhrase(line, each)))
}

/** The number of the line that names the change, if it is one of the first five. A command that only looks names nothing. */
export function findNamingLine(output: string, change: ChangedSetting): number | undefined {
  return (
    listLines(output)
      .slice(0, 5)
      .findIndex(line => !/^(next step|first step|more:)/.test(line) && names(line, change)) + 1 || undefined
  )
}

/** Each line that shows a change or a difference, also below a further fault. A side effect of the harmful change is among the `others`. */
export function countShown(
  output: string,
  harmful: ChangedSetting | undefined,
): { harmful: number; others: number } {
  const lines: string[] = [...new Set(listLines(output))].filter(line =>
    /\bchanged(?: at| between|, but)|a difference:/.test(line),
  )
  const right: number = lines.some(line => harmful && names(line, harmful)) ? 1 : 0
  return { harmful: right, others: lines.length - right }
}

/** The reasons to suspect a false cause. Somebody must read them. */
export function listSuspicions(
  output: string,
  fixes: readonly string[],
  changes: readonly ChangedSetting[],
): string[] {
  const harmful: ChangedSetting | undefined = findHarmful(changes)
  if (harmful === undefined) return []
  const [first = ''] = listLines(output)
  const blamed: ChangedSetting[] = changes.filter(
    each => each !== harmful && [first, ...fixes].some(line => names(line, each)),
  )
  // To show the harm of a change on the standby, the scenario stops keepalived on the first director.
  const isRestart = (host: string, line: string): boolean =>
    /^(?:lvs|lb)2$/.test(`${harmful.on}`) && /^(?:lvs|lb)1$/.test(host) && /start keepalived/i.test(line)
  const strangers: string[] = fixes.flatMap(line => {
    const places: string =
      /^[\w ]+ on [^:]+/.exec(line)?.[0] ??
      line.match(/\b(on|conf of) \w+\d((,| and) \w+\d)*/gi)?.join() ??
      ''
    const hosts: string[] = places.match(/\b(lvs|lb|web)\d\b/g) ?? []
    return hosts.filter(host => !harmful.on.includes(host) && !isRestart(host, line))
  })
  return [
    ...blamed.map(each => `blames ${each.setting}`),
    ...[...new Set(strangers)].map(host => `a fix changes ${host}`),
  ]
}
