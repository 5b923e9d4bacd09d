import { describe, expect, test } from 'vitest'
import { aboutLogError, logErrorKinds } from '../../../../lib/host/log/parse/errors.ts'
import type { LogError, LogLine } from '../../../../lib/host/log/parse/event.ts'
import { hmacLines } from './hmac-lines.ts'
import { findLogErrors, line, linesOf } from './support.ts'

const brief = ({ state, id, count }: Pick<LogError, 'state' | 'id' | 'count'>) => `${state} ${id} ${count}`

describe('no trouble', () => {
  test.each([
    ['two directors that start, fail over, fail back, reload and stop', 'clean', 'd1'],
    ['the same, on the other director', 'clean', 'd2'],
    ['a director that another director monitors', 'monitoring', 'd1'],
    ['the director that monitors it', 'monitoring', 'd2'],
    ['a start with IPv4, IPv6, marks, health checks and a sorry server', 'lab-start', 'd1'],
    ['the same on the BACKUP', 'lab-start', 'd2'],
    ['real servers that fail and come back', 'lab-checks', 'd1'],
    ['a reload that changes the weight of a real server', 'lab-reload-good', 'd1'],
    ['a failover', 'lab-failover', 'd2'],
    ['a failback', 'lab-failback', 'd2'],
    ['a stop', 'lab-stop', 'd1'],
    ['an interface that was down for three seconds', 'fault', 'd1'],
    ['a start and stop, logged by syslog', 'lab-syslog', 'd1'],
    ['a sync group that takes over', 'sync-group', 'd2'],
    ['scripts that run although script_security is off', 'script-security', 'd1'],
  ])('%s', (_, scenario, director) => {
    const lines = linesOf(scenario, director)
    expect(lines.length).toBeGreaterThan(7)
    expect(findLogErrors(lines)).toEqual([])
  })
})

/** Logs of keepalived 2.2.7, their troubles, and values that the text of the first trouble contains. */
const logs: readonly (readonly [string, string, readonly string[], ...string[]])[] = [
  ['vips-differ', 'd1', ['critical vrid-taken 1']],
  ['vips-differ', 'd2', ['critical vrid-taken 4']],
  ['vips-differ-v6', 'd2', ['critical vrid-taken 5']],
  ['vip-counts-differ', 'd1', ['critical vrid-taken 1']],
  ['passwords-differ', 'd2', ['critical passwords-differ 4'], 'VI_1', 'auth_pass'],
  ['auth-differs', 'd1', ['critical authentication-differs 3'], 'none', 'expected PASS'],
  ['auth-differs', 'd2', ['critical authentication-differs 2']],
  ['advert-int', 'd2', ['critical advert-int-differs 7'], 'VI_1', 'advert_int 1', 'expected 3'],
  ['advert-int-v3', 'd2', ['warning advert-int-changed 1']],
  ['version', 'd1', ['critical version-differs 1']],
  ['version', 'd2', ['critical version-differs 4'], 'version 3', 'expected version 2'],
  ['ttl', 'd2', ['critical advert-ttl 5']],
  ['not-a-peer', 'd2', ['critical peer-unknown 4'], 'VI_1', '192.0.2.1', 'unicast_peer'],
  ['send-refused', 'd1', ['critical advert-not-sent 4'], 'VI_1', 'Operation not permitted'],
  ['send-refused-unicast', 'd1', ['critical advert-not-sent 4']],
  ['equal-priority', 'd2', ['warning two-masters 3']],
  ['split-brain', 'd1', ['warning two-masters 3'], 'VI_1', '192.0.2.2'],
  ['stalled', 'd1', ['warning timer-late 1'], '6.1 s'],
  ['vip-deleted', 'd1', ['warning vip-removed 1'], '192.0.2.10', 'eth0'],
  ['child-killed', 'd1', ['warning child-died 2']],
  ['killed', 'd1', ['warning unclean-end 1', 'warning already-running 1']],
  ['second-start', 'd1', ['warning already-running 1']],
  ['lab-restart-after-kill9', 'd1', ['warning unclean-end 1']],
  ['config-executable', 'd1', ['critical config-missing 1']],
  ['config-missing', 'd1', ['critical config-missing 1'], '/etc/keepalived/keepalived.conf'],
  ['lab-reload-missing-brace', 'd1', ['critical config-braces 5']],
  ['lab-reload-unknown-keyword', 'd1', ['warning config-error 1']],
  ['lab-reload-bad-scheduler', 'd1', ['warning config-error 1']],
  ['interface-missing', 'd1', ['critical gave-up 1', 'warning config-error 2']],
  ['no-ipvs', 'd1', ['critical ipvs-missing 1']],
  ['lab-scheduler-module-missing', 'd1', ['critical scheduler-missing 1'], '10.99.0.100:tcp:8082'],
  ['script-missing', 'd1', ['warning script-disabled 1'], '/etc/keepalived/scripts/nosuch.sh'],
  ['script-not-executable', 'd1', ['warning script-disabled 1']],
  ['script-fails', 'd1', ['warning script-failed 1']],
]
for (const [scenario, director, expected, ...names] of logs) {
  test(`the log of ${scenario} on ${director}`, () => {
    const troubles = findLogErrors(linesOf(scenario, director))
    expect(troubles.map(brief)).toEqual(expected)
    for (const name of names) expect(troubles[0]?.text).toContain(name)
  })
}

