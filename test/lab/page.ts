import { cpus, release } from 'node:os'
import { escapeCell } from '../../scripts/generate/cell.ts'
import { transientFor } from './day.ts'
import type { Fault, Kind } from './fault.ts'
import type { Outcome } from './matrix.ts'
import type { PeerAnswer } from './peers.ts'
import { lanes } from './pool.ts'

/** The chapters of test/lab/faults.md. */
const chapters: Readonly<Record<Kind, string>> = {
  director: 'Directors',
  configuration: 'keepalived.conf',
  'real server': 'Real servers',
  table: 'The IPVS table',
  address: 'Hosts that answer for a VIP',
  service: 'The service behind a VIP',
}

/** The part of a row that is the same in each run. */
export function beginOfRow({ title, seen: [first] }: Fault): string {
  return `| ${cell(title)} | ${cell(first?.by ?? '')} | \`${first?.rule}\` | ${first?.state} |`
}

/** A fault that needs a newer keepalived than Debian's. */
export function rowOfImpossible(fault: Fault): string {
  return `${beginOfRow(fault)} ${fault.since} |`
}

/** The results of the whole matrix. */
export interface Results {
  readonly outcomes: readonly Outcome[]
  readonly impossible: readonly Fault[]
  readonly date: Date
  readonly version: string
  /** The rows of the table of versions. */
  readonly records: string
}

/** test/lab/faults.md */
export function renderFaultsPage({ outcomes, impossible, date, version, records }: Results): string {
  const faults = outcomes.flatMap(each => (each.kind === 'fault' ? each.played : []))
  const days = outcomes.flatMap(each => (each.kind === 'day' ? each.lived : []))
  const kinds = (Object.keys(chapters) as Kind[]).filter(kind =>
    faults.some(({ fault }) => fault.kind === kind),
  )
  return `# Results of the lab, fault by fault

Made by \`npm run lab -- matrix --write\` on ${date.toISOString().slice(0, 10)}. The lab caused each of these faults in a real cluster: two directors with keepalived and IPVS,
five real servers and a monitoring host, with keepalived ${version}. The cluster ran in a user-mode Linux on ${cpus().length} x ${cpus()[0]?.model ?? 'unknown'}, Linux ${release().split('-')[0]}, and the checks
ran as an unprivileged user.

The column "detected by" names a watch of test/lab/watches.ts, and its check was the built binary. All other watches for this kind
of fault (\`watchedFor\` there) stayed OK. The time is that from the fault to the end of the first run that reported it, with ${lanes} clusters
at the same time. Add the check interval of your monitoring system.

The column "alarms" counts the watches that were not OK, and "statements" everything that they reported. One cause should be one
statement of each watch.

The last columns show what check_ping, check_tcp and check_http of monitoring-plugins reported for the VIP at the same time.

## Versions of keepalived

Each row counts the faults and quiet days that existed on its day. The times and first lines further down are those of ${version}.
Where versions of keepalived behave differently, the declaration in test/lab/faults says what the checks must report for each.

| keepalived | played on | as declared | not as declared | faults that need a newer version |
|---|---|---|---|---|
${records}${impossible.length === 0 ? '' : renderImpossible(impossible, version)}${kinds
  .map(
    kind => `
## ${chapters[kind]}

| fault | detected by | rule | state | after | first line | also reported by | alarms | statements | check_ping | check_tcp | check_http |
|---|---|---|---|---|---|---|---:|---:|---|---|---|
${faults
  .filter(({ fault }) => fault.kind === kind)
  .sort((one, other) => compare(one.fault.title, other.fault.title))
  .map(({ fault, sightings: [first, ...others], alarms, peers }) => {
    const also = others.map(({ seen }) => `${seen.by} (\`${seen.rule}\`)`).join(', ')
    const own = [
      seconds(first?.seconds ?? Number.NaN),
      cell(first?.line ?? ''),
      also,
      alarms.size,
      sum(alarms.values()),
    ]
    return `${beginOfRow(fault)} ${[...own, ...peers.map(peerState)].join(' | ')} |`
  })
  .join('\n')}
`,
  )
  .join('')}
## Quiet days

Work on a healthy cluster must not cause false alarms. All watches ran again and again. The table lists everything that was not OK,
for how long, and why it was right.

| day | runs | what was not OK, and for how long |
|---|---:|---|
${days
  .map(({ day, answers, reports }) => {
    const list = reports.map(each => {
      const { by, rule, state, first, last } = each
      const why = transientFor(each, day)?.why ?? ''
      return `${by}: ${state} \`${rule}\` for ${seconds(last - first)}: ${cell(why)}`
    })
    return `| ${cell(day.title)} | ${answers} | ${list.length === 0 ? 'nothing' : list.join('<br>')} |`
  })
  .join('\n')}
`
}

function renderImpossible(faults: readonly Fault[], version: string): string {
  return `
keepalived ${version} cannot have these faults:

| fault | detected by | rule | state | since keepalived |
|---|---|---|---|---|
${faults.map(rowOfImpossible).join('\n')}
`
}

function seconds(value: number): string {
  return `${value.toFixed(1)} s`
}

function sum(numbers: Iterable<number>): number {
  return [...numbers].reduce((total, each) => total + each, 0)
}

function peerState({ exitCode, line }: PeerAnswer): string {
  const state = ['OK', 'WARNING', 'CRITICAL', 'UNKNOWN'][exitCode ?? 3] ?? 'UNKNOWN'
  return state === 'OK' ? state : `${state}: ${cell(line)}`
}

/** Escapes a text for a cell of a table. */
function cell(text: string): string {
  return escapeCell(text.replaceAll('\\', '\\\\')).replaceAll(/\s+/g, ' ')
}

function compare(one: string, other: string): number {
  return one < other ? -1 : Number(one > other)
}
