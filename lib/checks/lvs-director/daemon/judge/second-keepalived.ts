import { describeAge } from '@lvs/host/data'
import { type Action, daemon, disruptiveStep, fix } from '@lvs/host/findings'
import type { KeepalivedLaunch } from '@lvs/host/keepalived'
import { clean, joinWords, quoteWord, shorten } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import type { DirectorView } from '../../director-view.ts'
import { ifSecondFileUnknown, report } from '../rules.ts'

/** Seconds that a restart may take: the old keepalived ends while the new one starts. */
const restartSeconds = 10

/** Reports other keepaliveds in this network namespace that manage the same VIPs, virtual servers or VRIDs (`shared`). */
export function judgeSecondKeepalived({ facts }: DirectorView): Finding[] {
  const { own, others = [] } = facts.rivals ?? {}
  if (own === undefined || !facts.uptime.ok) return []
  const uptime = facts.uptime.value
  const unknown = others.flatMap(({ pid, shared }) => {
    if (shared === undefined || shared.ok) return []
    const text = `the VIPs of another keepalived, process ${pid}, are unknown: ${shared.text}`
    const facts = { values: { pids: String(pid) }, actions: shared.hint }
    return report('started-twice', text, {
      ...facts,
      case: ifSecondFileUnknown,
    })
  })
  const same = others.filter(({ shared }) => shared?.ok === true && shared.value.length > 0)
  const claims = new Set(same.flatMap(({ shared }) => (shared?.ok === true ? shared.value : [])))
  if (same.length === 0) return unknown
  const all = [own, ...same].toSorted((one, other) => rank(one) - rank(other) || one.started - other.started)
  const youngest = Math.min(...all.map(({ started }) => uptime - started))
  if (youngest < restartSeconds) {
    const text = `another keepalived runs, but one of them was started only ${describeAge(youngest)} ago`
    return [report('started-twice', text, { case: 'during a restart' }), ...unknown]
  }
  const [often, together] = all.length === 2 ? ['twice', 'both'] : [`${all.length} times`, 'all']
  const text = `keepalived runs ${often}: ${joinWords(all.map(describe))} ${together} manage ${clean(joinWords([...claims], 2))}`
  const details = all.map(
    ({ pid, started, command }) =>
      `process ${pid} was started ${describeAge(uptime - started)} ago: ${clean(command)}`,
  )
  // The finding has no `about`, because `shared` is incomplete: it lists only VIPs, or only virtual servers, or only VRIDs.
  const values = { pids: all.map(({ pid }) => pid).join(' ') }
  return [report('started-twice', text, { values, actions: hintToStop(all), details }), ...unknown]
}

/** Ranks which keepalived should stay: that of keepalived.service first. Among equals, the caller prefers the oldest. */
function rank({ startedBy }: KeepalivedLaunch): number {
  return startedBy === 'keepalived.service' ? 0 : isService(startedBy) ? 1 : 2
}

function isService(startedBy: string | undefined): startedBy is string {
  return startedBy?.endsWith('.service') === true
}

/** `process 47 (started by hand: keepalived -P)`; -v shows the whole command. */
function describe({ pid, startedBy, command }: KeepalivedLaunch): string {
  if (isService(startedBy)) return `process ${pid} (${startedBy})`
  const how = startedBy === 'hand' ? 'started by hand: ' : ''
  return `process ${pid} (${how}${clean(shorten(command, 50))})`
}

/**
 * Returns the command that stops all keepaliveds but the first. If the first is not a service, the command replaces it too.
 * A keepalived that ends removes the VIPs and virtual servers of the other, so that one needs a restart at once.
 */
function hintToStop([kept, ...extra]: readonly KeepalivedLaunch[]): Action[] {
  const unit: string | undefined = isService(kept?.startedBy) ? kept.startedBy : undefined
  const ending = unit === undefined && kept !== undefined ? [kept, ...extra] : extra
  const services = ending.flatMap(({ startedBy }) => (isService(startedBy) ? quoteWord(startedBy) : []))
  const pids = ending.flatMap(({ pid, startedBy }) => (isService(startedBy) ? [] : pid))
  const stop: string[] = [
    ...(services.length === 0 ? [] : [`systemctl stop ${services.join(' ')}`]),
    ...(pids.length === 0 ? [] : [`kill ${pids.join(' ')}`]),
    ...pids.map(pid => `while test -e /proc/${pid}; do sleep 1; done`),
  ]
  const start =
    unit === undefined ? daemon.start : `systemctl restart ${quoteWord(unit.replace(/\.service$/, ''))}`
  return [fix('Leave one keepalived', [disruptiveStep(stop.join('; '), 'the director for a moment'), start])]
}
