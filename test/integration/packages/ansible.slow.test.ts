import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { root } from '../../../scripts/build/bundle.ts'
import { hosts, makeLan } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { makeRootKey, prepareForSsh, sshNeeds, startSshd, trustHost } from '../../support/sshd.ts'
import { startPair } from '../../support/vrrp.ts'

const roles: string = join(root, 'packaging/ansible')
const config = '/etc/keepalived/keepalived.conf'
const log = `/run/it's "the" log`

const playbook = (key: string): string =>
  JSON.stringify([
    {
      hosts: 'localhost',
      connection: 'local',
      gather_facts: false,
      pre_tasks: [{ 'ansible.builtin.file': { path: config, owner: 'root', group: 'root', mode: '0600' } }],
      roles: [
        {
          role: 'lvs_checks_agent',
          lvs_checks_agent_keys: [key],
          lvs_checks_agent_allow: [`log=${log}`],
          lvs_checks_agent_program: '/usr/local/bin/lvs-checks',
        },
      ],
    },
  ])

need(
  ...sceneNeeds,
  ...sshNeeds,
  'ansible',
)('the role for Ansible', () => {
  test('sets up the restricted agent, changes nothing in a second run, and revokes an option', {
    timeout: 600_000,
  }, async () => {
    await using lan = await makeLan()
    const { m, d1 } = lan
    await Promise.all([m, d1].map(prepareForSsh))
    await startPair(lan)
    await startSshd(d1)
    await trustHost(m, d1, hosts.d1[4])
    writeFileSync(d1.path('/run/play.yml'), playbook(await makeRootKey(m)))
    await d1.shell('mkdir -m 1777 /dev/shm')
    await d1.run(['install', '-m', '600', '/var/log/messages', log])
    const runAnsible = async (...words: string[]): Promise<string> => {
      const settings = ['HOME=/run/own', 'LC_ALL=C.UTF-8', `ANSIBLE_ROLES_PATH=${roles}`]
      const { exitCode, stdout, stderr } = await d1.run(['env', '-C', '/run', ...settings, ...words], {
        seconds: 250,
      })
      expect(exitCode, stdout + stderr).toBe(0)
      return stdout
    }
    expect(await runAnsible('ansible-playbook', 'play.yml')).toMatch(/ changed=[1-9]/)
    expect(await runAnsible('ansible-playbook', 'play.yml')).toMatch(/ changed=0 /)
    const ask = async (line: string) => (await m.run(['ssh', `lvs-checks@${hosts.d1[4]}`, line])).stdout
    expect(await ask('check_keepalived_config')).toMatch(/^KEEPALIVED CONFIG OK/)
    expect(await ask(`check_lvs_director --log ${JSON.stringify(log)}`)).toMatch(/^LVS DIRECTOR (?!UNKNOWN)/)
    expect(await ask('id')).toContain('this key only runs the agent')
    await d1.shell('sed -i s/agent_allow/no_longer/ /run/play.yml')
    expect(await runAnsible('ansible-playbook', 'play.yml')).toMatch(/ changed=2 /)
    expect(await ask(`check_lvs_director --log ${JSON.stringify(log)}`)).toContain('does not allow')
    expect(await d1.shell('cat /etc/lvs-checks-door/lvs-checks')).not.toContain('log=')
    await d1.shell(`cp -r ${roles} /run/roles`)
    await runAnsible('ansible-lint', '--offline', '--strict', 'roles/lvs_checks_agent')
  })
})
