import fc from 'fast-check'
import { describe, test } from 'vitest'
import { distortionsOf } from './distortions.ts'
import { mayAlarm, mayBeAbsent, mayBeEmpty, mayBeIgnored } from './exceptions.ts'
import { readRecordings } from './recording.ts'
import { type Replayed, replay } from './replay.ts'
import { situations } from './situations.ts'

const recordings = readRecordings()
const all = Object.entries(situations).map(([title, situation]) => ({
  title,
  ...situation,
  recording: recordings.get(title) ?? {},
}))
type Played = (typeof all)[number]

/** Where texts are cut. TEST_SEED chooses other places. */
const places = fc.sample(fc.integer({ min: 1, max: 999 }), 101).map(each => each / 1000)

const isSilent = ({ exitCode, stdout }: Replayed) => exitCode === 0 && !/not (?:checked|tested)/.test(stdout)
const isAlarm = ({ exitCode }: Replayed) => exitCode === 1 || exitCode === 2
const isBug = ({ stdout }: Replayed) => stdout.includes('internal error')

/** Replays with each distortion of each of these answers. Returns a line for each wrong result. */
async function findWrong(
  { call, recording }: Played,
  questions: readonly string[],
  isWrong: (result: Replayed, question: string) => boolean,
  only?: readonly string[],
): Promise<string> {
  const changes = questions.flatMap(question =>
    Object.entries(distortionsOf(question))
      .filter(([name]) => (only?.includes(name) ?? true) && !(name === 'empty' && mayBeEmpty.test(question)))
      .map(([name, distort]) => ({ question, name, distort })),
  )
  const results = changes.map(async ({ question, name, distort }, index) => {
    const at = places[index % places.length] ?? 0
    const result = await replay(call, recording, { question, distort: value => distort(value, at) })
    const fails = isBug(result) || (result.isChanged && isWrong(result, question))
    return fails ? [`${question}, ${name} (${at}): ${result.stdout.split(/ \||\n/, 1)[0]}`] : []
  })
  return (await Promise.all(results)).flat().join('\n')
}

/** Questions that differ only in a process, an interface or an address have the same reader. */
const kindOf = (question: string) => question.replace(/\b(?:eth\d|lo|all|\d[\d.]*)\b/g, '*')

/** The questions that no earlier situation has asked. */
function listNew({ title, recording }: Played): string[] {
  const healthyFirst = all.toSorted((one, other) => Number(!!one.evidence) - Number(!!other.evidence))
  const earlier = healthyFirst.slice(
    0,
    healthyFirst.findIndex(each => each.title === title),
  )
  const seen = new Set(earlier.flatMap(each => Object.keys(each.recording).map(kindOf)))
  return Object.keys(recording).filter(question => !seen.has(kindOf(question)) && seen.add(kindOf(question)))
}

describe.concurrent.each(all)('$title', { timeout: 180_000 }, situation => {
  const { call, recording, evidence } = situation

  test('has a complete recording: npm run record -- readers', async ({ expect }) => {
    const result = await replay(call, recording)
    const unknown = result.unknown.filter(
      question => Object.keys(distortionsOf(question)).length > 0 && !mayBeAbsent.test(question),
    )
    expect(unknown.length, unknown.join('\n')).toBe(0)
    expect(evidence === undefined ? isSilent(result) : isAlarm(result), result.stdout).toBe(true)
  })

  if (evidence === undefined) {
    test('a source that is not understood leaves a trace, but raises no alarm', async ({ expect }) => {
      const isWrong = (result: Replayed, question: string) =>
        (isAlarm(result) && !mayAlarm.some(each => each.test(question))) ||
        (isSilent(result) && !mayBeIgnored.some(each => each.test(question)))
      const wrong = await findWrong(situation, listNew(situation), isWrong, [
        'empty',
        'a help text',
        'failed',
      ])
      expect(wrong.length, wrong).toBe(0)
    })
  } else {
    test('a damaged answer never turns the fault into a silent OK', async ({ expect }) => {
      const shown = Object.keys(recording).filter(question => evidence.test(question))
      expect(shown).not.toEqual([])
      const kinds = new Map(shown.map(question => [kindOf(question), question]))
      const wrong = await findWrong(situation, [...kinds.values()], isSilent)
      expect(wrong.length, wrong).toBe(0)
    })
  }
})
