/** Things go wrong during a week, and the administrator follows what the output says. */
import { expect } from 'vitest'
import { checkOnce } from '../../docs/monitoring-system.ts'
import { expectGreen } from './expectations.ts'
import { install, Play, setup } from './play.ts'
import type { Site } from './site.ts'

/** Returns the number of commands for each task. */
export async function playMishaps(site: Site): Promise<string> {
  const play = new Play(site, 'mishaps', { app1: 'shop-app-01' })
  await setUpWithoutServer(play)
  await addInclude(play)
  await editGeneratedFile(play)
  return play.admin.describeCounts()
}

async function setUpWithoutServer(play: Play): Promise<void> {
  const { admin, site } = play
  admin.begin('set up while ssh cannot reach a real server, and again afterwards')
  await site.hosts.app3.shell('systemctl stop ssh')
  await admin.type(install)
  expect.soft(await admin.type(setup, 3)).toContain('Only the directors check app3')
  const rest: string[] = play.listServices().filter(name => !/^app3!(?:NRPE|Real server)/.test(name))
  play.results = await expectGreen(site, rest, admin.lastStart)
  await site.hosts.app3.shell('systemctl start ssh')
  await admin.type(setup)
  await play.expectWell()
}

const writeInclude: string = `umask 077; echo '# For later.' >/etc/keepalived/conf.d/later.conf`

async function addInclude(play: Play): Promise<void> {
  const { admin, site } = play
  admin.begin('paste the hint about a new include')
  await site.hosts['lb-b'].shell(writeInclude)
  const { state, output } = await checkOnce(site.monitor, site.system, 'lb-b!keepalived.conf')
  admin.log(output)
  expect(state).toBe(3)
  const [, command] = /run "(.+?)" as root/.exec(output) ?? expect.fail(output)
  await admin.typeOn('lb-b', `sudo ${command}`)
  await play.expectWell()

  admin.begin('run the setup after a new include')
  await site.hosts['lb-a'].shell(writeInclude)
  await admin.type(setup)
  await play.expectWell()
}

/** The file of app1 stays, and the other hosts still get theirs. */
async function editGeneratedFile(play: Play): Promise<void> {
  const { admin, site } = play
  const file: string = '/etc/nagios/nrpe.d/lvs-checks-lvs.cfg'
  admin.begin('edit a generated file, add a real server, and replace the file')
  await admin.typeOn('app1', `sudo sed -i '/^command/s/$/ --warning 7/' ${file}`)
  await play.changePools([{ port: 80, servers: ['app1', 'app2', 'app3', 'app4'] }])
  const screen: string = await admin.type(setup)
  expect.soft(screen).toMatch(/lvs-checks-lvs\.cfg on app1.*changed by hand.*warning: "7"/s)
  await site.hosts.app1.shell(`grep -e '--warning 7' ${file}`)
  await play.expectWell()
  await admin.type(`${setup} --replace`)
  await site.hosts.app1.shell(`test -z "$(grep -e '--warning 7' ${file})"`)
  await play.expectWell()
}
