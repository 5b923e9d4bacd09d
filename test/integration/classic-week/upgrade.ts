/** A site has followed docs/classic.md of 0.14.0, with its package. It upgrades, and then takes everything back. */
import { copyFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect } from 'vitest'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { makeReleasePackage } from '../../releases/running/package.ts'
import { expectGreen, listUnnamedChanges, type Snapshots, takeSnapshots } from './expectations.ts'
import { ownServices } from './own-objects.ts'
import { directors, plan, vip } from './plan.ts'
import { install, Play, renamedSiteFile, settings, setup, siteFile, undo } from './play.ts'
import { vipHost } from './services.ts'
import type { Site } from './site.ts'

/** 0.14.0 has named this server after its address. */
const app3: string = `lvs-rs-${plan.app3}`

const mayStay: readonly RegExp[] = [
  renamedSiteFile,
  // The upgraded package stays.
  /: \w+ (?:package nagios-plugins-lvs$|file \/usr\/|file \/etc\/nagios-plugins\/config\/lvs\.cfg$)/,
  // The setup has taken over the files of 0.14.0.
  /: removed file \/etc\/\w+\/(?:conf|nrpe)\.d\/lvs-/,
]

/** Returns the number of commands for each task. */
export async function playUpgrade(site: Site): Promise<string> {
  const play = new Play(site, 'upgrade', { app1: 'shop-app-01', app3 })
  await installRelease(play)
  const before: Snapshots = await takeSnapshots(site)
  await upgrade(play)
  await play.expectSettings('app3')
  play.admin.begin('undo')
  await play.admin.type(undo)
  await expectGreen(site, ownServices)
  await play.expectUndisturbed()
  const left: string[] = await listUnnamedChanges(site, before)
  expect.soft(left.filter(change => !mayStay.some(pattern => pattern.test(change)))).toEqual([])
  return play.admin.describeCounts()
}

/** The hosts that get an NRPE file, with the name of the generated and of the installed file. */
const agents = [
  ...directors.map(name => [name, name, name] as const),
  ['app1', 'shop-app-01', plan.app1],
  ['app2', 'app2', plan.app2],
  ['app3', app3, plan.app3],
] as const

const ofRelease: readonly string[] = [
  ...directors.flatMap(host =>
    ['', 'NRPE', 'Director', 'IPVS table', 'VIP holders'].map(name => `${host}!${name}`),
  ),
  ...['shop-app-01', 'app2', app3].flatMap(host =>
    ['', 'NRPE', `Real server DR ${vip}`].map(name => `${host}!${name}`),
  ),
  ...['', 'Ping', 'TCP 80'].map(name => `${vipHost}!${name}`),
]

/** The manual tells the user to delete the hosts and the service that exist already, and to set the contact in the templates. */
const edits: Readonly<Record<string, string>> = {
  nagios: String.raw`perl -0pi -e 's/define host \{\n.*\n +host_name +(lb-a|shop-app-01|app2)\n[^}]*\}\n\n//g;
    s/(hostgroup_name +lvs-real-servers\n)( +service_description +NRPE\n +check)/$1    host_name !app2\n$2/;
    s/(contact_groups +)admins/$1shop-team/g' lvs/nagios/lvs-checks.cfg`,
  icinga2: String.raw`perl -0pi -e 's/object Host "(lb-a|shop-app-01|app2)" \{[^}]*\}\n\n//g;
    s/(apply Service "NRPE" \{\n.*\n.*real-servers.*\n)/$1  ignore where host.name == "app2"\n/;
    s/icingaadmins/shop-team/g' lvs/icinga2/lvs-checks.conf`,
}

async function installRelease(play: Play): Promise<void> {
  const { admin, site } = play
  const { format, objectFolder, unit } = site.system
  const deb: string = await makeReleasePackage('0.14.0')
  const installOld: string = `sudo apt-get install -y /var/tmp/${basename(deb)}`
  copyFileSync(deb, site.monitor.path(`/var/tmp/${basename(deb)}`))
  admin.begin('set up 0.14.0 by hand')
  await admin.type(installOld)
  for (const name of directors) {
    await admin.typeOn(name, 'sudo cp -r /etc/keepalived . && sudo chown -R admin keepalived')
    await admin.type(`scp -qr ${name}:keepalived ${name}; ssh ${name} rm -r keepalived`)
  }
  await admin.type(`lvs-checks objects ${format} --classic lb-a=lb-a/keepalived.conf lb-b=lb-b/keepalived.conf \
    --host shop-app-01=${plan.app1} --host app2=${plan.app2} --monitoring ${plan.monitor} -o lvs`)
  await admin.type(edits[format] ?? '')
  const installAgent = async ([name, generated, installed]: (typeof agents)[number]): Promise<void> => {
    await admin.type(
      `scp -q /var/tmp/*.deb ${name}:/var/tmp; scp -q lvs/nrpe/${generated}.cfg ${name}:lvs-checks-${installed}.cfg`,
    )
    await admin.typeOn(
      name,
      `set -e
      ${installOld} nagios-nrpe-server
      sudo install -m 644 lvs-checks-*.cfg /etc/nagios/nrpe.d/
      ${name.startsWith('lb-') ? allowReading : ''}
      sudo systemctl restart nagios-nrpe-server`,
    )
  }
  await Promise.all(agents.map(installAgent))
  await admin.type(
    `sudo install -m 644 lvs/${format}/* ${objectFolder}; sudo systemctl reload-or-restart ${unit}`,
  )
  play.results = await expectGreen(site, [...new Set([...ownServices, ...ofRelease])])
  await play.expectUndisturbed()
}

const allowReading: string = `sudo usermod -aG systemd-journal nagios
      sudo chgrp -R nagios /etc/keepalived; sudo chmod -R g=rX /etc/keepalived`

async function upgrade(play: Play): Promise<void> {
  const { admin } = play
  admin.begin('upgrade, and move the edits to the site file')
  await admin.type(install)
  const screen: string = await admin.type(setup, 1)
  expect.soft(screen).toContain('shop-team')
  await admin.type(`echo ${quoteWord(settings)} | sudo tee -a ${siteFile}`)
  await admin.type(`${setup} --replace`)
  await play.expectWell()
}
