import { expect, test } from 'vitest'
import { startIcinga, verifyIcinga } from '../../../../integration/monitoring-systems/icinga.ts'
import { verifyNagios } from '../../../../integration/monitoring-systems/nagios.ts'
import { need } from '../../../../support/need.ts'
import { classic, copiesOf, readFiles, root } from './support.ts'

const shapes = [
  'dr-handbook',
  'dr-server-group',
  'dr-dual-stack',
  'keepalived-for-vip',
  'local-both',
  'nat-two-networks',
  'single-director',
  'tun-ipip',
]

/** The objects of each shape as a cluster of its own, with their paths after a prefix. The first has the default name. */
async function renderShapes(format: string, prefix: string): Promise<Record<string, string>> {
  const all: Record<string, string> = {}
  for (const [at, shape] of shapes.entries()) {
    // The directors of each cluster need their own names, but keep their addresses: they may be real servers too.
    const copies: string[] = copiesOf(shape).flatMap((word, number) => {
      const [address, path] = word.split('=')
      return [`d${at}-${number}=${path}`, '--host', `d${at}-${number}=${address}`]
    })
    const words: string[] = [...copies, ...(at === 0 ? [] : ['--cluster', shape])]
    const { files } = await classic(format, words, 'contacts: { groups: [admins] }')
    for (const [path, text] of Object.entries(files))
      if (path.startsWith(format)) all[path.replace(`${format}/`, prefix)] = text
  }
  return all
}

const packaged = readFiles(`${root}/nagios-cfg`, '{nagios,icinga2}/*')

need('nagios4', 'icinga2')('the classic objects of several clusters', () => {
  test.concurrent('Nagios accepts them with and without the package', async () => {
    const own = await renderShapes('nagios', '')
    for (const files of [own, { ...own, 'package.cfg': packaged['nagios/commands.cfg'] ?? '' }]) {
      const { isGood, complaints, run } = await verifyNagios({ files })
      expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
      expect(run.stdout).toMatch(/Checked [1-9]\d+ service dependencies/)
    }
  })

  test.concurrent('Icinga 2 accepts them with and without the package', async () => {
    const own = await renderShapes('icinga2', 'conf.d/')
    for (const files of [
      own,
      { ...own, 'conf.d/a-package.conf': packaged['icinga2/lvs-commands.conf'] ?? '' },
    ]) {
      const { isGood, complaints, run } = await verifyIcinga({ files })
      expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
      expect(run.stdout).toMatch(/Instantiated [1-9]\d+ Dependencies/)
    }
  })
})

need('nagios4', 'icinga2')('services on existing hosts', () => {
  const site = `existing-hosts: [web1, web2]
existing-services: { web1: [NRPE] }
real-servers: { web1: [192.0.2.21], web2: [192.0.2.22] }
`
  const render = async (format: string, more: string): Promise<Record<string, string>> => {
    const { files } = await classic(format, copiesOf('dr-handbook'), site + more)
    return Object.fromEntries(
      Object.entries(files).flatMap(([path, text]) =>
        path.startsWith(format) ? [[path.replace('icinga2', 'conf.d').replace('nagios/', ''), text]] : [],
      ),
    )
  }

  test('Nagios accepts them beside a service NRPE of the user', async () => {
    const own = `${['web1', 'web2'].map(name => `define host {\nuse lvs-host\nhost_name ${name}\n}\n`).join('')}
define service {\nuse lvs-service\nhost_name web1\nservice_description NRPE\ncheck_command lvs-nrpe\n}\n`
    const { isGood, complaints, run } = await verifyNagios({
      files: { ...(await render('nagios', '')), 'own.cfg': own },
    })
    expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
  })

  // The default rule of Icinga 2. It notifies the group admins about web1, and nobody about web2.
  const own = `object User "bob" { }
object UserGroup "icingaadmins" { }
object Host "web1" { check_command = "dummy"; vars.notification.mail.groups = [ "admins" ] }
object Host "web2" { check_command = "dummy" }
object Service "NRPE" { host_name = "web1"; check_command = "dummy" }
template Notification "mail-service-notification" { command = "alarm-service" }
apply Notification "mail-icingaadmin" to Service {
  import "mail-service-notification"
  user_groups = host.vars.notification.mail.groups
  users = host.vars.notification.mail.users
  assign where host.vars.notification.mail
}`

  test.each([
    ['', ['admins'], ['icingaadmins']],
    ['contacts: { groups: [admins] }', ['admins'], ['admins']],
    ['contacts: { users: [on-call, bob] }', ['admins', 'bob'], ['bob', 'on-call']],
  ])('Icinga 2 notifies each contact once: %j', async (contacts, ...expected) => {
    await using icinga = await startIcinga({
      files: { ...(await render('icinga2', contacts)), 'conf.d/own.conf': own },
    })
    const all = await icinga.objects('notifications')
    const listContacts = (host: string) =>
      all
        .filter(({ name }) => name.startsWith(`${host}!Health checks!`))
        .flatMap(({ attrs }) => [attrs.users ?? [], attrs.user_groups ?? []].flat())
    expect(['web1', 'web2'].map(host => listContacts(host).sort())).toEqual(expected)
  })
})
