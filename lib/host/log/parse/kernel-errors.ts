import { quoteWord, say } from '@lvs/plugin/text'
import { daemon, fix, inspect, runCommand } from '#findings/action.ts'
import { thisHost } from '#findings/phrase.ts'
import type { LogErrorKind } from './error-kind.ts'
import { findMemory, findMemoryUser, linkDown, showCrash } from './process-errors.ts'
import { aboutInterface, aboutService, aboutVip } from './subjects.ts'

const source = 'kernel'

/**
 * Lines of the kernel that matter to a director. Martian sources do not: with log_martians they fill every log.
 * `text`, `hint` and `subject` get the groups of the pattern. Each subject is one error (default: the first group), so `''`
 * joins all lines. `explainedBy` hides an error beside the listed ones.
 */
export const kernelErrors: readonly LogErrorKind[] = [
  {
    id: 'conntrack-full',
    state: 'critical',
    source,
    patterns: [/(?:nf|ip)_conntrack: table full(?: in netns (\d{1,20}))?, dropping packet/],
    text: namespace =>
      `the connection tracking table${namespace ? ` of the network namespace ${namespace}` : ''} is full, so the kernel drops packets`,
    hint: [
      inspect('Check the limit', 'sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max'),
      fix('Increase it, or use notrack for VIPs with DR or TUN'),
    ],
  },
  {
    id: 'out-of-memory',
    state: 'critical',
    source,
    patterns: [/[Oo]ut of memory.{0,40}?: Kill(?:ed)? process (\d+) \((keepalived\S{0,20})\)/],
    text: pid => `the kernel ran out of memory and killed process ${pid} of keepalived`,
    hint: findMemory,
    subject: () => '',
  },
  {
    id: 'memory-short',
    state: 'warning',
    source,
    patterns: [/[Oo]ut of memory.{0,40}?: Kill(?:ed)? process (\d+) \(([^()]{1,40})\)/],
    text: (pid, name) => `the kernel ran out of memory and killed process ${pid} (${name})`,
    hint: [findMemoryUser],
    subject: () => '',
  },
  {
    id: 'crashed',
    state: 'warning',
    source,
    patterns: [
      /^(?:traps: )?keepalived\[(\d+)\]:? (segfault|general protection|unhandled \w{1,20}|trap \w{1,20})/,
    ],
    text: (pid, how) => `process ${pid} of keepalived crashed: ${how}`,
    hint: showCrash,
    subject: () => '',
    explainedBy: { 'child-died': '*', 'ipvs-missing': '*' },
  },
  {
    id: 'neighbours-full',
    state: 'warning',
    source,
    patterns: [/(?:neighbour: )?(arp_cache|ndisc_cache|[Nn]eighbou?r): (?:neighbor )?table overflow/],
    text: which =>
      say`the neighbour table of the kernel (${which ?? ''}) is full, so ${thisHost} cannot reach some of its neighbours`,
    hint: [
      inspect(
        'Check the limits',
        'sysctl net.ipv4.neigh.default.gc_thresh3 net.ipv6.neigh.default.gc_thresh3',
      ),
      fix('Increase the one that is too low'),
    ],
  },
  {
    ...linkDown,
    source,
    patterns: [
      /(?:^|[ :])([\w.@-]{1,20})(?: \(\w{1,20}\))?: (?:NIC )?[Ll]ink (?:is )?[Dd]own/,
      // igb names the interface twice; bnx2 also names the medium.
      /(?:^|[ :])([\w.@-]{1,20}):? NIC (?:\w{1,20} )?[Ll]ink is [Dd]own/,
      /^\w{1,20}: \((?:slave|port) (\S{1,20})\): link status definitely down/,
      /^\w{1,20}: link status definitely down for interface (\S{1,20}),/,
    ],
  },
  {
    id: 'duplicate-address',
    state: 'critical',
    source,
    patterns: [/^IPv6: (\S{1,20}): IPv6 duplicate address (\S{1,50})(?: used by (\S{1,20}))? detected/],
    text: (device, address, mac) =>
      `another host${mac === undefined ? '' : ` (${mac})`} uses ${address}, so the kernel disabled this address on ${device}`,
    hint: (device, address) => [
      inspect('Find the other host', `ndisc6 -m ${quoteWord(address)} ${quoteWord(device)}`),
    ],
    subject: (device, address) => `${device} ${address}`,
    about: subject => {
      const [device = '', address = ''] = subject.split(' ')
      return { ...aboutVip(address), ...aboutInterface(device) }
    },
  },
  {
    id: 'scheduler-missing',
    state: 'critical',
    source,
    // A failed EDIT ends this error: the virtual server keeps its old scheduler. keepalived itself logs one that is missing.
    endedBy:
      /^(?:IPVS cmd IP_VS_SO_SET_EDIT\(\d+\) error: Scheduler or|Reloading \.\.\.$|Starting Keepalived v)/,
    patterns: [/^IPVS: Scheduler module (ip_vs_\w{1,30}) not found/],
    text: module => `the kernel cannot load ${module}, so no virtual server can use this scheduler`,
    hint: module => [runCommand([`modprobe ${quoteWord(module)}`, daemon.restart])],
  },
  {
    id: 'no-destination',
    state: 'warning',
    about: aboutService,
    source,
    patterns: [
      /^IPVS: (\w{1,10}): (\S{1,10} \S{1,60}|FWM \d+)(?: 0x[0-9A-F]{1,8})? - (?:no destination available|all destinations overloaded)/,
    ],
    text: (_, service) => `IPVS rejected connections to ${service}: no real server was usable`,
    hint: [inspect('Check the real servers', 'check_ipvs_drift; ipvsadm -Ln')],
    subject: (_, service = '') => service,
  },
  {
    id: 'ipvs-error',
    state: 'warning',
    source,
    patterns: [/^IPVS: (.{0,60}(?:[Ee]rror|ERROR|no memory|out of memory|failed|[Cc]annot|can't).{0,100})/],
    text: what => `IPVS reports an error: ${what}`,
    subject: (what = '') => what.replace(/\d+/g, ''),
  },
  {
    id: 'nic-stalled',
    state: 'warning',
    about: aboutInterface,
    source,
    patterns: [
      /(?:^| )([\w.@-]{1,20})(?: \(\w{1,20}\))?: NETDEV WATCHDOG: (?:CPU: \d+: )?transmit queue \d+ timed out/,
      // Older kernels name the interface and its driver after the title.
      /NETDEV WATCHDOG: ([\w.@-]{1,20}) .{0,60}transmit queue \d+ timed out/,
    ],
    text: device => `the network card of ${device} hung and was reset`,
    hint: device => [inspect('Check its driver and firmware', `ethtool -i ${quoteWord(device)}; dmesg -T`)],
  },
  {
    id: 'host-stalled',
    state: 'warning',
    source,
    patterns: [
      /BUG: soft lockup - CPU#\d+ stuck for (\d+)s/,
      /rcu\S{0,20}:? .{0,20}detected (?:expedited )?stall/,
      /Watchdog detected hard LOCKUP/,
      /clocksource: Long readout interval/,
      /task .{1,40} blocked .{0,20}for more than (\d+) seconds/,
    ],
    text: seconds =>
      say`${thisHost} hung${seconds === undefined ? '' : ` for ${seconds} s`}, so adverts and health checks may have been late`,
    hint: [
      inspect('Check whether it was overloaded, paused or migrated, or whether a disk hung', 'dmesg -T'),
    ],
    subject: () => '',
  },
]