test('a trouble has the times of its first and its last line', () => {
  const [trouble] = findLogErrors(linesOf('passwords-differ', 'd2'))
  expect(trouble?.since).toBe(Date.parse('2026-11-25T11:11:28Z'))
  expect(trouble?.time).toBe(Date.parse('2026-11-25T11:11:31Z'))
})

/** A line, its trouble, and values that the text of the trouble contains. */
const singleLines: readonly (readonly [LogLine['source'], string, string, ...string[]])[] = [
  [
    'keepalived',
    '(VI_1) Expected multicast packet but received unicast packet',
    'critical cast-differs',
    'unicast',
  ],
  ['keepalived', '(VI_1) Invalid VRRPv3 checksum', 'warning advert-refused', 'Invalid VRRPv3 checksum'],
  [
    'keepalived',
    '(VI_1) WARNING - equal priority advert received from remote host with our IP address.',
    'critical own-address',
    'VI_1',
  ],
  [
    'keepalived',
    '(VI_1) CONFIGURATION ERROR: local instance and a remote instance are both configured as address owner, please fix - reducing local priority',
    'critical two-owners',
    '255',
  ],
  [
    'keepalived',
    'Disabling misc script /usr/local/bin/check due to insecure',
    'warning script-unused',
    '/usr/local/bin/check',
  ],
  [
    'keepalived',
    "Error exec-ing command '/etc/keepalived/watch', error 2: No such file or directory",
    'critical script-not-started',
    '/etc/keepalived/watch',
    'No such file or directory',
  ],
  [
    'keepalived',
    'IPVS cmd IP_VS_SO_SET_ADDDEST(1159) error: No such file or directory(2) (10.99.0.100:tcp:8082 -> 10.99.0.22:8082)',
    'critical ipvs-refused',
    '10.99.0.100:tcp:8082',
    '10.99.0.22:8082',
  ],
  [
    'keepalived',
    'IPVS cmd IP_VS_SO_SET_STARTDAEMON(1163) error: No such device(19)',
    'warning sync-daemon-failed',
    'No such device',
  ],
  ['keepalived', 'Keepalived xalloc() error - Cannot allocate memory', 'critical no-memory'],
  [
    'keepalived',
    'Netlink: Receive buffer overrun on kernel netlink socket - (No buffer space)',
    'warning netlink-overrun',
  ],
  [
    'keepalived',
    'Netlink: error: Permission denied(13), type=RTM_NEWADDR(20), seq=1',
    'warning netlink-error',
    'Permission',
  ],
  ['keepalived', 'ICMP connect fail to create socket. Rescheduling.', 'critical no-sockets'],
  [
    'keepalived',
    'Cannot send data to remote SMTP server [192.0.2.25]:25.',
    'advice mail-failed',
    '[192.0.2.25]:25',
  ],
  // keepalived 2.3.3
  [
    'keepalived',
    '(VI_1) received an invalid passwd from 192.0.2.3!',
    'critical passwords-differ',
    '192.0.2.3',
  ],
  [
    'keepalived',
    '(VI_1) received a 1 auth from 192.0.2.3, expecting 0!',
    'critical authentication-differs',
    '192.0.2.3',
    'PASS',
  ],
  [
    'keepalived',
    '(VI_1) ip address associated with VRID 51 not present in advert from 192.0.2.66: 192.0.2.10',
    'critical other-vips',
    '192.0.2.66',
  ],
  [
    'keepalived',
    '(VI_1) TTL/HL 3 from 192.0.2.3 not in range [254, 255]',
    'critical advert-ttl',
    'TTL 3',
    '254 to 255',
  ],
  // keepalived 1
  [
    'keepalived',
    'VRRP_Instance(VI_1) ip address associated with VRID 51 not present in MASTER advert : 192.0.2.10',
    'critical vrid-taken',
  ],
  [
    'keepalived',
    '(VI_1): ip address associated with VRID 51 not present in MASTER advert : 192.0.2.10',
    'critical vrid-taken',
  ],
  ['keepalived', 'VRRP_Instance(VI_1) received an invalid passwd!', 'critical passwords-differ'],
  ['keepalived', 'bogus VRRP packet received on eth0 !!!', 'warning advert-refused', 'eth0'],
  ['keepalived', "IPVS: Can't initialize ipvs: Protocol not available", 'critical ipvs-missing'],
  ['keepalived', 'VRRP_Script(chk_nginx) failed', 'warning script-failed', 'chk_nginx'],
  ['keepalived', 'VRRP_Script(chk_nginx) timed out', 'warning script-failed', 'timed out'],
  [
    'keepalived',
    '(VI_1): entering FAULT state due to script chk_nginx',
    'warning script-failed',
    'chk_nginx',
  ],
  ...[
    '(VI_1): entering FAULT state (interface vrrp.51 down)',
    '(VI_1): entering FAULT state (tracked file shop has status -254)',
    '(VI_1): tracked file shop now FAULT state',
    '(VI_1) entering FAULT state (tracked process nginx quorum not achieved)',
    'VRRP_Instance(VI_1) Tracked BFD instance peer is DOWN',
    '(VI_1) entering FAULT state (no IPv4 address for interface)',
    '(VI_1): entering FAULT state (src address not configured)',
    '(VI_1) Cannot use unicast without any peers - going to fault state',
  ].map(text => ['keepalived', text, 'critical fault-cause'] as const),
  ['keepalived', 'Interface eth0 deleted', 'warning link-deleted', 'eth0'],
  ['keepalived', 'Quorum lost for tracked process nginx', 'critical tracking-lost', 'nginx'],
  [
    'keepalived',
    'Received BFD event: instance peer is in state Down (delivered in 9685 usec)',
    'critical tracking-lost',
    'peer',
  ],
  [
    'keepalived',
    'Track script chk_nginx is already running, expect idle - skipping run',
    'warning script-slow',
    'chk_nginx',
  ],
  [
    'systemd',
    'keepalived.service: Main process exited, code=exited, status=1/FAILURE',
    'critical service-failed',
    'status=1',
  ],
  ['systemd', "keepalived.service: Failed with result 'exit-code'.", 'critical service-failed', 'exit-code'],
  [
    'systemd',
    'keepalived.service: A process of this unit has been killed by the OOM killer.',
    'critical out-of-memory',
  ],
  ['kernel', 'nf_conntrack: nf_conntrack: table full, dropping packet', 'critical conntrack-full'],
  ['kernel', 'nf_conntrack: table full, dropping packet', 'critical conntrack-full'],
  ['kernel', 'Out of memory: Killed process 812 (keepalived) total-vm:1kB', 'critical out-of-memory', '812'],
  ['kernel', 'Memory cgroup out of memory: Killed process 7 (java) total-vm', 'warning memory-short', 'java'],
  [
    'kernel',
    'Out of memory: Kill process 7 (java) score 900 or sacrifice child',
    'warning memory-short',
    'java',
  ],
  ['kernel', 'neighbour: arp_cache: neighbor table overflow!', 'warning neighbours-full', 'arp_cache'],
  ['kernel', 'neighbour: ndisc_cache: neighbor table overflow!', 'warning neighbours-full', 'ndisc_cache'],
  ['kernel', 'e1000e 0000:00:1f.6 eth0: NIC Link is Down', 'warning link-down', 'eth0'],
  ['kernel', 'igb 0000:01:00.0 enp1s0: igb: enp1s0 NIC Link is Down', 'warning link-down', 'enp1s0'],
  ['kernel', 'bnx2 0000:03:00.0 eth2: NIC Copper Link is Down', 'warning link-down', 'eth2'],
  ['kernel', 'mlx5_core 0000:03:00.0 ens1f0: Link down', 'warning link-down', 'ens1f0'],
  [
    'kernel',
    'bond0: (slave eth1): link status definitely down, disabling slave',
    'warning link-down',
    'eth1',
  ],
  [
    'kernel',
    'IPv6: eth0: IPv6 duplicate address 2001:db8::10 used by 00:00:5e:00:53:02 detected!',
    'critical duplicate-address',
    '2001:db8::10',
    'eth0',
    '00:00:5e:00:53:02',
  ],
  ['kernel', 'IPVS: Scheduler module ip_vs_nosuch not found', 'critical scheduler-missing', 'ip_vs_nosuch'],
  [
    'kernel',
    'IPVS: rr: TCP 192.0.2.10:80 - no destination available',
    'warning no-destination',
    'TCP 192.0.2.10:80',
  ],
  ['kernel', 'IPVS: failed to register protocol', 'warning ipvs-error', 'failed to register'],
  ['kernel', 'keepalived[812]: segfault at 0 ip 000055 sp 00007f error 4', 'warning crashed', '812'],
  ['kernel', 'NETDEV WATCHDOG: eth0 (e1000): transmit queue 0 timed out', 'warning nic-stalled', 'eth0'],
  [
    'kernel',
    'e1000e 0000:00:1f.6 eno1: NETDEV WATCHDOG: CPU: 3: transmit queue 0 timed out 5376 ms',
    'warning nic-stalled',
    'of eno1 hung',
  ],
  [
    'kernel',
    'nf_conntrack: nf_conntrack: table full in netns 4026532315, dropping packet',
    'critical conntrack-full',
    '4026532315',
  ],
  ['kernel', 'rcu: INFO: rcu_preempt self-detected stall on CPU', 'warning host-stalled'],
  ['kernel', 'watchdog: Watchdog detected hard LOCKUP on cpu 2', 'warning host-stalled'],
  ['kernel', 'INFO: task Web Content:7 blocked for more than 122 seconds.', 'warning host-stalled', '122 s'],
  ['kernel', 'keepalived[812]: unhandled exception: DABT (lower EL)', 'warning crashed', '812'],
  ['kernel', 'watchdog: BUG: soft lockup - CPU#1 stuck for 23s! [swapper]', 'warning host-stalled', '23 s'],
]
for (const [source, text, expected, ...names] of singleLines) {
  test(`${source}: ${text}`, () => {
    const troubles = findLogErrors([line(text, { source })])
    expect(troubles.map(brief)).toEqual([`${expected} 1`])
    for (const name of names) expect(troubles[0]?.text).toContain(name)
  })
}

