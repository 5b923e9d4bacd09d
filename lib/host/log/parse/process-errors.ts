import { quoteWord } from '@lvs/plugin/text'
import { daemon, fix, inspect, runCommand } from '#findings/action.ts'
import type { LogErrorKind } from './error-kind.ts'
import { newConfiguration, newProcess } from './reloads.ts'
import { aboutInterface } from './subjects.ts'

/** Maps the process names in keepalived's log to those in the output. */
const childNames: Readonly<Record<string, string>> = { Healthcheck: 'checkers', VRRP: 'VRRP', BFD: 'BFD' }

export const readLog = daemon.log('-n 100 --no-pager')
const findStall = inspect('Check whether this host was overloaded, paused or migrated', 'uptime; vmstat 1 5')
const findCause = inspect('Find the cause', [readLog, 'dmesg -T'])
const findKiller = {
  ...findCause,
  text: 'Find out who killed it (the kernel when memory ran out, rlimit_rttime or a person)',
}

const checkBinding = inspect('Check bindto and bind_if of the health checks', daemon.lint)
const findRefusal = inspect(
  'Check whether SELinux or AppArmor forbids its connections',
  'ausearch -m avc -c keepalived; journalctl -k -g keepalived',
)

export const findMemoryUser = inspect('Find what uses the memory', 'ps -eo rss,pid,args --sort=-rss')
export const findMemory = [
  findMemoryUser,
  fix('To protect keepalived, set OOMScoreAdjust=-900 in a drop-in of keepalived.service'),
]
export const showCrash = [
  inspect('Show the crash. A later keepalived may have a fix for it', 'coredumpctl info keepalived'),
]

/** The text before the name of an interface that has come up: from keepalived, IPv6, a driver and a bond. */
const beforeRaisedLink: readonly string[] = [
  String.raw`^Netlink reports (?=\S{1,40} up)`,
  String.raw`^Kernel is reporting: interface (?=\S{1,40} UP)`,
  String.raw`ADDRCONF\(NETDEV_CHANGE\): (?=\S{1,40}: link becomes ready)`,
  String.raw`(?:^| )(?=[\w.@-]{1,20}(?: \(\w{1,20}\))?(?::|:? NIC(?: \w{1,20})?) [Ll]ink (?:is )?[Uu]p)`,
  String.raw`\((?:slave|port) (?=\S{1,20}\): link status definitely up)`,
  'link status definitely up for interface ',
]

/** The common part of the error `link-down`, which both keepalived and the kernel log. */
export const linkDown = {
  id: 'link-down',
  state: 'warning',
  about: aboutInterface,
  endedBy: new RegExp(String.raw`(?:${beforeRaisedLink.join('|')})([\w.@-]{1,40})`),
  text: (device: string | undefined) => `interface ${device} went down`,
  hint: (device: string | undefined) => [
    inspect('Check the link', `ip -s link show ${quoteWord(device)}; ethtool ${quoteWord(device)}`),
  ],
} as const

/**
 * Log messages about the processes of keepalived on this host. `text`, `hint` and `subject` get the groups of the pattern; an
 * empty group `()` keeps their positions equal. Each subject is one error, so `''` joins all lines. A line that matches
 * `endedBy` ends an error, and `explainedBy` hides it beside the listed ones. error-kind.ts explains the other keys.
 */
