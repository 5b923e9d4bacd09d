import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { firstLine } from '../play.ts'
import { lanes, makePool } from '../pool.ts'
import { type Measured, measure, type Score } from './measure.ts'
import { sets, type Unlisted } from './unlisted.ts'

const page = fileURLToPath(new URL('../../../docs/unlisted.md', import.meta.url))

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
  await using pool = makePool(say, 1)
  const results: Result[] = []
  const lane = async () => {
    for (let fault = queue.shift(); fault !== undefined; fault = queue.shift()) {
      const current = fault
      const measured = await pool
        .use(cluster => measure(cluster, current))
        .catch((error): Measured => ({ score: 'not played', alarms: [], problems: [String(error)] }))
      results.push([current, measured])
      say(describe([current, measured]))
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  say(summarize(results))
  if (words.includes('--write')) {
    writeFileSync(page, renderPage(results))
    say('wrote docs/unlisted.md')
  }
  return countScores(results, 'false alarm', 'not played') > 0 ? 2 : 0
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

function countScores(results: readonly Result[], ...scores: readonly Score[]): number {
  return results.filter(([, { score }]) => scores.includes(score)).length
}

function summarize(results: readonly Result[]): string {
  const faults = countScores(results, 'named', 'noticed', 'missed')
  const rest = `${countScores(results, 'noticed')} only noticed, ${countScores(results, 'missed')} missed`
  return `${countScores(results, 'named')} of ${faults} faults named by their cause, ${rest}; ${countScores(results, 'false alarm')} false alarms`
}

function renderPage(results: readonly Result[]): string {
  const rows = unlisted.flatMap(fault => {
    const [, measured] = results.find(([each]) => each === fault) ?? []
    if (measured === undefined) return []
    const {
      score,
      alarms: [first],
    } = measured
    const [by, line] = first === undefined ? ['', ''] : [first.by, firstLine(first.verdict)]
    return `| ${fault.title} | ${score} | ${by} | ${line.replaceAll('|', '\\|')} |`
  })
  return `# Faults that no rule was written for

[faults.md](faults.md) shows that the checks find known faults. The faults on this page measure how they deal with others. They happened in
production somewhere, or could have. Made by \`npm run lab -- unlisted --write\` on ${new Date().toISOString().slice(0, 10)}: ${summarize(results)}.

"named": a check names the cause. "noticed": checks report only what clients or health checks notice. "quiet": this is not a fault, and nobody reports
anything. The watches "as root" may read the packet filter, like a monitoring agent with the lines for sudo of [permissions.md](permissions.md).

| fault | result | watch | first line |
|---|---|---|---|
${rows.join('\n')}
`
}
