import { describeAge } from '../../../../core/days.ts'
import { type Finding, reportUnknown, state } from '../../../../core/finding.ts'
import { quoteWord } from '../../../../core/shell-word.ts'
import { clean, joinWords, shorten } from '../../../../core/text.ts'
import type { Launch } from '../../../../probe/host/second-keepalived.ts'
import type { DirectorView } from '../../director-view.ts'
import type { DirectorRule } from '../../rules.ts'

const rule = 'started-twice' satisfies DirectorRule
/** Seconds that a restart may take: the old keepalived ends while the new one starts. */
const restart = 10

/** Reports other keepaliveds that manage the same VIPs or virtual servers. */
export function judgeRivals({ facts }: DirectorView): Finding[] {
  const { own, others = [] } = facts.rivals ?? {}
  if (own === undefined || !facts.uptime.ok) return []
  const uptime = facts.uptime.value
  const unknown = others.flatMap(({ pid, shared }) => {
    if (shared === undefined || shared.ok) return []
    return [reportUnknown(rule, shared, `the VIPs of another keepalived, process ${pid}, are unknown`)]
  })
  const same = others.filter(({ shared }) => shared?.ok === true && shared.value.length > 0)
  const claims = new Set(same.flatMap(({ shared }) => (shared?.ok === true ? shared.value : [])))
  if (same.length === 0) return unknown
  const all = [own, ...same].toSorted((one, other) => rank(one) - rank(other) || one.started - other.started)
  const youngest = Math.min(...all.map(({ started }) => uptime - started))
  if (youngest < restart) {
    const text = `another keepalived runs, but one of them was started only ${describeAge(youngest)} ago`
    return [state('OK', text, { rule }), ...unknown]
  }
  const [often, together] = all.length === 2 ? ['twice', 'both'] : [`${all.length} times`, 'all']
  const text = `keepalived runs ${often}: ${joinWords(all.map(describe))} ${together} manage ${clean(joinWords([...claims], 2))}`
  const details = all.map(
    ({ pid, started, command }) =>
      `process ${pid} was started ${describeAge(uptime - started)} ago: ${clean(command)}`,
  )
  return [state('WARNING', text, { rule, hint: hintToStop(all), details }), ...unknown]
}

/** The keepalived of its service should stay, then the oldest one. */
function rank({ startedBy }: Launch): number {
  return startedBy === 'keepalived.service' ? 0 : isService(startedBy) ? 1 : 2
}

function isService(startedBy: string | undefined): startedBy is string {
  return startedBy?.endsWith('.service') === true
}

/** `process 47 (started by hand: keepalived -P)`; -v shows the whole command. */
function describe({ pid, startedBy, command }: Launch): string {
  if (isService(startedBy)) return `process ${pid} (${startedBy})`
  const how = startedBy === 'hand' ? 'started by hand: ' : ''
  return `process ${pid} (${how}${clean(shorten(command, 50))})`
}

/** When one of them ends, it removes the VIPs and virtual servers of the other, so that one needs a restart. */
function hintToStop([kept, ...extra]: readonly Launch[]): string {
  if (!isService(kept?.startedBy)) {
    const pids = [kept, ...extra].map(each => each?.pid)
    return `Stop all of them: kill ${pids.join(' ')}. When they have ended, run: systemctl start keepalived`
  }
  const services = extra.flatMap(({ startedBy }) => (isService(startedBy) ? [startedBy] : []))
  const pids = extra.flatMap(({ pid, startedBy }) => (isService(startedBy) ? [] : [pid]))
  const stop = [
    ...(services.length === 0 ? [] : [`systemctl stop ${services.map(quoteWord).join(' ')}`]),
    ...(pids.length === 0 ? [] : [`kill ${pids.join(' ')}`]),
  ]
  return `Run: ${stop.join('; ')}. When it has ended, run: systemctl restart ${quoteWord(kept?.startedBy.replace(/\.service$/, ''))}`
}
