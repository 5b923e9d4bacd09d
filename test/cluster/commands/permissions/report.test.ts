import { describe, expect, test } from 'vitest'
import type { GrantHost } from '../../../../lib/cluster/commands/permissions/grants.ts'
import type { MissingAccess } from '../../../../lib/cluster/commands/permissions/missing-access.ts'
import { renderReport } from '../../../../lib/cluster/commands/permissions/render-report.ts'

const nothing: MissingAccess = {
  programs: [],
  unneeded: [],
  refusals: [],
  unseen: [],
  closed: [],
  noLog: false,
  processes: false,
}
const debian: GrantHost = {
  account: { name: 'nagios', uid: 102, gid: 105, group: 'nagios', groups: [105] },
  isRoot: true,
  family: 'debian',
  missingTools: ['setfacl'],
  enforcesSelinux: false,
}
const secret = '/etc/nagios/shop.password'
const closedTo = (gid: number, groupMode = 0) => ({
  path: secret,
  barriers: [{ path: secret, lacks: 'r', gid, groupMode } as const],
})

function commandsFor(lacks: Partial<MissingAccess>): string[] {
  const { stdout } = renderReport({ ...nothing, ...lacks }, debian, 4)
  return stdout.split('\n').filter(line => line !== '' && !line.startsWith('#'))
}

test('bare Debian: one line installs programs, one opens the privileged helper, and no file changes', () => {
  const lacks: MissingAccess = {
    ...nothing,
    programs: ['arping'],
    helper: {
      program: '/usr/lib/nagios/plugins/lvs-checks',
      allow: ['log=/var/log/my vrrp.log'],
      prunes: false,
    },
    unseen: ['/etc/keepalived/keepalived.conf'],
  }
  expect(renderReport(lacks, debian, 4)).toEqual({
    exitCode: 1,
    stdout: `# LVS PERMISSIONS WARNING - the privileged helper is not enabled for all checks of nagios (and 2 more)
# the privileged helper is not enabled for all checks of nagios. Without it, they may miss the log, the firewall, limits of IPVS, open files, and the statistics and errors of a proxy.
# nagios cannot read /etc/keepalived/keepalived.conf. The privileged helper changes none of these files.
# arping is not installed. Without this, the checks do not see whether a second host answers for a VIP.
# Run these commands as root, or pipe this output to sh.
apt-get install -y iputils-arping </dev/null
/usr/lib/nagios/plugins/lvs-checks door --open --user nagios --allow 'log=/var/log/my vrrp.log'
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

test('a privileged helper that stays closed is a problem without a command', () => {
  const refusals = [
    'the privileged helper does not start, because another user than root may change /opt/checks',
  ]
  expect(renderReport({ ...nothing, refusals }, debian, 4).stdout).toMatch(/WARNING - .*\/opt\/checks\n/)
  expect(commandsFor({ refusals })).toEqual([])
})

describe('a closed file that a check of another host names', () => {
  const listed = (mask: string) => [
    'apt-get install -y acl </dev/null',
    `setfacl -m u:nagios:r,m::${mask} ${secret}`,
  ]
  test.each([
    ['of root', closedTo(0, 4), [`chgrp nagios ${secret}`]],
    ['that its group may change', closedTo(0, 6), listed('rw')],
    ['that not even its group may read', closedTo(100), [`chgrp nagios ${secret}`, `chmod g+r ${secret}`]],
    ['that another group uses', closedTo(100, 4), listed('r')],
  ])('%s', (_, closed, commands) => {
    expect(commandsFor({ closed: [closed] })).toEqual(commands)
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