export const processErrors: readonly LogErrorKind[] = [
  {
    id: 'out-of-memory',
    state: 'critical',
    source: 'systemd',
    patterns: [/keepalived.{0,100}killed by the OOM killer/],
    text: () => 'the kernel ran out of memory and killed a process of keepalived',
    hint: findMemory,
  },
  {
    id: 'service-failed',
    state: 'critical',
    source: 'systemd',
    endedBy: newProcess,
    patterns: [
      /Main process exited, (code=\S{1,20} status=\S{1,20})/,
      /Failed with result '(\S{1,40})'/,
      /(Start request repeated too quickly)/,
      /(Failed to start) /,
      /(entered failed state)/,
    ],
    text: what => `the service of keepalived has failed (${what})`,
    hint: [inspect('Run', daemon.status, ''), inspect('Read the log', readLog)],
    subject: () => '',
    keepsFirst: true,
  },
  {
    id: 'gave-up',
    state: 'critical',
    endedBy: newProcess,
    // Missing IPVS support is a permanent error.
    explainedBy: { 'ipvs-missing': '*' },
    patterns: [/exited with permanent error (\w{1,20})\. Terminating/],
    text: why => `keepalived ended because of a permanent error (${why})`,
    hint: [inspect('Find the error in the lines before', readLog)],
  },
  {
    id: 'child-died',
    state: 'warning',
    criticalFrom: 3,
    patterns: [
      /^()pid (\d+) exited due to (signal \d+ \([^()]{1,40}\)|segmentation fault)/,
      /^(\w{1,20}) child process\((\d+)\) died: (?:Respawning|Exiting)()/,
    ],
    text: (who = '', pid, how = '') => {
      const name = who === '' ? 'child' : (childNames[who] ?? who)
      return `the ${name} process ${pid} of keepalived died${how === '' ? '' : ` (${how.replace(/ \((.{0,200})\)/, ', $1')})`}`
    },
    hint: (_, __, how = '') => {
      if (how === '') return [findCause]
      return how.includes('Killed') ? [findKiller] : showCrash
    },
    subject: () => '',
    identity: (_, pid = '') => pid,
    keepsFirst: true,
    // The VRRP process may crash if it cannot use IPVS.
    explainedBy: { 'ipvs-missing': '*' },
  },
  {
    id: 'already-running',
    state: 'warning',
    patterns: [/^daemon is already running/],
    text: () => 'keepalived did not start a second time: one of its processes was still running',
    hint: [inspect('List the processes', 'ps -o pid,ppid,lstart,args -C keepalived')],
  },
  {
    id: 'unclean-end',
    state: 'warning',
    patterns: [/^Remove a zombie pid file/],
    text: () => 'keepalived did not shut down cleanly before its last start: it was killed or crashed',
    hint: [findCause],
    subject: () => '',
    identity: () => '',
  },
  {
    id: 'checks-late',
    state: 'warning',
    child: 'checkers',
    // Shorter delays do not affect health checks. If a real server disappears during its check, keepalived waits five
    // seconds to close the connection (SO_LINGER in its core/layer4.c). Other checks report that server.
    patterns: [/^A thread timer expired ((?:[6-9]|\d{2,10})\.\d{1,20}) seconds ago/],
    text: seconds =>
      `keepalived's health checks did not run for ${Number(seconds).toFixed(1)} s, so real servers that failed stayed in the IPVS table`,
    hint: [findStall, inspect('Real servers that go away during their check also cause this, 5 s each')],
    subject: () => '',
    explainedBy: { 'timer-late': 'at once' },
  },
  {
    id: 'timer-late',
    state: 'warning',
    child: 'vrrp',
    patterns: [/^A thread timer expired ([\d.]{1,30}) seconds ago/],
    text: seconds =>
      `keepalived did not run for ${Number(seconds).toFixed(1)} s: its adverts were late, so the other director may have become MASTER`,
    hint: [findStall, fix('For realtime priority, set max_auto_priority in global_defs')],
    subject: () => '',
  },
  {
    id: 'no-memory',
    state: 'critical',
    patterns: [/^Keepalived [xz]?alloc\(\) error/, /^Memory allocation problem/, /^OOM error/],
    text: () => 'keepalived cannot allocate memory',
    hint: [inspect('Check the free memory and the limit', 'free -m; systemctl show keepalived -p MemoryMax')],
  },
  {
    id: 'netlink-overrun',
    state: 'warning',
    endedBy: newConfiguration,
    patterns: [/^Netlink: Receive buffer overrun on (.{1,40}?) socket/],
    text: socket => `keepalived missed changes of interfaces or addresses: its ${socket} socket was full`,
    hint: [
      runCommand(daemon.reload),
      fix(
        'If it happens again, increase vrrp_netlink_monitor_rcv_bufs and lvs_netlink_monitor_rcv_bufs in global_defs',
      ),
    ],
  },
  {
    id: 'netlink-error',
    state: 'warning',
    patterns: [
      // It is harmless if keepalived deletes an address that is gone already (RTM_DELADDR is 21).
      /^Netlink: error: (?!Cannot assign requested address\(99\), type=(?:RTM_DELADDR|\(?21\b))(.{1,120}?)(?:, seq=|$)/,
      /^Netlink: ((?:recvmsg|sendmsg|sendto|Cannot|Sender|Wrong).{1,120})/,
    ],
    text: what => `the kernel rejected an address or route of keepalived: ${what}`,
    hint: [
      inspect(
        'Check whether it exists already, and whether the interface is up',
        'ip address; ip route; ip rule',
      ),
    ],
    subject: (what = '') => what.replace(/\d+/g, ''),
  },
  {
    id: 'no-sockets',
    state: 'critical',
    // The default of delay_loop is 60 seconds.
    lasts: 120,
    endedBy: newProcess,
    patterns: [
      /(?:connect fail to create socket|connection failed? to create socket|socket (bind) failed)\. ?Rescheduling/,
      /Too many open files/,
    ],
    text: bind =>
      `keepalived cannot open sockets, so it does not check the real servers${bind === undefined ? ': it has probably reached its limit of open files' : ''}`,
    hint: bind =>
      bind !== undefined
        ? [
            ({ bindsChecks }) => (bindsChecks ? checkBinding : findRefusal),
            ({ bindsChecks }) => (bindsChecks ? findRefusal : inspect('Check the routing rules', 'ip rule')),
          ]
        : [
            inspect('Check the limit', 'grep files /proc/$(cat /run/keepalived.pid)/limits'),
            fix('If keepalived has reached it, increase LimitNOFILE in a drop-in of keepalived.service'),
          ],
    subject: () => '',
  },
  {
    ...linkDown,
    patterns: [/^Netlink reports (\S{1,40}) down/, /^Kernel is reporting: interface (\S{1,40}) DOWN/],
  },
]
