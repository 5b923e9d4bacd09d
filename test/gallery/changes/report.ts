/** Today's answers for the saved looks, and their scores. */

import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import { readCall } from '../../../lib/runtime/run.ts'
import { check } from '../../../plugins/check_lvs_cluster.ts'
import { explainAll } from '../../cluster/diagnose.ts'
import { openLook } from '../../lab/status/look-files.ts'
import { showStatus } from '../answers.ts'
import type { ShapeName } from '../incidents/incident.ts'
import { isOk } from '../incidents/judge.ts'
import { isInGuest, type Run } from '../incidents/stage.ts'
import { describeSample, failsOften } from '../incidents/traffic.ts'
import {
  type Change,
  describeChange,
  findHarmful,
  isStarved,
  type Played,
  readScenes,
  shapes,
} from './plan.ts'
import { countShown, findNamingLine, listLines, listSuspicions } from './score.ts'

export interface Scored extends Played {
  readonly name: string
  readonly shape: ShapeName
  readonly harmful: Change | undefined
  readonly output: string
  /** The clients agree with the plan. */
  readonly isValid: boolean
  /** The agent on a host with the harmful change still answers. */
  readonly hasAgent: boolean
  readonly line: number | undefined
  readonly shown: ReturnType<typeof countShown>
  readonly suspicions: readonly string[]
  readonly mails: readonly string[]
}

const replay = ({ look }: Run): string => showStatus(openLook(look))

/** Advice for a later failover claims no cause. */
function listFixes(look: Snapshot): string[] {
  return explainAll(look)
    .flatMap(({ steps }) => steps)
    .filter(({ action, label }) => action.kind === 'fix' && !label.startsWith('for the next'))
    .map(({ label, text }) => `${label}: ${text}`)
}

function listMails(look: Snapshot): string[] {
  return ['clients', 'redundancy'].flatMap(about => {
    const call = readCall(check, ['--site', 'shop.yaml', '--about', about])
    if ('exitCode' in call) throw new Error(call.stdout)
    const { state, rule = 'no rule' } = call.mode.judge(look, call.values)
    return state === 'OK' ? [] : `${about} is ${state} (${rule})`
  })
}

export function scoreScene(shape: ShapeName, name: string, played: Played): Scored {
  const harmful: Change | undefined = findHarmful(played)
  const look: Snapshot = openLook(played.changed.look)
  const output: string = showStatus(look)
  return {
    ...played,
    name,
    shape,
    harmful,
    output,
    shown: countShown(output, harmful),
    isValid:
      (harmful ?? played.fault) === undefined ? played.clients.failed === 0 : failsOften(played.clients),
    hasAgent: look.views.some(({ host }) => harmful?.on.includes(host)),
    line: harmful && findNamingLine(output, harmful),
    suspicions: listSuspicions(
      output,
      listFixes(look).filter(each => output.includes(each)),
      played,
      shape,
    ),
    mails: (harmful ?? played.fault) === undefined ? listMails(look) : [],
  }
}

export function scoreSeed(seed: number): Scored[] {
  return shapes.flatMap(shape =>
    Object.entries(readScenes('looks', seed, shape)).map(([name, played]) => scoreScene(shape, name, played)),
  )
}

/** Lists what is wrong with today's answer. Empty if it is right. */
export function listFlaws({
  isValid,
  harmful,
  line,
  suspicions,
  mails,
  output,
  fault,
  shown,
}: Scored): string[] {
  if (!isValid) return ['invalid']
  if ((harmful ?? fault) === undefined) return mails.map(each => `mail: ${each}`)
  return [
    ...(harmful && line === undefined ? ['not named'] : []),
    ...(isOk(output) ? ['the state is OK'] : []),
    ...(shown.others > 0 ? [`other changes: ${shown.others}`] : []),
    ...suspicions,
  ]
}

export function renderScene(scored: Scored): string {
  const { name, changes, clients, seconds, good, beforeFailover, changed, output } = scored
  const show = (title: string, text: string): string[] => [`--- ${title}`, ...listLines(text).slice(0, 12)]
  return [
    `=== ${name}: ${listFlaws(scored).join('; ') || 'right'}${[good, changed].some(isStarved) ? ' (a program has missed its time limit)' : ''}`,
    ...changes.map(each => `${each.isHarmful ? 'HARMFUL ' : 'harmless'} ${describeChange(each)}`),
    `${describeSample(clients)}. The scene took ${seconds} s, and status ${good.seconds} s and ${changed.seconds} s`,
    ...(beforeFailover === undefined ? [] : show('before the failover', replay(beforeFailover))),
    ...show('status', output),
    ...(scored.onConsole === undefined ? [] : show('on the console', scored.onConsole)),
    '',
  ].join('\n')
}

export function renderTotals(all: readonly Scored[]): string {
  const row = (title: string, some: readonly Scored[]): string => {
    const onIpvs: number = some.filter(({ shape }) => isInGuest(shape)).length
    return `| ${title} | ${some.length} | ${onIpvs} | ${some.length - onIpvs} |`
  }
  const {
    harmful = [],
    harmless = [],
    unchanged = [],
    invalid = [],
  } = Object.groupBy(all, each =>
    each.isValid ? (each.harmful ? 'harmful' : each.fault ? 'unchanged' : 'harmless') : 'invalid',
  )
  const repeatFor = (key: keyof Scored['shown']): Scored[] =>
    [...harmful, ...unchanged].flatMap(each => Array<Scored>(each.shown[key]).fill(each))
  const seen: Scored[] = harmful.filter(each => each.hasAgent)
  const cutOff: Scored[] = harmful.filter(each => each.line === undefined && each.onConsole !== undefined)
  return [
    '| scenes | all | IPVS | proxies |\n|---|---|---|---|',
    row('harmful', harmful),
    row(
      '… named in the first five lines',
      harmful.filter(each => each.line !== undefined),
    ),
    row(
      '… the same, as played',
      harmful.filter(each => each.harmful && findNamingLine(each.changed.output, each.harmful)),
    ),
    row(
      '… with a possible false cause',
      harmful.filter(each => each.suspicions.length > 0),
    ),
    row(
      '… with the state OK',
      harmful.filter(each => isOk(each.output)),
    ),
    row(
      '… on a back end without an agent',
      harmful.filter(each => !isInGuest(each.shape) && each.harmful?.on[0]?.startsWith('web')),
    ),
    row('… not named, on a host that is cut off', cutOff),
    row(
      '… of these, named on its console',
      cutOff.filter(each => each.harmful && findNamingLine(each.onConsole ?? '', each.harmful)),
    ),
    row(
      '… named as played, on the monitoring host or on that console',
      harmful.filter(({ harmful: change, changed, onConsole = '' }) =>
        [changed.output, onConsole].some(each => change && findNamingLine(each, change)),
      ),
    ),
    row('harmful, on a host whose agent still answers', seen),
    row(
      '… named in the first five lines, as played',
      seen.filter(each => each.harmful && findNamingLine(each.changed.output, each.harmful)),
    ),
    row('faults that no change has caused', unchanged),
    row(
      '… with a change shown',
      unchanged.filter(each => each.shown.others > 0),
    ),
    row('lines with the harmful change', repeatFor('harmful')),
    row('lines with another change', repeatFor('others')),
    row('harmless', harmless),
    row(
      '… with a mail',
      harmless.filter(each => each.mails.length > 0),
    ),
    row('invalid', invalid),
  ].join('\n')
}
