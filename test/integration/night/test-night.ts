import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import type { Event } from './events.ts'
import { predict, type Step } from './model.ts'
import { type Report, startNight } from './night.ts'

/**
 * Defines the test that plays these events. It prints the mails after a failure.
 * If `isVerbose`, it prints the mails of each event at once, with their differences from the model.
 */
export function testNight(events: readonly Event[], isVerbose = false): void {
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
    const steps = predict(events)

    test(
      'each incident sends one PROBLEM and one RECOVERY in time, and planned work sends nothing',
      async ({ onTestFailed }) => {
        const diary: string[] = []
        onTestFailed(() => console.log(`The night so far:\n${diary.join('\n')}`))
        const judge = ({ diary: lines, faults }: Report) => {
          diary.push(...lines)
          if (isVerbose) console.log([...lines, ...faults.map(each => `  WRONG ${each}`)].join('\n'))
          expect.soft(faults, lines[0]).toEqual([])
        }
        await using night = await startNight()
        for (const step of steps) judge(await night.play(step))
        judge(await night.finish(steps.at(-1) as Step))
      },
      120_000 + steps.length * 30_000,
    )
  })
}
