import { posix } from 'node:path'
import type { State } from '../../../../lib/plugin/result/state.ts'
import { type Listed, loadFile } from '../../../lab/runner/catalog.ts'
import type { Scenarios } from '../../../lab/runner/scenario.ts'
import type { Cluster } from '../../../lab/topologies/lvs/cluster.ts'
import { type LvsScenario, lvs } from '../../../lab/topologies/lvs/topology.ts'

/** Faults that do not depend on each other, and that different watches detect. Many of them have the same symptoms. */
const pairs: readonly (readonly [string, string, State])[] = [
  ['director/standby-killed', 'real-server/removed-in-wrong-order', 'CRITICAL'],
  ['director/standby-killed', 'real-server/tunnel-mtu', 'CRITICAL'],
  ['director/standby-killed', 'service/wrong-page', 'CRITICAL'],
  ['director/standby-killed', 'service/port-filtered-on-director', 'CRITICAL'],
  ['director/standby-killed', 'real-server/nat-gateway-wrong', 'CRITICAL'],
  ['director/standby-vrrp-stopped', 'real-server/tunnel-down', 'CRITICAL'],
  ['director/standby-vrrp-stopped', 'service/certificate-expires', 'CRITICAL'],
  ['director/keepalived-stopped', 'real-server/service-stopped', 'CRITICAL'],
  ['director/keepalived-stopped', 'real-server/tunnel-rp-filter', 'CRITICAL'],
  ['director/keepalived-killed', 'real-server/tunnel-mtu', 'CRITICAL'],
  ['director/no-master', 'real-server/service-stopped', 'CRITICAL'],
  ['table/table-flushed', 'real-server/tunnel-mtu', 'CRITICAL'],
  ['table/table-flushed', 'configuration/pair-weight', 'CRITICAL'],
  ['director/ip-forward-off', 'real-server/tunnel-down', 'CRITICAL'],
  ['director/ip-forward-off', 'service/real-server-broken-behind-healthy-vip', 'CRITICAL'],
  ['director/forwarding-ipv6-off', 'real-server/removed-in-wrong-order', 'CRITICAL'],
  ['director/sync-daemon-stopped', 'real-server/service-stopped', 'CRITICAL'],
  ['director/sync-daemon-stopped', 'service/slow-page', 'WARNING'],
  ['director/quiescent-template', 'real-server/nat-special-route', 'CRITICAL'],
  ['director/conntrack-nearly-full', 'real-server/tunnel-mtu', 'WARNING'],
  ['director/syslog-killed', 'real-server/service-on-rip-only', 'CRITICAL'],
  ['director/checkers-stopped', 'real-server/tunnel-down-ipv6', 'CRITICAL'],
  ['director/vip-removed-untracked', 'real-server/tunnel-down', 'CRITICAL'],
  ['director/split-brain', 'table/scheduler-changed-by-hand', 'CRITICAL'],
  ['address/stranger-answers-arp', 'table/weight-changed-by-hand', 'CRITICAL'],
  ['table/scheduler-changed-by-hand', 'real-server/vip-off-ipv6', 'CRITICAL'],
  ['table/persistence-changed-by-hand', 'service/certificate-of-another-name', 'CRITICAL'],
  ['table/real-server-removed-by-hand', 'real-server/tunnel-rp-filter', 'CRITICAL'],
  ['table/real-server-removed-by-hand', 'real-server/nat-gateway-wrong', 'CRITICAL'],
  ['table/virtual-server-removed-by-hand', 'real-server/nat-gateway-missing-ipv6', 'CRITICAL'],
  ['table/virtual-server-added-by-hand', 'service/ping-filtered-on-director', 'CRITICAL'],
  ['table/real-server-inhibited', 'real-server/nat-gateway-wrong', 'CRITICAL'],
  ['configuration/keyword-mistyped', 'real-server/service-stopped', 'CRITICAL'],
  ['configuration/notify-script-missing', 'real-server/tunnel-down', 'CRITICAL'],
  ['configuration/pair-priority', 'real-server/real-server-gone', 'CRITICAL'],
]

export async function scenarios(version: string): Promise<Scenarios<Cluster>> {
  const load = async (name: string) => (await loadFile(`lvs/${name}.ts`, version))[0] as Listed & LvsScenario
  const all: Record<string, LvsScenario> = {}
  for (const [one, other, state] of pairs)
    all[`${posix.basename(one)}+${posix.basename(other)}`] = combine(
      await load(one),
      await load(other),
      state,
    )
  return all
}

/** Beside another fault, only the watch that detects a fault reports it as declared. */
function combine(one: LvsScenario, other: LvsScenario, state: State): LvsScenario {
  const both: readonly LvsScenario[] = [one, other]
  const { rule, on, consequence } = one.expect
  const alarming = both.flatMap(({ expect }) => expect.alarms ?? []).map(({ by }) => [by, []])
  return {
    title: `${one.title}, and ${other.title}`,
    topology: lvs({
      watch: { ...one.topology.options.watch, ...other.topology.options.watch },
      recovers: Math.max(...both.map(({ topology }) => topology.options.recovers ?? 60)),
    }),
    cause: both.map(({ cause = [] }) => cause),
    clients: both.some(({ clients }) => clients === 'fail') ? 'fail' : undefined,
    expect: {
      state,
      rule,
      on,
      consequence,
      second: { rule: other.expect.rule ?? [], on: other.expect.on },
      besides: both.flatMap(({ expect }) => expect.besides ?? []),
      alarms: both.flatMap(({ expect }) => expect.alarms?.slice(0, 1) ?? []),
      mayAlarm: { ...Object.fromEntries(alarming), ...one.expect.mayAlarm, ...other.expect.mayAlarm },
    },
    repair: both.toReversed().map(({ repair = [] }) => repair),
  }
}