const samePriority =
  '(VI_1) Master received advert from 192.0.2.3 with same priority 100 but higher IP address than ours'

test('equal priorities are a trouble only if they collide again and again', () => {
  const lines = [line(samePriority), line(samePriority)]
  expect(findLogErrors(lines)).toEqual([])
  expect(findLogErrors([...lines, line(samePriority)]).map(brief)).toEqual(['warning equal-priority 3'])
})

test('a script that cannot start is one trouble, however often keepalived tries it', () => {
  const text = "Error exec-ing command '/etc/keepalived/watch', error 2: No such file or directory"
  expect(findLogErrors([line(text), line(text), line(text)]).map(brief)).toEqual([
    'critical script-not-started 3',
  ])
})

describe('lines of the kernel', () => {
  test.each([
    'IPVS: ipvs loaded.',
    'IPVS: [rr] scheduler registered.',
    'IPVS: Connection hash table configured (size=4096, memory=32Kbytes)',
    'IPVS: sync thread started: state = BACKUP, mcast_ifn = eth0, syncid = 51, id = 0',
    'IPVS: stopping backup sync thread 1002 ...',
    'IPVS: Unknown mcast interface: ',
    'IPVS: Registered protocols (TCP, UDP, SCTP, AH, ESP)',
    'eth0: entered promiscuous mode',
    'e1000e 0000:00:1f.6 eth0: NIC Link is Up 1000 Mbps Full Duplex',
    'IPv4: martian source 192.0.2.10 from 192.0.2.1, on dev eth0',
  ])('not a trouble: %s', text => {
    expect(findLogErrors([line(text, { source: 'kernel' })])).toEqual([])
  })

  test('a line of keepalived with the words of the kernel is not a trouble', () => {
    expect(findLogErrors([line('nf_conntrack: table full, dropping packet')])).toEqual([])
  })
})

