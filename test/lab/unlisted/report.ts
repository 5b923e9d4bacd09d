import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { firstLine } from '../play.ts'
import { lanes, makePool } from '../pool.ts'
import { type Measured, measure, type Score } from './measure.ts'
import { sets, type Unlisted } from './unlisted.ts'

const page = fileURLToPath(new URL('../unlisted.md', import.meta.url))

const unlisted = Object.values(sets).flat()

type Result = readonly [Unlisted, Measured]

/** npm run lab -- unlisted [--write] [WORD...]: plays the faults of a file, or those with a word in their title, and counts how many are named. */
export async function measureUnlisted(
  words: readonly string[],
  say: (text: string) => void,
): Promise<number> {
  const chosen = words.filter(each => each !== '--write')
  const queue =
    chosen.length === 0
      ? [...unlisted]
      : [
          ...new Set(
            chosen.flatMap(word => sets[word] ?? unlisted.filter(({ title }) => title.includes(word))),
          ),
        ]
  await using pool = makePool()
  const results: Result[] = []
  const lane = async () => {
    for (let fault = queue.shift(); fault !== undefined; fault = queue.shift()) {
      const current = fault
      const measured = await pool
        .use(current.title, cluster => measure(cluster, current))
        .catch((error): Measured => ({ score: 'not played', alarms: [], problems: [String(error)] }))
      results.push([current, measured])
      say(describe([current, measured]))
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  const scores = results.map(([, { score }]) => score)
  say(summarize(scores))
  if (words.includes('--write')) {
    writeFileSync(page, renderPage(results, readFileSync(page, 'utf8')))
    say('wrote test/lab/unlisted.md')
  }
  return scores.includes('false alarm') || scores.includes('not played') ? 2 : 0
}

/** With every statement: only a reader can tell whether one of them is false. */
function describe([{ title }, { score, alarms, problems }]: Result): string {
  const statements = alarms.flatMap(({ by, verdict }) =>
    verdict.problems.map(({ state, text }) => ({ by, line: `${state} - ${text}` })),
  )
  const lines = [...Map.groupBy(statements, ({ line }) => line)].map(
    ([line, same]) => `${same.map(({ by }) => by).join(', ')}: ${line}`,
  )
  return [`${score}: ${title}`, ...(score === 'not played' ? problems : lines)].join('\n     ')
}

function summarize(scores: readonly string[]): string {
  const count = (...kinds: readonly Score[]) =>
    scores.filter(score => kinds.some(kind => kind === score)).length
  const rest = `${count('noticed')} only noticed, ${count('missed')} missed; ${count('false alarm')} false alarms`
  return `${count('named')} of ${count('named', 'noticed', 'missed')} faults named by their cause, ${rest}`
}

/** All faults need more than an hour. So a run replaces only the rows of those that it has played. */
function renderPage(results: readonly Result[], old: string): string {
  const rows = new Map(old.split('\n').map(row => [row.slice(2).split(' | ')[0], row]))
  for (const [{ title }, { score, alarms }] of results) {
    const [by = '', line = ''] = alarms.slice(0, 1).flatMap(first => [first.by, firstLine(first.verdict)])
    rows.set(title, `| ${title} | ${score} | ${by} | ${line.replaceAll('|', '\\|')} |`)
  }
  const titles = new Set(unlisted.map(({ title }) => title))
  const known = [...titles].flatMap(title => rows.get(title) ?? [])
  return `# Faults outside the matrix: the last result of each

Many rules were written for these faults after their first run. So this page does not show how the checks deal with new faults:
[docs/reference/figures.md](../../docs/reference/figures.md#new-faults) has that figure, and explains the results.

\`npm run lab -- unlisted --write\` has recorded ${known.length} of ${titles.size} entries here: ${summarize(known.map(row => row.split(' | ')[1] ?? ''))}.

The watches "as root" may read the packet filter, like an agent with the lines for sudo of [permissions.md](../../docs/reference/permissions.md).

| fault | result | watch | first line |
|---|---|---|---|
${known.join('\n')}
`
}
