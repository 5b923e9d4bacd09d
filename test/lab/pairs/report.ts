import { spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { describeMissing } from '../../support/requirements.ts'
import { pairNeeds, program } from './pair.ts'
import { type ListedScene, listScenes, playScene, type Result, type Score } from './scene.ts'

/** Scenes mostly wait, so more of them run at once than a small machine has processors. */
const lanes = 4

/** npm run lab -- pairs [NAME...] [--write] [--keep PAGE] */
export async function measurePairs(args: string[], say: (text: string) => void): Promise<number> {
  const options = { write: { type: 'boolean' }, keep: { type: 'string' } } as const
  const { values, positionals: names } = parseArgs({ args, options, allowPositionals: true })
  const missing = describeMissing(['root', 'backEnds', ...pairNeeds.filter(name => name !== 'binaries')])
  if (missing !== undefined) throw new Error(missing)
  if (values.write && names.length > 0)
    throw new Error('pairs: --write plays all scenes, so it takes no names')
  const page = values.keep ?? (values.write ? 'results' : undefined)
  const file = new URL(`${page}.md`, import.meta.url)
  if (values.keep !== undefined && existsSync(file))
    throw new Error(`pairs: ${page}.md exists, and must not change`)
  const results = await playScenes(await chooseScenes(names), result => say(describe(result)))
  say(summarize(results).join('\n'))
  if (page !== undefined) {
    writeFileSync(file, renderPage(results, args, values.keep !== undefined))
    say(`wrote test/lab/pairs/${page}.md`)
  }
  const isWrong = ({ score, falseStatements }: Result) =>
    score === 'false alarm' || score === 'not played' || falseStatements.length > 0
  return results.some(isWrong) ? 2 : 0
}

export async function chooseScenes(names: readonly string[]): Promise<ListedScene[]> {
  const all = await listScenes()
  const known = [...new Set(all.flatMap(({ set, name }) => [set, name]))]
  const unknown = names.find(name => !known.includes(name))
  if (unknown !== undefined)
    throw new Error(`pairs: unknown scene ${unknown}, expected one of ${known.join(', ')}`)
  return all.filter(({ set, name }) => names.length === 0 || names.includes(set) || names.includes(name))
}

async function playScenes(scenes: readonly ListedScene[], show: (result: Result) => void): Promise<Result[]> {
  const results: Result[] = []
  const queue = scenes.entries()
  const lane = async () => {
    for (const [index, scene] of queue) {
      const result = await playScene(scene)
      results[index] = result
      show(result)
    }
  }
  await Promise.all(Array.from({ length: lanes }, lane))
  return results
}

/** With the whole output: only a reader can find all false statements. */
function describe({ scene, score, falseStatements, output }: Result): string {
  const marks = falseStatements.map(line => `FALSE STATEMENT: ${line}\n`).join('')
  return `== ${score}: ${scene.name}: ${scene.title}\n${output}${marks}`
}

function summarize(results: readonly Result[]): string[] {
  return [...Map.groupBy(results, ({ scene }) => scene.set)].map(([set, ofSet]) => {
    const scores = Map.groupBy(ofSet, ({ score }) => score)
    const order: readonly Score[] = [
      'named',
      'named later',
      'noticed',
      'missed',
      'quiet',
      'false alarm',
      'not played',
    ]
    const counts = order.flatMap(score => (scores.has(score) ? `${scores.get(score)?.length} ${score}` : []))
    const untrue = ofSet.filter(({ falseStatements }) => falseStatements.length > 0).length
    return `${set}, ${ofSet.length} scenes: ${counts.join(', ')}; ${untrue} with a false statement`
  })
}

function renderPage(results: readonly Result[], args: readonly string[], isKept: boolean): string {
  const rows = results.map(({ scene, score, falseStatements, output }) => {
    const result = falseStatements.length === 0 ? score : `${score}, with a false statement`
    const cells = [scene.set, `\`${scene.name}\`: ${scene.title}`, result, output.split('\n')[0] ?? '']
    return `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`
  })
  const version = spawnSync(program, ['--version'], { encoding: 'utf8' }).stdout.trim()
  return `# Pairs with a proxy: ${isKept ? 'a run that stays on record' : 'the last run'}

\`npm run lab -- pairs ${args.join(' ')}\` wrote this page, with ${version}.
[docs/dev/lab.md](../../../docs/dev/lab.md#pairs-with-a-proxy) explains the results.
A model wrote the scenes and their patterns, so the results are model-labelled.

${summarize(results)
  .map(line => `- ${line}`)
  .join('\n')}

| set | scene | result | first line |
|---|---|---|---|
${rows.join('\n')}
`
}