test.each([
  'e1000e 0000:00:1f.6 eth0: NIC Link is Up 1000 Mbps Full Duplex, Flow Control: None',
  'igb 0000:01:00.0 eth0: igb: eth0 NIC Link is Up 1000 Mbps Full Duplex',
  'bnx2 0000:03:00.0 eth0: NIC Copper Link is Up, 1000 Mbps full duplex',
  'mlx5_core 0000:03:00.0 eth0: Link up',
  'bond0: (slave eth0): link status definitely up, 1000 Mbps full duplex',
])('%s ends the error of that link, and of no other', text => {
  const lines = ['eth0: Link down', 'eth1: Link down', text].map(each => line(each, { source: 'kernel' }))
  expect(findLogErrors(lines).map(({ subject }) => subject)).toEqual(['eth1'])
})

test.each([
  [false, /SELinux or AppArmor.*routing rules/],
  [true, /^Check bindto.*SELinux or AppArmor/],
])('the hint for a failed bind only names bindto if the file has it: %s', (bindsChecks, expected) => {
  const lines = [line('WEB socket bind failed. Rescheduling')]
  const [error] = findLogErrors(lines, { now: lines[0]?.time ?? 0, bindsChecks })
  const hint: string = `${error?.hint}`
  expect(hint).toMatch(expected)
  expect(hint.includes('bindto')).toBe(bindsChecks)
})

