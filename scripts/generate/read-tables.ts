/** A row of a Markdown table, by the heads of its columns. */
export type Row = Readonly<Record<string, string>>

/** The rows of the first table below each heading of a page. */
export function readTables(page: string): Map<string, Row[]> {
  const chapters: string[] = page.split('\n## ').slice(1)
  return new Map(
    chapters.map(chapter => {
      const [table = ''] = /(?:^\|.*\n)+/m.exec(chapter) ?? []
      const [head = [], , ...rows] = table.trimEnd().split('\n').map(splitCells)
      const named: Row[] = rows.map(cells =>
        Object.fromEntries(head.map((name, at) => [name, cells[at] ?? ''])),
      )
      return [chapter.slice(0, chapter.indexOf('\n')), named]
    }),
  )
}

/** The text of a page that a pattern matches. A summary must fail rather than show a gap. */
export function findText(page: string, pattern: RegExp): string {
  const [text] = pattern.exec(page) ?? []
  if (text === undefined) throw new Error(`cannot summarize the page: nothing matches ${pattern}`)
  return text
}

function splitCells(line: string): string[] {
  return line
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map(cell => cell.trim())
}
