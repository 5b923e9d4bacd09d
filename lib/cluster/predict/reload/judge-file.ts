/** Judges what a new file does to keepalived itself: whether it exits, rejects the file, or loads it with mistakes. */

import { addressesOf } from '@lvs/host/addresses'
import { elsewhere, fix, orElse } from '@lvs/host/findings'
import type { ConfigRule } from '@lvs/host/keepalived-conf'
import type { State } from '@lvs/plugin'
import { joinWords, withVerb } from '@lvs/plugin/text'
import { uniq } from 'es-toolkit/array'
import type { Concern } from '#model/problem.ts'
import { findConfigRule } from '#rules/rule-index.ts'
import type { Mistake } from '#wire/description/description.ts'
import { describeEdit } from './changes.ts'
import { type PendingReload, placeOf } from './pending.ts'
import { type DefectName, defects, keywordOf } from './simulation/defects.ts'

/** Reports a mistake at which keepalived exits. `held` are the VIPs that the director has. */
export function reportFatal(mistake: Mistake, host: string, held: readonly string[] = []): Concern {
  const rest = held.length === 0 ? '' : `, and may leave ${joinWords(held, 3)} behind: a split brain`
  const text = `keepalived ends there${rest}`
  return { rule: 'keepalived-would-end', state: 'CRITICAL', text, ...explain(mistake, host) }
}

function explain({ rule, text, actions, place }: Mistake, host: string) {
  return { because: text, actions, location: place, about: { host }, values: { rule } }
}

/**
 * Explains why keepalived does not run with the new file. `held` are the VIPs that the director has.
 * It exits at a `fatal` mistake, and at any mistake if the new file has reload_check_config (`strict`).
 * It keeps the loaded file if a reload cannot change a setting (`refused`), or if the test of that keyword fails.
 */
export function judgeRejection(
  { host, plan, mistakes, testFailure }: PendingReload,
  held: readonly string[],
): Concern[] {
  const fatal = mistakes.filter(({ isFatal }) => isFatal)
  const text = 'keepalived refuses the whole file, and keeps the loaded one'
  const refusal = { rule: 'reload-would-be-refused', state: 'WARNING', text, about: { host } } as const
  if (plan.result === 'fatal') return fatal.map(each => reportFatal(each, host, held))
  if (plan.result === 'refused') {
    const settings = plan.edits.flatMap(edit => (edit.effect === 'refused' ? keywordOf(edit) : []))
    const because = `a reload cannot change ${joinWords(settings)}`
    const actions = [
      fix('Undo this change'),
      orElse(fix(`Restart keepalived instead, if --restart ${host} is safe`)),
    ]
    return [
      { ...refusal, because, actions, values: { settings: settings.join() } },
      ...fatal.map(each => ({
        ...reportFatal(each, host),
        text: 'keepalived cannot start with this file later',
      })),
    ]
  }
  // The result is `strict` or `test fails`. `testFailure` is the first reason why `keepalived -t` fails.
  const cause = fatal[0] ?? testFailure
  if (cause === undefined) return []
  if (plan.result === 'strict') {
    const because = `with reload_check_config, each finding of keepalived -t is fatal: ${cause.text}`
    return [{ ...reportFatal(cause, host, held), because }]
  }
  const because = `the test of reload_check_config fails: ${cause.text}`
  return [{ ...refusal, ...explain(cause, host), text: `${text}. Its next start may fail too`, because }]
}

/**
 * Reports the new mistakes of a file that keepalived loads all the same. judgeRejection() reports the fatal ones.
 * If the mistakes of the loaded file are unknown, `mistakes` has all of the new file, so the text does not call them new.
 */
export function judgeMistakes({ host, loaded, mistakes }: PendingReload): Concern[] {
  return mistakes.flatMap((mistake): Concern | [] => {
    const rule = findConfigRule(mistake.rule)
    if (mistake.isFatal || rule?.state === 'OK' || rule?.state === 'advice') return []
    const state: State = rule?.state === 'CRITICAL' && isRuinous(rule) ? 'CRITICAL' : 'WARNING'
    const text = `keepalived loads a file with a ${loaded.mistakes === undefined ? '' : 'new '}mistake`
    return { rule: 'file-has-mistake', state, text, ...explain(mistake, host) }
  })
}

/** True if a mistake affects all clients of a service, the whole IPVS table, or more than its own block (`leavesBlock`). */
function isRuinous({ clients, leavesBlock, breaks }: ConfigRule): boolean {
  return clients === 'all fail' || leavesBlock === true || breaks?.includes('table') === true
}

/** Judges the edits of a file that keepalived does load. */
export function judgeEdits(pending: PendingReload): Concern[] {
  return [...judgeMovedVips(pending), ...judgeDefects(pending), ...judgeIgnored(pending)]
}

function* judgeMovedVips(pending: PendingReload): Generator<Concern> {
  const { movedVips } = pending.plan
  const [first] = movedVips
  if (first === undefined) return
  const vips = addressesOf(movedVips)
  const mark = first.to.vips.find(({ address }) => address === first.address)?.mark ?? first.to.mark
  yield {
    rule: 'vip-changes-instance',
    state: 'WARNING',
    text: `${withVerb(vips, 'changes its', 'change their', 3)} instance, and may get lost`,
    because: `${first.to.name} may add ${first.address} before ${first.from} removes it`,
    actions: [fix('Remove the VIP with one reload, and add it with a second one')],
    location: placeOf(mark, pending),
    about: { host: pending.host, vips },
  }
}

const defectWords: Readonly<Record<DefectName, string>> = {
  'persistence stays': 'the kernel may keep the old persistence',
  'weight 0 is 1': 'a real server with weight 0 may get weight 1',
  'weight stays': 'the kernel may keep the old weight',
  'new script fails': 'a MASTER may give up its role until the new script has run',
  'inhibit is lost': 'a real server that is down may stay in the wrong state',
  'checker crashes': 'the process of the health checks may crash, because a sorry server is gone',
}

function judgeDefects({ host, plan, loaded }: PendingReload): Concern[] {
  return plan.defects.map(name => ({
    rule: 'keepalived-defect',
    state: 'WARNING',
    text: defectWords[name],
    because: `keepalived ${loaded.model.global.version} has this defect, unless your distribution has fixed it`,
    actions: [
      elsewhere(
        fix(`Upgrade keepalived to ${defects[name].fixedIn}, or restart it while ${host} is a standby`),
      ),
    ],
    about: { host },
    values: { defect: name, fixedIn: defects[name].fixedIn },
  }))
}

/**
 * Reports the edits that keepalived ignores until a restart.
 * `state` is left out: it only names the first role, and nobody expects more of it.
 */
function* judgeIgnored({ host, plan }: PendingReload): Generator<Concern> {
  const edits = plan.edits.filter(
    edit => edit.effect === 'ignored until a restart' && keywordOf(edit) !== 'state',
  )
  if (edits.length === 0) return
  const details = edits.map(edit => describeEdit(edit).detail ?? '')
  yield {
    rule: 'change-needs-restart',
    state: 'OK',
    text: 'keepalived ignores a change until its next start',
    because: `a reload does not apply this: ${joinWords(uniq(details), 3)}`,
    actions: [],
    about: { host },
  }
}
