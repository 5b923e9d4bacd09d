import { median } from '../bench/statistics.ts'
import { findText, type Row, readTables } from './read-tables.ts'

/** One table of the benchmark, as lines of Markdown, and the sentence about its day and machine. */
export interface Figure {
  readonly measured: string
  readonly table: readonly string[]
}

/** scripts/bench/figures.json */
export type Figures = Readonly<Record<'cost' | 'status', Figure>>

/** docs/reference/figures.md. `read` returns a file of results by its path in the repository. */
export function renderFiguresPage(read: (path: string) => string): string {
  const { cost, status }: Figures = JSON.parse(read('scripts/bench/figures.json'))
  return `# Figures

A language model wrote all faults below, and the patterns that judge the answers. So the results are model-labelled, and not records of real incidents.
[The lab](../dev/lab.md) causes each fault with real daemons.

## New faults

These faults were written without a look at the rules, and played once. A fault counts as named if the output matches the pattern that was written with it.
Expect that some faults of your cluster get no name: [supported.md](../supported.md#what-the-checks-do-not-see) lists the known blind spots.
The checks have learnt from the misses, so the commands below give better results.

### Incidents with real clients

A language model took [75 incidents](../dev/gallery.md#incidents) from public reports, without a look at the rules. Each of three sets has 15 faults and 10 harmless situations.
The checks of 0.12.0 saw each set once, after they had learnt from the sets before. The results are model-labelled, and the worst of three runs counts.

| first four lines of \`status\`, at first sight | \`second\` | \`third\` |
|---|--:|--:|
| an alarm that matches the pattern for the server or the cause | 12 of 15 | 13 of 15 |
| an alarm without that | 1 of 15 | 0 of 15 |
| OK or "served", although more than 5 % of the requests failed | 2 of 15 | 2 of 15 |
| a false alarm | 0 of 10 | 0 of 10 |

- The misses of \`second\` were answers that break off after status 200, and a limit of the rate for two addresses of a CDN. One of the twelve only had its server in a hint.
- Those of \`third\` were a real server that lacks a new file, and a dead back end whose clients had stopped failing in the last run.
- The checks have learnt from these four. They still miss one fault of \`first\`: the ban of one address of a CDN.

Command: \`npm run lab -- incidents third\`. A new figure needs new incidents.

### Random changes

A program [changed one setting](../dev/gallery.md#random-changes) among three harmless ones, and real clients proved the harm: 47 times, 24 of them on IPVS.
In 12 more scenes, the application failed by itself, 8 times beside harmless changes. \`status\` was tuned on eight other seeds. The results are model-labelled.

| \`status\` | at first sight |
|---|--:|
| names the harmful change in its first five lines | 41 of 47 |
| … if the changed host has an agent | 41 of 41 |
| lines with a change that show the harmful one | 38 of 56 |
| shows a change although the application has failed | 5 of 12 |

- All 6 misses were on back ends of a proxy, which have no agent.
- The agents were asked over a management path that no change could cut. Without one, 13 of the 58 changes of seed 3 cut off their host, and only its console showed them.
- The search (\`find --quick\`) prefers settings that have hurt in the other seeds. So the figure says little about other settings.
- Of 48 planned changes, a host refused one.

Command: \`npm run lab -- changes --recorded --seed 9\` judges these scenes with today's code. A new figure needs a new seed.

## New shapes

A language model rebuilt ten public recipes for keepalived with IPVS, without a look at the checks. Real clients were served in each.
The checks of 0.12.0 then saw each once: **3 of 10 were quiet**. Some of the others had a real flaw, but each also got a false alarm or a false statement.

The checks have learnt from these, and [the gallery](../dev/gallery.md) contains them: \`npm run lab -- gallery\`. So a new figure needs new recipes.

### With proxies and databases

On 2026-12-31, a language model chose six public deployments for their variety, and rebuilt them [on booted hosts](../dev/gallery.md#proxies-and-databases). Real clients were served in each.
\`setup\`, \`status\` and \`what-if\` of 0.12.0 then saw each once: **4 of 6 were quiet, without a false statement**.
A true alarm counts as quiet. The same model judged the sentences, so the figure is model-labelled. No failure was played.

| project on GitHub | shape | first sight |
|---|---|---|
| ceph/ceph-ansible | HAProxy without health checks, with two VIPs crosswise | quiet |
| elveax/ostack-test | Kolla: 14 ports and MariaDB, with the back ends on the directors | quiet |
| guobo507/pg11-ha-with-keepalived | PostgreSQL without a proxy; a notify script promotes the standby | quiet |
| mkoyan44/email | mail behind HAProxy, which only runs on the MASTER | quiet, but the checks missed a tracked script that finds itself |
| xax-hhh/nginx-keepalived-ha | nginx, with a tracked script that always fails | a true alarm, but \`what-if\` reported "safe" without the death of nginx |
| deanpeterson/ocpinstallfiles | OKD behind HAProxy in TCP mode | a false CRITICAL: its ingress answers 503 to a request without a name |

The copies ran without containers. nginx and a small script imitated the applications, also the ingress, but the databases were real.
Lines that the hosts cannot run were removed or lowered: \`lvs_sync_daemon_interface\`, \`nbproc\` and \`maxconn\`.
The copies are not in this repository, so no command repeats this. The checks have learnt from the three misses.

### Log formats

The real nginx writes 46 public formats, and the checks read **43**: \`npm run test:system -- log-formats\`. The reader was developed with 36 of them.
One lacks a time, one lacks the status, and one lets a client write whole lines. In three of the 43, the end of the User-Agent is uncertain.

## Known faults

${renderKnownFaults(read('test/lab/faults.md'))}

## Predictions

Each test compares random cases with the real thing, for version 0.12.0. The code is tuned on other seeds, so a new seed may find a rare mistake.

| command | judge | cases | wrong | no answer |
|---|---|--:|--:|---|
| \`npm run predictions -- 1000 --seed 34221\` | keepalived 2.2.7: who holds each VIP, and the gap within one advert interval | 1,000 | 0 | 2.2 % |
| \`npm run verdicts\`, seed 267345 | real clients: the verdict of \`what-if\`, in pairs without IPVS. 292 had HAProxy or nginx with several websites, and 164 a hidden source. | 500 | 0 | 110, but only 2 of 190 in healthy clusters |
| \`npm run boots -- 20 --seed 679256\` | 20 real boots: the facts of \`what-if --reboot\` | 895 | 0 | 60 of the 314 that survive the boot |
| \`npm run rulesets -- --seed 640726\` | the kernel: whether packets pass 1,000 rule sets of nft and iptables | 2,028 | 0 | 14 % |

Behind a proxy, "not safe" also counts as right if it names a website that fails both before and after the event.
The random predictions contain neither \`track_process\` nor BFD. Their share of "cannot tell" varies between 1 and 4 %.

## Mails

[A night](../../CONTRIBUTING.md#testing) played its script, with a usual week, and 100 random events on a pair with HAProxy, under Nagios and Icinga 2.
Each outage notified. Each system sent its administrator 111 mails about a problem or its end, and **107 were needed** (model-labelled).
The other four were second mails about one incident. The checks have learnt from them.

Command: \`NIGHT_EVENTS=100 TEST_SEED=20271 npm run test:slow -- night/night\`. The night has no real boot, and imitates an overload with SIGSTOP.

## Real traffic

Eight public access logs were replayed under a simulated clock, up to the mail, at their own rate and at ten times that. The rules were tuned on these logs, and the results are model-labelled.

- As they are, their 46 days sent no mail.
- With a fault of eight hours, **624 of 640 trials** sent one PROBLEM in time, at most one more, and one RECOVERY. The other 16 sent no mail, and 15 of them hurt at most six visitors.
- Each log was one pool of two servers. In the middle of a fault, dense logs had two runs in ten minutes.

The logs are not part of the project. \`npm run test:slow -- replay/long\` plays the same faults with generated traffic.

## Cost

${renderCost(cost)}

## Time to the answer

${renderTimes(status)}
`
}

