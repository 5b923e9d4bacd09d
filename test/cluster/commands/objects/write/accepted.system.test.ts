import { expect, test } from 'vitest'
import { renderIcingaCommands } from '../../../../../lib/cluster/commands/objects/write/icinga2-commands.ts'
import { renderFiles } from '../../../../../lib/cluster/commands/objects/write/render.ts'
import { makeClusterPlan } from '../../../../../lib/cluster/load/plan/make-cluster-plan.ts'
import { renderNagiosCommands } from '../../../../../lib/objects/write/nagios-commands.ts'
import { verifyIcinga } from '../../../../integration/monitoring-systems/icinga.ts'
import { verifyNagios } from '../../../../integration/monitoring-systems/nagios.ts'
import { vips } from '../../../../lab/topologies/lvs/network.ts'
import { need } from '../../../../support/need.ts'
import { checks, pair, siteOf } from '../../../../support/plan.ts'

/** The directors serve one port themselves. TLS adds Certificates. */
const yaml = `cluster: shop
contacts: { groups: [admins] }
services: { "192.0.2.10:6443": { check: https }, fwmark 1: { address: ${vips.mark} }, fwmark 2 IPv6: { address: "${vips.mark6}" } }`
const plan = makeClusterPlan(pair, siteOf(yaml), { site: '/etc/lvs-checks/shop.yaml' })
const filesOf = (format: 'nagios' | 'icinga2', folder = '') =>
  Object.fromEntries(
    renderFiles(format, plan, siteOf(yaml), checks).map(({ path, text }) => [folder + path, text]),
  )
const all = [...checks.values()]

need('nagios4')('the objects of the lab for Nagios', () => {
  test.each([
    ['alone', {}],
    ['beside the commands that a package installs', { 'installed.cfg': renderNagiosCommands(all) }],
  ])('are accepted without a warning, %s', async (_, installed) => {
    const { isGood, complaints, run } = await verifyNagios({ files: { ...filesOf('nagios'), ...installed } })
    expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
    expect(run.stdout).toContain('Total Warnings: 0')
  })
})

need('icinga2')('the objects of the lab for Icinga 2', () => {
  test.each([
    ['alone', {}],
    ['beside the commands that a package installs', { 'conf.d/installed.conf': renderIcingaCommands(all) }],
  ])('are accepted without a warning, %s', async (_, installed) => {
    const files = { ...filesOf('icinga2', 'conf.d/'), ...installed }
    const { isGood, complaints, run } = await verifyIcinga({ files })
    expect({ isGood, complaints }, run.stdout).toEqual({ isGood: true, complaints: [] })
  })

  test('a rule of the user repeats the mail of Certificates daily, and the others as usual', async () => {
    const rule = `apply Notification "own" to Service {
  command = "alarm-service"
  user_groups = [ "admins" ]
  if (interval != 30m) { log(service.name + " is repeated after " + interval) }
  assign where true
}`
    const { run } = await verifyIcinga({
      files: { ...filesOf('icinga2', 'conf.d/'), 'conf.d/own.conf': rule },
    })
    expect(run.stdout.match(/\w+ is repeated.*/g), run.stdout).toEqual([
      'Certificates is repeated after 86400',
    ])
  })
})