describe('lines of keepalived 1', () => {
  test.each([
    'VRRP_Instance(VI_1) Transition to MASTER STATE',
    'VRRP_Instance(VI_1) Entering MASTER STATE',
    'VRRP_Instance(VI_1) Received higher prio advert',
    'VRRP_Script(chk_nginx) succeeded',
    'Removing service [192.0.2.21]:80 from VS [192.0.2.10]:80',
    'Remote SMTP server [127.0.0.1]:25 connected.',
  ])('not a trouble: %s', text => {
    expect(findLogErrors([line(text)])).toEqual([])
  })

  test('a packet with a wrong password is not reported as bogus too', () => {
    const lines = [
      line('VRRP_Instance(VI_1) received an invalid passwd!'),
      line('bogus VRRP packet received on eth0 !!!'),
    ]
    expect(findLogErrors(lines).map(brief)).toEqual(['critical passwords-differ 1'])
  })
})

describe('lines that a journal marks as errors', () => {
  test.each<readonly [string, Partial<LogLine>, readonly string[]]>([
    ['an error of keepalived', { priority: 3 }, ['warning other-error 1']],
    ['an emergency of keepalived', { priority: 0 }, ['warning other-error 1']],
    ['a warning of keepalived', { priority: 4 }, []],
    ['a line without a priority', {}, []],
    ['an error of the kernel', { priority: 3, source: 'kernel' }, []],
  ])('%s', (_, more, expected) => {
    expect(findLogErrors([line('something unheard of', more)]).map(brief)).toEqual(expected)
  })

  test('lines that differ only in numbers are one trouble', () => {
    const lines = ['attempt 1 lost', 'attempt 2 lost'].map(text => line(text, { priority: 3 }))
    expect(findLogErrors(lines)).toMatchObject([
      { count: 2, text: expect.stringContaining('keepalived reports an error') },
    ])
  })
})