/** A summary of the tables that the lab has written to test/lab/faults.md. */
export function renderKnownFaults(results: string): string {
  const tables: Map<string, Row[]> = readTables(results)
  const kinds: [string, Row[]][] = [...tables].filter(([, [first]]) => first?.after !== undefined)
  const all: Row[] = kinds.flatMap(([, rows]) => rows)
  return `The checks were developed with these faults, so this is a regression test. The cluster has two directors with IPVS, and five real servers.

| place | faults found | median time | longest time | also seen by check_ping, check_tcp or check_http |
|---|---:|---:|---:|---:|
${kinds.map(([kind, rows]) => renderRow(kind, rows)).join('\n')}
${renderRow('**all**', all)}

The time is that from the fault to the end of the first run that reports it. Add the check interval of your monitoring system.
Each of the other plugins asked one VIP, once. Many faults do not affect its clients yet.

Measured by \`npm run lab -- matrix --write\` on ${findText(results, /\d{4}-\d\d-\d\d/)}, ${findText(results, /with keepalived \d+\.\d+\.\d+/)}, ${findText(results, /in a user-mode Linux on [^,]+/)}.
[test/lab/faults.md](../../test/lab/faults.md) has each answer, also for planned work and for other versions of keepalived.`
}

function renderRow(kind: string, rows: readonly Row[]): string {
  const seconds: number[] = rows.map(({ after = '' }) => Number.parseFloat(after))
  const seen: Row[] = rows.filter(row =>
    [row.check_ping, row.check_tcp, row.check_http].some(state => state !== 'OK'),
  )
  return `| ${kind} | ${rows.length} | ${median(seconds).toFixed(0)} s | ${Math.max(...seconds).toFixed(0)} s | ${seen.length} |`
}

