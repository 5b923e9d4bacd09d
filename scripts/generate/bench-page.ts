import { findText, type Row, readTables } from './read-tables.ts'

/** Rows of the table "Figures", with their titles for users. */
const starts: Readonly<Record<string, string>> = {
  'TCP, ours': 'check_vip_service --tcp',
  'TCP, check_tcp': 'for comparison: check_tcp',
  'HTTP, ours': 'check_vip_service',
  'HTTP, check_http': 'for comparison: check_http',
  'HTTPS, ours': 'check_vip_service with HTTPS',
  'ping, 1 packet, ours': 'check_vip_ping, 1 packet',
  'director, on it, ours': 'check_lvs_director',
  'real server, on it, ours': 'check_lvs_realserver',
  'drift, 40 real servers, ours': 'check_ipvs_drift, 40 real servers',
  'drift, 10000 real servers, ours': 'check_ipvs_drift, 10,000 real servers',
}

/** docs/bench.md: the figures for users, from the tables that the benchmark has written to scripts/bench/results.md. */
export function renderBenchSummary(results: string): string {
  const tables: Map<string, Row[]> = readTables(results)
  const underNagios: Row[] = [...tables].find(([heading]) => heading.startsWith('Under Nagios'))?.[1] ?? []
  const served: Row[] = underNagios.filter(({ check = '' }) => check.endsWith(', serve'))
  const verdicts = Map.groupBy(tables.get('Reached?') ?? [], row => row['reached?'])
  const count = (verdict: string): number => verdicts.get(verdict)?.length ?? 0
  return `# What a check costs

Each start of a check costs much more than that of a plugin in C, because the program contains Node.js.
[\`lvs-checks serve\`](serve.md) avoids the start.

## The targets

From one run of \`npm run bench -- --short\` on 2026-12-29, on two quiet processors. The brackets contain the 95 % confidence interval.

| CPU time of | compared with | target | measured |
|---|---|---:|---:|
| one start, TCP | an idle Node | 1.35 | 1.31 (1.30–1.33) |
| one start, HTTP | an idle Node | 1.65 | 1.39 (1.38–1.40) |
| \`serve\`, TCP, 300 checks a second | check_tcp | 0.12 | 0.079 |
| \`serve\`, HTTP, 300 checks a second | check_http | 0.12 | 0.116 |

The ratios of a start differ by about 0.1 from run to run.

The next two tables are those of version 0.3.0.
Measured by \`npm run bench -- --write\` on ${findText(results, /^\d{4}-\d\d-\d\d, .*/m)}
A load above the number of processors distorts the times: read them as orders of magnitude.

## One start

The median of ${findText(results, /\d+ rounds/)}, with servers on the loopback.

| call | CPU ms | peak MB |
|---|---:|---:|
${Object.entries(starts)
  .flatMap(([command, title]) => {
    const row: Row | undefined = tables.get('Figures')?.find(each => each.command === command)
    return row === undefined ? [] : `| ${title} | ${row['CPU ms']} | ${row['peak MB']} |`
  })
  .join('\n')}

## With serve, under Nagios

| check | checks a second | CPU ms | compared with the plugin in C |
|---|---:|---:|---:|
${served.map(row => `| ${row.check?.replace(', serve', '')} | ${row['checks a second']} | ${row['CPU ms']} | ${row['CPU / plugin in C']} |`).join('\n')}

[scripts/bench/results.md](../scripts/bench/results.md) in the source has all tables and the method.
Of its targets, ${count('yes')} are reached, ${count('no')} are missed, and ${count('too close to tell')} are too close to tell.

## Time to the answer

${renderStatus(results, tables.get('lvs-checks status') ?? [])}

## A large cluster

These are separate measurements on two processors, with 500 virtual servers and 2,000 real servers.

| run | cost |
|---|---|
| check_lvs_director | about 640 ms of CPU, of which 100 ms follow the packets |
| the same as root, with 500 rules in the packet filter | 240 ms follow the packets |
`
}

function renderStatus(results: string, rows: readonly Row[]): string {
  const command = '`npm run bench -- --status --write`'
  if (rows.length === 0) return `Not measured. Run ${command} as root.`
  return `\`lvs-checks status\` against hosts in network namespaces. [status.md](status.md#how-long-it-waits) lists its waits.
Measured by ${command} on ${findText(results, /(?<=^Measured on ).*/m)}

| case | target | seconds | CPU seconds | peak MB |
|---|---:|---:|---:|---:|
${rows.map(row => `| ${Object.values(row).join(' | ')} |`).join('\n')}

- The pair has two directors with keepalived, a real server and two VIPs. Its agents read a saved IPVS table.
- The large cluster has 500 virtual servers and 2,000 real servers. Its directors describe themselves, but send prepared results by NRPE.
- In a first run, the monitoring host knows no description of the directors yet. It must ask for them before the checks can begin.
- All hosts share the processors. CPU time and memory are those of the monitoring host.
- The healthy pair shows the median of five runs, and each other case one run.`
}