describe('troubles that are over', () => {
  test('a script is a trouble only if its last run failed', () => {
    expect(findLogErrors(linesOf('script-flips'))).toEqual([])
    expect(findLogErrors(linesOf('script-weight')).map(brief)).toEqual(['warning script-failed 1'])
  })

  test('a mistake is a trouble only if it is in the current configuration', () => {
    expect(findLogErrors(linesOf('reload-bad')).map(({ id }) => id)).toEqual(['config-missing'])
  })

  test.each([
    ['(/etc/keepalived/keepalived.conf: Line 9) Unknown keyword', 'Reloading ...'],
    ["Config files missing '/etc/keepalived/keepalived.conf'.", 'Reloading ...'],
    ["There are 1 missing '}'s or extra '{'s", 'Starting Keepalived v2.2.7 (01/16,2022)'],
    ["IPVS: Can't initialize ipvs: No such file or directory", 'Starting Keepalived v2.2.7 (01/16,2022)'],
    ["Script user 'nosuch' does not exist", 'Reloading ...'],
    ["Script group 'nosuch' does not exist", 'Starting Keepalived v2.2.7 (01/16,2022)'],
    ['pid 7 exited with permanent error CONFIG. Terminating', 'Starting Keepalived v2.2.7 (01/16,2022)'],
    ['VRRP_Script(one) failed (exited with status 1)', 'VRRP_Script(one) succeeded'],
    ['VRRP_Script(one) timed_out', 'VRRP_Script(one) considered successful on reload'],
    ['VRRP_Script(one) failed', 'Starting Keepalived v2.2.7 (01/16,2022)'],
  ])('%s, until %s', (wrong, right) => {
    expect(findLogErrors([line(wrong)])).toHaveLength(1)
    expect(findLogErrors([line(wrong), line(right)])).toEqual([])
    expect(findLogErrors([line(wrong), line(right), line(wrong)])).toMatchObject([{ count: 1 }])
  })

  test.each([
    ['VRRP_Script(one) failed', 'VRRP_Script(other) succeeded'],
    ['VRRP_Script(one) failed', 'Reloading ...'],
    ["IPVS: Can't initialize ipvs: No such file or directory", 'Reloading ...'],
    ['Remove a zombie pid file /run/keepalived.pid', 'Starting Keepalived v2.2.7 (01/16,2022)'],
  ])('%s, but not by %s', (wrong, other) => {
    expect(findLogErrors([line(wrong), line(other)])).toHaveLength(1)
  })
})

test('a missing user for scripts is a trouble, except keepalived_script, which root replaces', () => {
  expect(findLogErrors([line("Script user 'keepalived_script' does not exist")])).toEqual([])
  expect(findLogErrors([line("Script user 'nosuch' does not exist")])).toMatchObject([
    { id: 'script-user-missing', text: expect.stringContaining('nosuch') },
  ])
})

describe('a child that died', () => {
  const killed = line('pid 281 exited due to signal 9 (Killed) - has rlimit_rttime been exceeded?')
  const crashed = line('pid 281 exited due to segmentation fault (SIGSEGV).')
  const respawned = line('Healthcheck child process(281) died: Respawning')
  const exiting = line('VRRP child process(281) died: Exiting')

  test.each<[string, LogLine[], string[]]>([
    ['two lines about one process', [killed, respawned], ['checkers', '281', 'signal 9, Killed']],
    ['a crash', [crashed, exiting], ['VRRP', '281', 'segmentation fault']],
    ['only its end', [killed], ['281', 'signal 9, Killed']],
    ['only its restart', [respawned], ['checkers', '281']],
  ])('%s', (_, lines, names) => {
    const [trouble, ...others] = findLogErrors(lines)
    expect({ trouble: trouble && brief(trouble), others }).toEqual({
      trouble: 'warning child-died 1',
      others: [],
    })
    for (const name of names) expect(trouble?.text).toContain(name)
  })
  test('explains why its successor finds existing virtual servers in the table', () => {
    const there = line(
      'IPVS cmd IP_VS_SO_SET_ADD(1154) error: Service already exists(17) (192.0.2.10:tcp:80)',
    )
    expect(findLogErrors([killed, respawned, there]).map(({ id }) => id)).toEqual(['child-died'])
    expect(findLogErrors([there]).map(({ id }) => id)).toEqual(['already-there'])
  })
  test('is not reported if IPVS is missing, because that is the cause', () => {
    const missing = line("IPVS: Can't initialize ipvs: Protocol not available")
    expect(findLogErrors([missing, crashed]).map(({ id }) => id)).toEqual(['ipvs-missing'])
  })
})

describe('a child that did not run', () => {
  const late = (child: LogLine['child'], seconds: string, at = 0) =>
    line(`A thread timer expired ${seconds} seconds ago`, { child, time: 1_795_600_000_000 + at * 1000 })
  const other = (at: number) =>
    line('(VI_1) Received advert from 192.0.2.3 with lower priority 100, ours 150, forcing new election', {
      time: 1_795_600_000_000 + at * 1000,
    })
  test.each<readonly [string, LogLine['child'], string, readonly string[]]>([
    ['the VRRP process', 'vrrp', '1.308844', ['timer-late']],
    ['an unknown child', undefined, '1.308844', ['timer-late']],
    ['the checkers', 'checkers', '27.219327', ['checks-late']],
    ['the checkers, for a moment', 'checkers', '1.308844', []],
    ['the checkers, closing a connection to a real server that is gone', 'checkers', '5.019327', []],
  ])('%s (%s) for %s s', (_, child, seconds, ids) => {
    expect(findLogErrors([late(child, seconds)]).map(({ id }) => id)).toEqual(ids)
  })
  test('explains two MASTERs at the same time', () => {
    const lines = [late('vrrp', '27.2'), other(0), other(1)]
    expect(findLogErrors(lines).map(({ id }) => id)).toEqual(['timer-late'])
  })
  test('does not explain two MASTERs a minute later', () => {
    const lines = [late('vrrp', '1.2'), other(60), other(61)]
    expect(findLogErrors(lines).map(({ id }) => id)).toEqual(['timer-late', 'two-masters'])
  })
})