function renderCost({ measured, table }: Figure): string {
  const ifMeasured = (row: string, note: string): string =>
    table.some(line => line.includes(row)) ? `\n- ${note}` : ''
  const notes: string =
    ifMeasured('Icinga', 'Icinga 2.14 runs on Debian 13.') +
    ifMeasured(
      '20 clusters',
      'The 20 clusters share one monitoring host. They ran for two minutes, beside the single cluster of the last row.',
    )
  return `The table shows one hour of a healthy pair, for the MASTER / the standby. The figures in brackets exclude the cost of the idle hosts.

${table.join('\n')}

Command: \`npm run bench -- --footprint\`, for the setups in the table. ${measured}

- Each setup has a monitoring host, and two directors with keepalived and HAProxy on three ports. The hosts have Debian 12 and Nagios.
- "This version" is the default setup: the restricted key for ssh, [the door](../security.md#the-door), and \`serve\`. Release 0.11.0 has the same key, and sudo instead of the door.
- The plugins in C are check_ping for each host, check_http or check_tcp for each port, and one check_procs by ssh. Each runs once a minute.
- CPU time is that of the whole host, with the monitoring system, sshd, sudo, systemd and the journal. ssh uses Debian's default key exchange.${notes}

Our aim is 1.5 times the cost of the plugins in C, and both kinds of hosts miss it. [This stands in the way](../dev/adr/0021-services-share-one-look.md#what-a-look-costs).
Without [\`lvs-checks serve\`](../serve.md), the monitoring host also pays for a start of Node.js in each check.
[scripts/bench/results.md](../../scripts/bench/results.md) has figures for single checks.`
}

function renderTimes({ measured, table }: Figure): string {
  return `\`lvs-checks status\` asks hosts in network namespaces. [limits.md](limits.md#how-long-a-run-waits) explains its waits.

${table.join('\n')}

Command: \`npm run bench -- --status --write\`. ${measured}

- The pair has two directors with keepalived, a real server and two VIPs. Its agents read a saved IPVS table.
- The large cluster has 500 virtual servers and 2,000 real servers. Its directors send prepared results by NRPE.
- In a first run, the monitoring host must ask the directors for their configuration before the checks can begin.
- All hosts share the processors. CPU time and memory are those of the monitoring host.
- The healthy pair shows the median of five runs, and each other case one run.`
}
