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

/** docs/bench.md: the figures for users, from the two files results.md that the benchmark has written to scripts/bench/. */
export function renderBenchSummary(results: string, footprint: string): string {
  const tables: Map<string, Row[]> = readTables(results)
  const underNagios: Row[] = [...tables].find(([heading]) => heading.startsWith('Under Nagios'))?.[1] ?? []
  const served: Row[] = underNagios.filter(({ check = '' }) => check.endsWith(', serve'))
  const verdicts = Map.groupBy(tables.get('Reached?') ?? [], row => row['reached?'])
  const count = (verdict: string): number => verdicts.get(verdict)?.length ?? 0
  return `# What a check costs

Each start of a check costs much more than that of a plugin in C, because the program contains Node.js.
[\`lvs-checks serve\`](serve.md) avoids the start.

## What monitoring costs a cluster

The first table shows one hour of a healthy pair, for the master / the standby. The figures in brackets exclude the cost of the idle hosts.
The next table has the ratios to release 0.10.0. Those of 20 clusters compare each of them with a single one.

${footprint}
\`npm run bench -- --footprint --write\` renews these tables, as root. \`--only today\` measures one setup, and \`--minutes 2\` makes the window shorter.

- Each setup has its own [booted hosts](lab.md#booted-hosts): a monitoring host with Nagios, and two directors with keepalived and HAProxy.
  They serve three ports, one of them with TLS. HAProxy logs each request, as Debian configures it.
- Our setups follow [setup.md](setup.md) with ssh, each with its own \`ssh-setup\` and \`objects\`.
- The plugins in C are check_ping for each host, check_http or check_tcp for each port, and one check_procs by ssh. Each runs once a minute.
- CPU time is that of the whole host, from its cgroup. It includes Nagios, sshd, sudo, systemd and the journal.
- Nagios runs at its real intervals, and the window begins after the first minute. \`Failover\` runs every ten minutes, so a shorter window lacks it.
- If a service is not green during a window, or does not run, the benchmark prints no figures for that window.
- The 20 clusters have one monitoring host. Each has its own directors, and the table shows those of the first.
  They get a window of two minutes for themselves, because they load the machine. The single cluster and the idle hosts run in that window too.

Without \`serve\`, most of the cost on the monitoring host is the start of Node.js: one pair starts the program about 23 times a minute.
With \`serve\`, the client of ssh is the largest part.

## The targets of one check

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
