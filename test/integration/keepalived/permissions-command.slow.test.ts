import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import type { Host } from '../../support/hosts/host.ts'
import { writeJournal } from '../../support/journald.ts'
import { makeLan, vips } from '../../support/lan.ts'
import { need } from '../../support/need.ts'
import { copyEtc, findMissing } from '../../support/permissions.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { startPair } from '../../support/vrrp.ts'

const dist = fileURLToPath(new URL('../../../dist', import.meta.url))
const config = '/etc/keepalived/keepalived.conf'

interface Scene {
  /** Takes permissions away, as root. */
  readonly close: string
  /** The commands that the output contains, all of them. */
  readonly commands: readonly (string | RegExp)[]
  /** A check that returns UNKNOWN before, and a result afterwards. */
  readonly check: string
  /** Commands in the configuration of NRPE. */
  readonly nrpe?: readonly string[]
}

const openDoor = /^\/\S+\/lvs-checks door --open --user nagios$/

const scenes: Readonly<Record<string, Scene>> = {
  'keepalived.conf and a file of syslog': {
    close: `chmod 600 ${config}; chgrp adm /var/log/messages; chmod 640 /var/log/messages`,
    commands: [openDoor],
    check: 'check_lvs_director',
  },
  'included files in a closed directory, which other people use': {
    close: `echo 'include conf.d/*.conf' >>${config}
      mkdir /etc/keepalived/conf.d
      echo '! empty' >'/etc/keepalived/conf.d/a b.conf'
      chmod -R go= /etc/keepalived/conf.d
      chgrp users /etc/keepalived; chmod 750 /etc/keepalived`,
    commands: [openDoor],
    check: 'check_keepalived_config',
  },
  'arping and ndisc6 without their capability': {
    close: `for each in arping ndisc6; do
        path=$(command -v $each)
        cp $path /run/$each; chmod 755 /run/$each; mount --bind /run/$each $path
      done`,
    commands: [openDoor],
    check: `check_vip_conflict --config ${config}`,
  },
  'processes, because of hidepid': {
    close: 'mount -o remount,hidepid=2 /proc',
    commands: [
      'groupadd -f procview',
      'mount -o remount,gid=procview /proc',
      /^sed -i .* \/etc\/fstab$/,
      openDoor,
    ],
    check: 'check_lvs_director --no-log',
  },
  'the firewall': {
    close: 'nft add table inet wall',
    nrpe: [`check_lvs_realserver --vip ${vips[4]} -p 80 --firewall`],
    commands: [openDoor],
    check: 'check_lvs_director --no-log --firewall',
  },
  'a log that an option names': {
    close: 'install -m 600 /var/log/messages /run/vrrp.log',
    nrpe: ['check_lvs_director --log /run/vrrp.log'],
    commands: [/ door --open --user nagios --prune --allow log=\/run\/vrrp.log$/],
    check: 'check_lvs_director --log /run/vrrp.log',
  },
  'a password of a check that does not pass the privileged helper': {
    close: 'echo user:password >/run/secret; chmod 600 /run/secret',
    nrpe: [`check_vip_service -H ${vips[4]} --auth-file /run/secret`],
    commands: ['chgrp nagios /run/secret', 'chmod g+r /run/secret'],
    check: `check_vip_service -H ${vips[4]} --auth-file /run/secret`,
  },
}

/** The exit code of a check that the agent runs as nagios. */
async function askAsAgent(host: Host, check: string): Promise<number | null> {
  const words = [
    'setpriv',
    '--reuid=nagios',
    '--regid=nagios',
    '--init-groups',
    ...`${dist}/${check}`.split(' '),
  ]
  return (await host.run(words)).exitCode
}

const isCommand = (line: string) => line !== '' && !line.startsWith('#')

/** Runs the output of the command in a shell, and expects that nothing is missing afterwards. */
async function grantAll(host: Host, output: string): Promise<void> {
  expect(await host.run(['sh', '-e'], { stdin: output })).toMatchObject({ exitCode: 0, stderr: '' })
  expect(await findMissing(host)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringMatching(/^# LVS PERMISSIONS OK - .*\n$/),
  })
}

need(
  ...sceneNeeds,
  'nrpe',
  'reachable',
  'journald',
)('lvs-checks permissions', () => {
  test.concurrent.each(Object.entries(scenes))(
    '%s: its commands grant access',
    async (_, { close, commands, check, nrpe = [] }) => {
      await using lan = await makeLan()
      const { d1 } = lan
      await startPair(lan)
      await copyEtc(d1)
      const lines = nrpe.map((call, at) => `command[lvs${at}]=/usr/lib/nagios/plugins/${call}\n`)
      writeFileSync(d1.path('/etc/nagios/nrpe.d/lvs.cfg'), lines.join(''))
      await d1.shell(close)
      expect(await askAsAgent(d1, check)).toBe(3)
      const { stdout, exitCode } = await findMissing(d1)
      expect(exitCode, stdout).toBe(1)
      const found = stdout.split('\n').filter(isCommand)
      expect(found).toEqual(
        commands.map(each => (typeof each === 'string' ? each : expect.stringMatching(each))),
      )
      await grantAll(d1, stdout)
      expect(await askAsAgent(d1, check)).not.toBe(3)
    },
  )

  test.concurrent('a closed journal, for an agent that already runs', async () => {
    using journal = writeJournal([{ identifier: 'Keepalived_vrrp', text: '(VI_1) Entering MASTER STATE' }])
    await using lan = await makeLan()
    const { d1 } = lan
    await startPair(lan)
    await copyEtc(d1)
    await d1.shell(`folder=/var/log/journal/$(cat /etc/machine-id)
      mkdir -p $folder
      cp ${journal.path}/system.journal $folder
      chmod -R o= /var/log/journal /var/log/messages`)
    expect(await askAsAgent(d1, 'check_lvs_director')).toBe(3)
    await grantAll(d1, (await findMissing(d1)).stdout)
    expect(await askAsAgent(d1, 'check_lvs_director')).not.toBe(3)
  })

  test.concurrent('the user of the agent can run it too', async () => {
    await using lan = await makeLan()
    const { d1 } = lan
    await startPair(lan)
    await copyEtc(d1)
    const words = 'lvs-checks permissions'
    expect(await askAsAgent(d1, words)).toBe(1)
    await grantAll(d1, (await findMissing(d1)).stdout)
    expect(await askAsAgent(d1, words)).toBe(0)
    expect(await askAsAgent(d1, `${words} --user root`)).toBe(3)
  })
})
