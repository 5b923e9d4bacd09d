import { readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { Turns } from '../../../lib/probe/turns.ts'
import { diagnose } from '../../cluster/diagnose.ts'
import type { Followed } from '../follow.ts'
import { playedKeepalived } from '../machine/keepalived.ts'
import { makePool } from '../pool.ts'
import { renderStatusChapters, splitPage } from './page.ts'
import { labRecordings } from './recordings.ts'
import { listScenes, playScene, type StatusScene } from './scenes.ts'

const faultsPage = new URL('../faults.md', import.meta.url)

/** `npm run lab -- status`. With `--recorded`, it plays nothing: the page is made again from the last recordings. */
export async function proveStatus(words: readonly string[], say: (text: string) => void): Promise<number> {
  const all = await listScenes((await playedKeepalived()).version)
  const names = words.filter(word => !['--write', '--recorded', '--binary'].includes(word))
  const unknown = names.find(name => !all.some(each => each.name === name))
  if (unknown !== undefined) throw new Error(`status: unknown fault, pair or day ${unknown}`)
  const chosen = words.includes('--recorded')
    ? []
    : all.filter(({ name }) => names.length === 0 || names.includes(name))
  const as = words.includes('--binary') ? 'binary' : 'agent'
  const isWriting = words.includes('--write')
  await using pool = makePool()
  const fixes = new Map<string, Followed>()
  const play = async (scene: StatusScene) => {
    const {
      last: facts,
      runs,
      mismatch,
      first,
      followed,
      ...played
    } = await pool
      .use(scene.name, cluster => playScene(cluster, scene, as), as === 'agent')
      .catch(error => ({
        last: undefined,
        runs: 0,
        mismatch: undefined,
        first: undefined,
        followed: undefined,
        problems: [String(error)],
      }))
    const problems = [
      ...played.problems,
      mismatch ?? [],
      followed?.outcome === 'failed' ? followed.note : [],
    ].flat()
    if (followed !== undefined) fixes.set(scene.name, followed)
    if (isWriting && facts !== undefined) labRecordings.add(scene.name, facts)
    const said =
      facts && `run ${runs}, ${Math.round((facts.ended - facts.began) / 1000)} s: ${diagnose(facts).sentence}`
    say(
      `${problems.length === 0 ? 'ok  ' : 'FAIL'} ${scene.name}, ${followed ? `${followed.outcome}, ` : ''}${said}`,
    )
    for (const line of first?.match(/^(?:shop|fault \d+) is .*/gm) ?? []) say(`     run 1: ${line}`)
    for (const problem of problems) say(`     ${problem.replaceAll('\n', '\n     ')}`)
    return problems.length === 0
  }
  // Eight hosts start the program at once. With several guests on a processor, their services would really be too slow.
  const turns = new Turns(as === 'binary' ? availableParallelism() : chosen.length)
  const passed = (await Promise.all(chosen.map(scene => turns.run(() => play(scene))))).filter(Boolean).length
  say(`${passed} of ${chosen.length} as declared`)
  if (isWriting) {
    labRecordings.pack()
    const page = readFileSync(faultsPage, 'utf8')
    writeFileSync(faultsPage, splitPage(page)[0] + renderStatusChapters(all, page, fixes))
    say('wrote test/lab/faults.md')
  }
  return passed === chosen.length ? 0 : 2
}
