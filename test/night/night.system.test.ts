import { expect, test } from 'vitest'
import { need } from '../support/need.ts'
import { describeEvent } from './events.ts'
import { predict, type Step } from './model.ts'
import { type Report, startNight } from './night.ts'
import { script } from './script.ts'
import { shuffle } from './shuffle.ts'

const seed = Number(process.env.TEST_SEED ?? 1)
/** NIGHT_EVENTS=100 plays so many random events after the script, and prints each mail. */
const { NIGHT_EVENTS } = process.env

need(
  'netns',
  'keepalived',
  'haproxy',
  'nagios4',
  'icinga2',
  'nrpe',
  'arping',
  'ping',
  'pgrep',
  'busybox',
  'binaries',
  'reachable',
)("a night under Nagios and Icinga 2, with Debian's defaults", () => {
  const random = NIGHT_EVENTS === undefined ? [] : shuffle(Number(NIGHT_EVENTS), seed)
  const steps = predict([...script.map(([event]) => event), ...random])
  const order = `TEST_SEED=${seed} plays after the script:\n${random.map(describeEvent).join('\n')}`

  test(
    'each incident sends one PROBLEM and one RECOVERY in time, and planned work sends nothing',
    async ({ onTestFailed }) => {
      const diary: string[] = []
      onTestFailed(() => console.log(`${order}\n\nThe night so far:\n${diary.join('\n')}`))
      const judge = ({ diary: lines, faults }: Report) => {
        diary.push(...lines)
        if (NIGHT_EVENTS !== undefined) console.log(lines.join('\n'))
        expect(faults, lines[0]).toEqual([])
      }
      await using night = await startNight()
      for (const step of steps) judge(await night.play(step))
      judge(await night.finish(steps.at(-1) as Step))
    },
    steps.length * 30_000,
  )
})
