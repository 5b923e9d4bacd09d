/** A sample of the property. lost-sources.slow.test.ts takes away all sources, for all faults. */
import { test } from 'vitest'
import { namespaces } from '../../support/hosts/namespaces.ts'
import { makeHosts } from '../../support/hosts/network.ts'
import { need } from '../../support/need.ts'
import { sceneNeeds } from '../../support/scene.ts'
import { type Fault, faults } from './faults.ts'
import { plan } from './hosts.ts'
import { listViolations } from './property.ts'

need(...sceneNeeds, 'lab')('no lost source hides the fault', () => {
  test.concurrent.for([
    ['check_lvs_realserver: packets have too few hops', /ip_default_ttl|bin\/ip$/],
    ['check_keepalived_config: the user of the scripts is missing', /passwd/],
  ] as const)('%s', async ([title, only], { expect }) => {
    await using hosts = await makeHosts(namespaces, plan)
    expect(await listViolations(hosts, faults[title] as Fault, { only })).toEqual([])
  })
})
