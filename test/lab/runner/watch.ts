/** Runs the single checks after a cause, and returns their last answers for the judge. */
import { readVerdict } from '../../support/verdict.ts'
import { compareAlarm, compareQuiet, listQuiet } from './judge/checks.ts'
import type { Answer } from './recordings.ts'
import type { Alarm, Scenario } from './scenario.ts'
import type { Playing, Watches } from './topology.ts'
import { pause } from './work.ts'

/** The seconds of an alarm without `within`. */
const usualPatience: number = 60

export async function watchFault(watches: Watches, scenario: Scenario, playing: Playing): Promise<Answer[]> {
  const began: number = performance.now()
  const since = (): number => (performance.now() - began) / 1000
  const isForStatus: boolean = playing.only === 'status'
  const alarms: Alarm[] = (scenario.expect.alarms ?? []).filter(each => !(isForStatus && each.endsFault))
  const raised: Answer[][] = await Promise.all(
    alarms.map((alarm, index) => {
      const confirms = index === 0 && !isForStatus ? chooseConfirmation(watches, alarm, playing) : undefined
      return awaitAlarm(watches, alarm, since, confirms)
    }),
  )
  if (isForStatus) return raised.flat()
  // Not earlier: another connection would change which real server gets the next one.
  const quiet: Answer[][] = await Promise.all(
    listQuiet(scenario, playing.isThorough ? watches.all : []).map(name =>
      awaitQuiet(watches, scenario, name, since),
    ),
  )
  return [...raised, ...quiet].flat()
}

function chooseConfirmation(
  watches: Watches,
  { by }: Alarm,
  { confirmed }: Playing,
): 'first' | 'last' | undefined {
  const when = watches.confirms?.(by)
  const isKnown: boolean = confirmed?.has(by) ?? false
  confirmed?.add(by)
  return when === 'last' && isKnown ? undefined : when
}

/** Runs a check until it reports what it must, or something that it must not, or until the time is over. */
async function awaitAlarm(
  watches: Watches,
  alarm: Alarm,
  since: () => number,
  confirms: 'first' | 'last' | undefined,
): Promise<Answer[]> {
  const areRight = (answers: readonly Answer[]): boolean =>
    answers.every(each => compareAlarm(alarm, each) === undefined)
  for (let isBuilt: boolean = confirms === 'first'; ; isBuilt = false) {
    const asked: number = since()
    let answers: Answer[] = await watches.ask(alarm.by, isBuilt)
    if (areRight(answers) && confirms !== undefined && !isBuilt) answers = await watches.ask(alarm.by, true)
    const isLate: boolean = asked > (alarm.within ?? usualPatience) * watches.slowness
    if (areRight(answers) || isLate || !answers.every(each => mayComeFirst(alarm, each)))
      return answers.map(each => ({ ...each, seconds: Math.round(since() * 10) / 10 }))
    // A report that takes long needs fewer runs.
    await pause(Math.min(2, Math.max(0.5, asked / 4)))
  }
}

function mayComeFirst({ within, state, rule, or = [], before = [] }: Alarm, { finding }: Answer): boolean {
  const verdict = readVerdict(finding)
  const [first = ''] = verdict.rules
  if (within === undefined || verdict.state === 'OK') return true
  // With the right rule in another state, the next run decides.
  if ([rule, ...or].includes(first)) return verdict.state !== state || before.includes(rule)
  return before.includes(first)
}

async function awaitQuiet(
  watches: Watches,
  scenario: Scenario,
  name: string,
  since: () => number,
): Promise<Answer[]> {
  for (; ; await pause()) {
    const answers: Answer[] = await watches.ask(name)
    const isLate: boolean = since() > (watches.allowSeconds?.(name) ?? 0) * watches.slowness
    if (isLate || answers.every(each => compareQuiet(scenario, each) === undefined)) return answers
  }
}
