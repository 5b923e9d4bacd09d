import { isNewer } from '../../lib/parsers/keepalived/version.ts'

/** What happened when a version of keepalived played the matrix: one row in test/lab/faults.md. */
export interface Record {
  readonly version: string
  readonly date: Date
  /** The number of faults and quiet days that it can have. */
  readonly played: number
  /** The names of those that did not end as declared. */
  readonly failed: readonly string[]
  /** The number of faults that need a newer version. */
  readonly impossible: number
}

const rows = /^(?:\| \d+\.\d+\.\d+ \|.*\n)+/m

/** The table of versions, with a new row. All other versions keep theirs. */
export function addRecord(page: string, record: Record): string {
  const [old = ''] = rows.exec(page) ?? []
  const kept = old.split('\n').filter(row => row !== '' && versionOf(row) !== record.version)
  const sorted = [...kept, renderRecord(record)].sort((one, other) =>
    isNewer(versionOf(one), versionOf(other)) ? 1 : -1,
  )
  return `${sorted.join('\n')}\n`
}

/** Changes nothing else in test/lab/faults.md, because its other tables are those of Debian's version. */
export function updateRecord(page: string, record: Record): string {
  return page.replace(rows, () => addRecord(page, record))
}

/** The version of keepalived that test/lab/faults.md was made with. */
export function versionOfPage(page: string): string {
  const [, version] = /with keepalived (\d+\.\d+\.\d+)/.exec(page) ?? []
  if (version === undefined) throw new Error('test/lab/faults.md does not name its version of keepalived')
  return version
}

function versionOf(row: string): string {
  return row.split(' ')[1] ?? ''
}

function renderRecord({ version, date, played, failed, impossible }: Record): string {
  const names = failed.map(name => `\`${name}\``).join(', ')
  return `| ${version} | ${date.toISOString().slice(0, 10)} | ${played - failed.length} of ${played} | ${names} | ${impossible} |`
}
