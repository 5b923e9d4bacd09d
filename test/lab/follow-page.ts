import { escapeCell } from '../../scripts/generate/cell.ts'
import { type Followed, outcomes } from './follow.ts'

const heading = '\n## The printed fixes\n'

/** The rows of the last chapter of a page with results, by the names of their scenes. */
export function readFixRows(page: string): Map<string, string> {
  const rows = (page.split(heading)[1] ?? '').matchAll(/^\| `(.+?)` \| (.*) \|$/gm)
  return new Map([...rows].map(([, name = '', cells = '']) => [name, cells]))
}

/** Scenes that were not played keep their rows of the old page. */
export function renderFixChapter(
  names: readonly string[],
  oldPage: string,
  played: ReadonlyMap<string, Followed> = new Map(),
): string {
  const cells = readFixRows(oldPage)
  for (const [name, { outcome, note }] of played)
    cells.set(name, `${outcome} | ${escapeCell(note.split('\n')[0] ?? '')}`)
  const listed = names.filter(name => cells.has(name))
  const counts = Object.entries(outcomes).map(([outcome, meaning]) => {
    const { length } = listed.filter(name => cells.get(name)?.startsWith(`${outcome} |`))
    return `| ${outcome} | ${length} | ${meaning} |\n`
  })
  return `${heading}
Each scene follows the steps that \`status\` has printed, on the hosts that they name.

| outcome | scenes | meaning |
|---|--:|---|
${counts.join('')}
| scene | outcome | note |
|---|---|---|
${listed.map(name => `| \`${name}\` | ${cells.get(name)} |\n`).join('')}`
}
