import { escapeCell } from '../../../scripts/generate/cell.ts'
import { diagnoseFaults } from '../../cluster/diagnose.ts'
import type { Followed } from '../follow.ts'
import { renderFixChapter } from '../follow-page.ts'
import { listRecorded, recorded } from './recordings.ts'
import { extrasOf, type StatusScene } from './scenes.ts'

const heading = '\n## One sentence for each fault\n'

/** test/lab/faults.md: the results of the matrix, and those of `lvs-checks status`. */
export function splitPage(page: string): [matrix: string, status: string] {
  const at = page.indexOf(heading)
  return at < 0 ? [page, ''] : [page.slice(0, at), page.slice(at)]
}

export function renderStatusChapters(
  scenes: readonly StatusScene[],
  oldPage: string,
  fixes?: ReadonlyMap<string, Followed>,
): string {
  const names = listRecorded()
  const renderRows = (size: number) =>
    scenes.flatMap(({ name, faults, day }) => {
      if (!names.includes(name) || faults.length !== size) return []
      const { state, sentence, causes, alarms, explain } = diagnoseFaults(recorded(name))
      const { watches, privileged } = extrasOf(faults)
      const notes = [
        ...watches.map(({ check }) => `one more call of ${check}`),
        ...(privileged.length === 0 ? [] : ['the agent may read the packet filter']),
      ]
      const titles = (day === undefined ? faults : [day]).map(({ title }) => escapeCell(title))
      const said =
        causes.length === 0
          ? [`${state}: ${sentence}`]
          : causes.map(each => `${each.state}: ${explain(each).sentence}`)
      const note = notes.length === 0 ? '' : ` (with: ${notes.join(', ')})`
      return `| ${titles.join('<br>')}${note} | ${said.map(escapeCell).join('<br>')} | ${alarms} |\n`
    })
  const renderTable = (first: string, size: number) =>
    `| ${first} | lvs-checks status | alarms that it replaces |\n|---|---|---:|\n${renderRows(size).join('')}`
  return `${heading}
Made by \`npm run lab -- status --write\`. \`lvs-checks status\` ran on the monitoring host of the lab, and asked a real NRPE on each director
and real server. The last column counts the checks of this run that were not OK. They are those of \`lvs-checks objects\`, not the watches above.

${renderTable('fault', 1)}
## Two faults at the same time

${renderTable('faults', 2)}
## One line for each quiet day

${renderTable('day', 0)}${renderFixChapter(
  scenes.map(({ name }) => name),
  oldPage,
  fixes,
)}`
}
