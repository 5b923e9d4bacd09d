import { test } from 'vitest'
import { bootGuest } from '../../lab/machine/guest.ts'
import { kernel } from '../../support/hosts/kernel.ts'
import { namespaces } from '../../support/hosts/namespaces.ts'
import { makeHosts } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { faults, faultsWithIpvs } from './faults.ts'
import { plan } from './hosts.ts'
import { listViolations } from './property.ts'

const patience = { timeout: 1_800_000 }

need(
  ...sceneNeeds,
  'lab',
  'sudo',
)('in namespaces, no lost source hides the fault', () => {
  test.concurrent.for(Object.entries(faults))('%s', patience, async ([, fault], { expect }) => {
    await using hosts = await makeHosts(namespaces, plan)
    expect((await listViolations(hosts, fault)).join('\n')).toBe('')
  })
})

need('lab', 'binaries')('with IPVS, no lost source hides the fault', () => {
  // A guest needs a processor of its own.
  test.for(Object.entries(faultsWithIpvs))(
    '%s',
    { ...patience, concurrent: false },
    async ([, fault], { expect }) => {
      await using guest = await bootGuest()
      await using hosts = await makeHosts(kernel(guest), plan)
      expect((await listViolations(hosts, fault, { isInGuest: true })).join('\n')).toBe('')
    },
  )
})
