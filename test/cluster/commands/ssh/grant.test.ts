import { expect, test } from 'vitest'
import { planCommands } from '../../../../lib/cluster/commands/permissions/grants.ts'
import {
  type MissingAccess,
  neededPrograms,
} from '../../../../lib/cluster/commands/permissions/missing-access.ts'
import { grantFunctions } from '../../../../lib/cluster/commands/ssh/host-steps.ts'
import { quoteWord } from '../../../../lib/plugin/text/shell-word.ts'
import { type Run, runProgram } from '../../../support/binary.ts'
import { makeDirectory } from '../../../support/temporary.ts'

/** Gives these lines to the script of ssh-setup, which only prints its changes here. */
async function grant(lines: readonly string[], failing: string = ''): Promise<Run> {
  using folder = makeDirectory()
  const script = `set -e; user=lvs-checks record=${folder.path}
${grantFunctions}
run() { echo "$*"; }
note() { :; }; note_packages() { echo "$*"; echo no mirror >$record/log; [ "$4" != "${failing}" ]; }
${lines.map(line => `grant ${quoteWord(line)}`).join('\n')}`
  return await runProgram(['sh', '-c', script])
}

const lacks: MissingAccess = {
  programs: neededPrograms,
  helper: { program: '/usr/lib/nagios/plugins/lvs-checks', allow: ["table=/run/it's here"], prunes: true },
  unneeded: [],
  refusals: [],
  unseen: [],
  closed: [],
  noLog: false,
  processes: true,
}

test.each(['debian', 'redhat'] as const)(
  'the script shows each change that lvs-checks permissions needs on %s',
  async family => {
    const account = { name: 'lvs-checks', uid: 999, gid: 999, group: 'lvs-checks', groups: [999] }
    const host = { account, isRoot: true, family, missingTools: [], enforcesSelinux: false }
    const { stdout, stderr, exitCode } = await grant(planCommands(lacks, host))
    expect({ stderr, exitCode }).toEqual({ stderr: '', exitCode: 0 })
    expect(stdout).toMatch(/^\S+ install -y tcpdump$/m)
    expect(stdout).toContain('mount -o remount,gid=procview /proc\n')
    expect(stdout).toContain(
      "lvs-checks door --open --user lvs-checks --prune --allow table=/run/it's here\n",
    )
  },
)

test.each([
  'apt-get install -y ndisc6 rsyslog </dev/null',
  'chmod g+r /etc/keepalived/keepalived.conf',
  '/usr/bin/lvs-checks door --open --user nagios',
])('the script refuses %s', async line => {
  expect(await grant([line])).toMatchObject({
    exitCode: 1,
    stdout: '',
    stderr: expect.stringContaining('does not show this change'),
  })
})

test('a package that fails is tried once, and does not cost the others', async () => {
  const lines: string[] = ['dnf install -y ndisc6 tcpdump </dev/null', 'dnf install -y ndisc6 </dev/null']
  expect(await grant(lines, 'ndisc6')).toMatchObject({
    exitCode: 0,
    stdout: 'dnf install -y ndisc6\ndnf install -y tcpdump\n',
    stderr: 'Note: dnf install -y ndisc6 has failed: no mirror\n',
  })
})
