import { median } from '../bench/statistics.ts'
import { findText, type Row, readTables } from './read-tables.ts'

/** docs/faults.md: a summary of the tables that the lab has written to test/lab/faults.md. */
export function renderFaultsSummary(results: string): string {
  const tables: Map<string, Row[]> = readTables(results)
  const kinds: [string, Row[]][] = [...tables].filter(([, [first]]) => first?.after !== undefined)
  const versions: Row[] = tables.get('Versions of keepalived') ?? []
  const count = (heading: string): number => tables.get(heading)?.length ?? 0
  return `# Which faults the checks find, and how fast

[The lab](lab.md) causes faults in a real cluster: two directors with keepalived and IPVS, five real servers and a monitoring host.
The checks must report each fault as it is declared, and stay silent otherwise. A model wrote the faults and their expected results.
The checks were developed with them, so this is a regression test. [unlisted.md](unlisted.md) has the figure for new faults.

| place | faults found | median time | longest time | also seen by check_ping, check_tcp or check_http |
|---|---:|---:|---:|---:|
${kinds.map(([kind, rows]) => renderRow(kind, rows)).join('\n')}
${renderRow(
  '**all**',
  kinds.flatMap(([, rows]) => rows),
)}

The time is that from the fault to the end of the first run that reports it. Add the check interval of your monitoring system.
The last column counts the faults for which one of these plugins alarmed. Each asked one VIP, once. Many faults do not affect its clients yet.

Measured by \`npm run lab -- matrix --write\` on ${findText(results, /\d{4}-\d\d-\d\d/)}, ${findText(results, /with keepalived \d+\.\d+\.\d+/)}, ${findText(results, /in a user-mode Linux on [^,]+/)}.

## Versions of keepalived

A scene is a fault, or a quiet day: planned work that must not cause a false alarm. A version counts only the scenes that existed when it ran.

| keepalived | scenes that ended as declared |
|---|---:|
${versions.map(row => `| ${row.keepalived} | ${row['as declared']} |`).join('\n')}

## One sentence for each fault

\`npm run lab -- status --write\` asks \`lvs-checks status\` about ${count('One sentence for each fault')} faults, ${count('Two faults at the same time')} pairs of faults and ${count('One line for each quiet day')} quiet days.
[test/lab/faults.md](../test/lab/faults.md) in the source has each answer, and each first line of a check.
`
}

function renderRow(kind: string, rows: readonly Row[]): string {
  const seconds: number[] = rows.map(({ after = '' }) => Number.parseFloat(after))
  const seen: Row[] = rows.filter(row =>
    [row.check_ping, row.check_tcp, row.check_http].some(state => state !== 'OK'),
  )
  return `| ${kind} | ${rows.length} | ${median(seconds).toFixed(0)} s | ${Math.max(...seconds).toFixed(0)} s | ${seen.length} |`
}