test('a child that dies again and again is critical', () => {
  const lines = [1, 2, 3].flatMap(pid => [
    line(`pid ${pid} exited due to segmentation fault (SIGSEGV).`),
    line(`VRRP child process(${pid}) died: Respawning`),
  ])
  expect(findLogErrors(lines.slice(0, 4)).map(brief)).toEqual(['warning child-died 2'])
  expect(findLogErrors(lines).map(brief)).toEqual(['critical child-died 3'])
})

test('critical troubles come first', () => {
  const lines = [line('daemon is already running'), line('(VI_1) received an invalid passwd!')]
  expect(findLogErrors(lines).map(({ id }) => id)).toEqual(['passwords-differ', 'already-running'])
})

test.each([
  [
    '(VI_1): tracked file shop now FAULT state',
    '(VI_1) Entering BACKUP STATE',
    '(VI_2) Entering BACKUP STATE',
  ],
  [
    'Quorum lost for tracked process nginx',
    'Quorum gained for tracked process nginx',
    'Quorum gained for tracked process php',
  ],
  ['(VI_1): tracked file shop now FAULT state', 'Starting Keepalived v2.4.3 (07/20,2026)', 'Reloading ...'],
])('the cause of a FAULT state lasts: %s', (begin, end, other) => {
  expect(
    findLogErrors(
      [begin, other].map(text => line(text)),
      { now: 0 },
      new Set(),
    ),
  ).toHaveLength(1)
  expect(
    findLogErrors(
      [begin, end].map(text => line(text)),
      { now: 0 },
      new Set(),
    ),
  ).toEqual([])
})

test('a VIP that a second keepalived removes is not a trouble of its own', () => {
  const removal = [
    'Netlink reflector reports IP 192.0.2.10 removed from eth0',
    '(VI_1) Entering BACKUP STATE',
  ]
  const [first, last] = removal.map(text => line(text, { child: 'vrrp', pid: 33 }))
  const other = line('(VI_1) removing VIPs.', { child: 'vrrp', pid: 49 })
  if (first === undefined || last === undefined) throw new Error('no lines')
  expect(findLogErrors([first, last]).map(({ id }) => id)).toEqual(['vip-removed'])
  expect(findLogErrors([other, first, last])).toEqual([])
  expect(findLogErrors([{ ...other, time: (first.time ?? 0) - 60_000 }, first, last])).toHaveLength(1)
})

test.each([
  ['bogus VRRP packet received on eth0 !!!', { interfaces: ['eth0'] }],
  ['(VI_1) Invalid packet type. 2 and expect 1', { instances: ['VI_1'] }],
  ['(VI_1) unicast source address 192.0.2.3 not a unicast peer', { instances: ['VI_1'] }],
  ['receive an invalid passwd!', {}],
  [
    'IPVS cmd IP_VS_SO_SET_ADD(1154) error: Invalid argument(22) (2001:db8::10:udp:53)',
    { services: ['UDP [2001:db8::10]:53'] },
  ],
  ['IPVS cmd IP_VS_SO_SET_ADD(1154) error: Invalid argument(22) (Fwm 2 inet6)', { services: ['FWM 2 IPv6'] }],
  ['IPVS cmd IP_VS_SO_SET_ADD(1154) error: Invalid argument(22)', {}],
  ['IPVS: rr: FWM 2 0x00000002 - no destination available', { services: ['FWM 2', 'FWM 2 IPv6'] }],
])('what it is about: %s', (text, about) => {
  const found = findLogErrors([line(text, { source: text.startsWith('IPVS:') ? 'kernel' : 'keepalived' })])
  expect(found.map(aboutLogError)).toEqual([about])
})

