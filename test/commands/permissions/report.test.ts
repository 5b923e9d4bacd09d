import { describe, expect, test } from 'vitest'
import type { Host } from '../../../lib/commands/permissions/host.ts'
import type { Lacks } from '../../../lib/commands/permissions/lacks.ts'
import { renderReport } from '../../../lib/commands/permissions/report.ts'

const nothing: Lacks = {
  programs: [],
  closed: [],
  journal: false,
  noLog: false,
  processes: false,
  refused: [],
  bySudo: [],
}
const debian: Host = {
  account: { name: 'nagios', uid: 102, gid: 105, group: 'nagios', groups: [105] },
  isRoot: true,
  groups: { 0: 'root', 4: 'adm', 100: 'users', 105: 'nagios' },
  agents: [{ name: 'nrpe', unit: 'nagios-nrpe-server', isStale: false }],
  hasSystemd: true,
  services: [],
  family: 'debian',
  missingTools: ['setfacl', 'visudo'],
  processGroup: undefined,
  needsTerminal: false,
  enforcesSelinux: false,
}
const config = '/etc/keepalived/keepalived.conf'
const closedTo = (gid: number, isOpenToGroup = false, path = config, use: 'config' | 'log' = 'config') => ({
  path,
  use,
  barriers: [{ path, lacks: 'r', gid, isOpenToGroup } as const],
})

function commandsFor(lacks: Partial<Lacks>, host: Partial<Host> = {}): string[] {
  const { stdout } = renderReport({ ...nothing, ...lacks }, { ...debian, ...host }, 4)
  return stdout.split('\n').filter(line => line !== '' && !line.startsWith('#'))
}

test('bare Debian: one line installs programs, one adds the groups, and the agent restarts', () => {
  const lacks = {
    ...nothing,
    programs: ['arping', 'netstat'],
    closed: [closedTo(0), closedTo(4, true, '/var/log/syslog', 'log')],
    journal: true,
  }
  expect(renderReport(lacks, debian, 4)).toEqual({
    exitCode: 1,
    stdout: `# LVS PERMISSIONS WARNING - nagios cannot read /etc/keepalived/keepalived.conf (and 3 more)
# nagios cannot read /etc/keepalived/keepalived.conf. Without this, the checks do not see the VIPs, virtual servers and real servers that must exist.
# nagios cannot read /var/log/syslog. Without this, the checks do not see failovers, failed health checks, and errors of keepalived.
# nagios cannot read the journal. Without this, the checks do not see failovers, failed health checks, and errors of keepalived.
# arping is not installed. Without this, the checks do not see whether a second host answers for a VIP.
# Run these commands as root, or pipe this output to sh.
apt-get install -y iputils-arping </dev/null
chgrp nagios /etc/keepalived/keepalived.conf
chmod g+r /etc/keepalived/keepalived.conf
usermod -aG adm,systemd-journal nagios
systemctl restart nagios-nrpe-server
`,
  })
})

test('nothing is missing', () => {
  expect(renderReport(nothing, debian, 4)).toEqual({
    exitCode: 0,
    stdout:
      '# LVS PERMISSIONS OK - nagios can read everything that the checks on this host need (4 commands)\n',
  })
})

describe('a closed file', () => {
  test.each([
    ['of root', closedTo(0, true), [`chgrp nagios ${config}`]],
    [
      'that its group may change, as in kolla',
      {
        ...closedTo(0),
        barriers: [
          { path: config, lacks: 'r', gid: 0, isOpenToGroup: true, isWritableByGroup: true } as const,
        ],
      },
      ['apt-get install -y acl </dev/null', `setfacl -m u:nagios:r ${config}`],
    ],
    ['that not even its group may read', closedTo(100), [`chgrp nagios ${config}`, `chmod g+r ${config}`]],
    [
      'that another group uses',
      closedTo(100, true),
      ['apt-get install -y acl </dev/null', `setfacl -m u:nagios:r ${config}`],
    ],
  ])('%s', (_, closed, commands) => {
    expect(commandsFor({ closed: [closed] })).toEqual(commands)
  })
})

test('sudo gets a complete file, also with the commands that another file allows already', () => {
  const lacks = {
    refused: [['/usr/sbin/nft', '-j', 'list', 'ruleset']],
    bySudo: [['/usr/sbin/iptables-save']],
  }
  expect(commandsFor(lacks, { needsTerminal: true }).slice(0, 10)).toEqual([
    'apt-get install -y sudo </dev/null',
    "cat >/etc/sudoers.d/lvs-checks.new <<'END' || rm -f /etc/sudoers.d/lvs-checks.new",
    'Defaults:nagios !requiretty',
    'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/iptables-save',
    'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/nft -j list ruleset',
    'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/nft -j list chains',
    'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/nft -j list table inet filter',
    'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/nft -j list table inet firewalld',
    'nagios ALL=(root) NOPASSWD: /usr/bin/timeout -k 0.1 60 /usr/sbin/nft -j list table inet f2b-table',
    'END',
  ])
})

test('if /proc already has a group that sees all processes, the user joins it', () => {
  expect(commandsFor({ processes: true }, { processGroup: 'admins' })[0]).toBe('usermod -aG admins nagios')
})

describe('an agent that started before its user joined a group', () => {
  const stale = { name: 'nrpe', unit: undefined, isStale: true }
  test.each([
    ['with an init script', { services: ['nagios-nrpe-server'] }, ['service nagios-nrpe-server restart']],
    ['of Red Hat', { services: ['nrpe'] }, ['service nrpe restart']],
    ['that somebody started by hand', {}, []],
  ])('%s', (_, host, commands) => {
    expect(commandsFor({}, { agents: [stale, stale], ...host })).toEqual(commands)
  })
})

test('a host with SELinux, and a user who is not root: the output says what is unknown', () => {
  const { stdout } = renderReport(
    { ...nothing, noLog: true },
    { ...debian, isRoot: false, enforcesSelinux: true },
    1,
  )
  expect(stdout).toMatch(/SELinux/)
  expect(stdout).toMatch(/test again/)
  expect(stdout).toMatch(/rsyslog/)
})
