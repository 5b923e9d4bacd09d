import { expect, test } from 'vitest'
import { planCommands } from '../../../lib/commands/permissions/grants.ts'
import type { Host } from '../../../lib/commands/permissions/host.ts'
import type { Lacks } from '../../../lib/commands/permissions/lacks.ts'
import { neededPrograms } from '../../../lib/commands/permissions/packages.ts'
import { grantFunctions } from '../../../lib/commands/ssh/host-steps.ts'
import { quoteWord } from '../../../lib/core/shell-word.ts'
import { type Run, runProgram } from '../../support/binary.ts'
import { makeFolder } from '../../support/temporary.ts'

/** Gives these lines to the script of ssh-setup, which only prints its changes here. */
async function grant(lines: readonly string[]): Promise<Run> {
  using folder = makeFolder()
  const script = `set -e; user=lvs-checks sudoers=/etc/sudoers.d/lvs-checks-lvs-checks record=${folder.path}
${grantFunctions}
run() { echo "$*"; }; write_sudoers() { printf '%s' "$1"; }
note() { :; }; is_member() { :; }; list_packages() { :; }; getcap() { :; }; stat() { :; }
${lines.map(line => `grant ${quoteWord(line)}`).join('\n')}`
  return await runProgram(['sh', '-c', script])
}

const lacks: Lacks = {
  programs: neededPrograms,
  closed: [false, true].map(isWritableByGroup => {
    const path: string = isWritableByGroup ? '/etc/shared.conf' : "/etc/it's here"
    return {
      path,
      use: 'config',
      barriers: [{ path, lacks: 'r', gid: 0, isOpenToGroup: false, isWritableByGroup }],
    }
  }),
  journal: true,
  noLog: false,
  processes: true,
  refused: [['/usr/bin/arping'], ['/usr/bin/ndisc6'], ['/usr/sbin/iptables-save']],
  bySudo: [],
}

test.each([
  ['debian', true],
  ['redhat', false],
] as const)(
  'the script shows each change that lvs-checks permissions needs on %s',
  async (family, hasSystemd) => {
    const host: Host = {
      account: { name: 'lvs-checks', uid: 999, gid: 999, group: 'lvs-checks', groups: [999] },
      isRoot: true,
      groups: {},
      agents: [{ name: 'nrpe', unit: 'nrpe', isStale: true }],
      hasSystemd,
      services: ['nrpe'],
      family,
      missingTools: [],
      processGroup: undefined,
      needsTerminal: true,
      enforcesSelinux: false,
    }
    const { stdout, stderr, exitCode } = await grant(planCommands(lacks, host))
    expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 })
    expect(stdout).toMatch(/^\S+ install -y .* sudo$/m)
    expect(stdout).toContain("chgrp lvs-checks /etc/it's here\n")
    expect(stdout).toContain('setcap cap_net_raw+ep /usr/bin/ndisc6\n')
    expect(stdout).toMatch(/!requiretty\nlvs-checks ALL=.*iptables-save\n.*nrpe/)
  },
)

test.each(['apt-get install -y sudo rsyslog </dev/null', 'usermod -aG adm nagios', 'touch /etc/new'])(
  'the script refuses %s',
  async line => {
    expect(await grant([line])).toMatchObject({
      exitCode: 1,
      stdout: '',
      stderr: expect.stringContaining('does not show this change'),
    })
  },
)