test('a virtual server that keeps its old scheduler is not missing', () => {
  const line = { time: 0, pid: undefined, priority: undefined }
  const module = { ...line, source: 'kernel', text: 'IPVS: Scheduler module ip_vs_twos not found' } as const
  const refuse = (command: string) =>
    ({
      ...line,
      source: 'keepalived',
      text: `IPVS cmd IP_VS_SO_SET_${command} error: Scheduler or persistence engine not found(2) (192.0.2.10:tcp:80)`,
    }) as const
  expect(findLogErrors([module, refuse('EDIT(1155)')])).toEqual([])
  expect(findLogErrors([module, refuse('ADD(1154)')])).toHaveLength(2)
})

test('each instance has its own trouble', () => {
  const lines = ['VI_1', 'VI_2', 'VI_1'].map(name => line(`(${name}) received an invalid passwd!`))
  expect(findLogErrors(lines).map(({ text, count }) => [text.slice(0, 4), count])).toEqual([
    ['VI_1', 2],
    ['VI_2', 1],
  ])
})

describe('hostile lines', () => {
  const nasty = `${'<script>|\u001b[31m\n\u202e'.repeat(5)}${'A('.repeat(900)}`

  test.each([
    `(${nasty}) received an invalid passwd!`,
    `(VI_1) unicast source address ${nasty} not a unicast peer`,
    `(/etc/keepalived.conf: Line 1) ${nasty}`,
    `Config files missing '${nasty}'`,
    `VRRP_Script(${nasty}) failed (${nasty})`,
    `IPVS cmd IP_VS_SO_SET_ADD(1) error: ${nasty}(1) (${nasty})`,
    nasty,
  ])('%#: the output is short and safe', text => {
    for (const { text: message, hint = '' } of findLogErrors([line(text, { priority: 3 })])) {
      expect(message.length).toBeLessThan(500)
      expect(`${message}${hint}`).not.toMatch(/[\u0000-\u001f\u202e|<>]/)
    }
  })

  test('thousands of different errors give a limited number of troubles', () => {
    const lines = Array.from({ length: 5000 }, (_, at) => {
      const letters = at.toString(2).replaceAll('0', 'a').replaceAll('1', 'b')
      return line(`lost ${letters}`, { priority: 3 })
    })
    const troubles = findLogErrors(lines)
    expect(troubles.length).toBeGreaterThan(0)
    expect(troubles.length).toBeLessThanOrEqual(200)
  })
})

test('the wording of every trouble', async () => {
  const wording = new Map(logErrorKinds.map(({ id }) => [id, new Map<string, string>()]))
  const samples = [
    ...logs.map(([scenario, director]) => linesOf(scenario, director)),
    ...singleLines.map(([source, text]) => [line(text, { source })]),
    [line('IPVS cmd IP_VS_SO_SET_ADD(1154) error: Service already exists(17) (192.0.2.10:tcp:80)')],
    [line("Script user 'nosuch' does not exist")],
    [line('pid 281 exited due to segmentation fault (SIGSEGV).')],
    [line('A thread timer expired 27.2 seconds ago', { child: 'checkers' })],
    [line('Warning - script CHECK is not used')],
    [1, 2, 3].map(() => line('/usr/local/bin/check.sh exited due to signal 15')),
    [line('lost 7 packets', { priority: 3 })],
    [line(samePriority), line(samePriority), line(samePriority)],
    ...hmacLines.map(([text]) => [line(text)]),
  ]
  const droppableScripts = new Set(['CHECK'])
  const find = (lines: readonly LogLine[]) =>
    findLogErrors(lines, { now: lines.at(-1)?.time ?? 0, droppableScripts })
  for (const { text, hint, ...trouble } of samples.flatMap(find)) {
    const { id, state } = trouble
    const about = Object.entries(aboutLogError(trouble)).map(each => `    ${each.join(': ')}\n`)
    expect(`${text}${hint ?? ''}`, 'characters that the output replaces').not.toMatch(/[|<>]|undefined/)
    const kind = text.replace(/[\d.]+/g, '')
    if (!wording.get(id)?.has(kind))
      wording
        .get(id)
        ?.set(
          kind,
          `  ${state}: ${text}\n${about.join('')}${hint === undefined ? '' : `    hint: ${hint}\n`}`,
        )
  }
  const entries = [...wording].map(([id, texts]) => `${id}\n${[...texts.values()].join('')}`)
  await expect(entries.join('\n')).toMatchFileSnapshot('./wording.txt')
  expect([...wording].filter(([, texts]) => texts.size === 0).map(([id]) => id)).toEqual([])
})
