import { expect, test } from 'vitest'
import { listSenders } from '../../lib/checks/lvs-director/firewall/gather/senders.ts'
import type { DirectorOptions } from '../../lib/checks/lvs-director/options.ts'
import { describeAdvertFilter } from '../../lib/cluster/agent/advert-filter.ts'
import { readAnswer } from '../../lib/cluster/wire/read-answer.ts'
import { writeAnswer } from '../../lib/cluster/wire/write-answer.ts'
import { known, master } from '../checks/lvs-director/edits.ts'
import { filteringAdverts } from '../checks/lvs-director/filters.ts'
import { diagnose } from './diagnose.ts'
import { healthy } from './support.ts'

/** d1 is MASTER with these rules, and d2 would send from 192.0.2.3. */
function diagnoseWith(rules: readonly string[]): string[] {
  const { local } = master(
    filteringAdverts(
      { name: 'VI_WEB' },
      rules.map(each => `filter -A INPUT ${each}`),
    ),
  )
  const filter = local?.packetFilter
  if (local === undefined || filter === undefined || filter.firewall === 'not asked')
    throw new Error('no rules')
  const eth0 = { name: 'eth0', state: 'up', addresses: [{ address: '192.0.2.2', prefix: 24 }] } as const
  const senders = listSenders(known(filter.firewall).ruleset, { ...known(local.network), interfaces: [eth0] })
  const options = { state: [] } as unknown as DirectorOptions
  const advertFilter = describeAdvertFilter({ ...local, packetFilter: { ...filter, senders } }, options)
  const views = healthy.views.map(view => {
    const instances = view.instances?.map(each => ({ ...each, sources: ['192.0.2.3'] }))
    const sent = view.host === 'd1' ? { ...view, advertFilter } : { ...view, instances }
    return { ...readAnswer(writeAnswer({ ...healthy, reports: [], views: [sent] }))?.view, host: view.host }
  })
  return diagnose({ ...healthy, views }).causes.map(
    ({ cause }) => `${cause.state} ${cause.rule} ${cause.host}`,
  )
}

test.each([
  ['a list of senders lacks it', ['-s 192.0.2.100/32 -j ACCEPT', '-j DROP'], ['WARNING firewall d1']],
  ['only another network is allowed', ['-s 198.51.100.0/24 -j ACCEPT', '-j DROP'], ['WARNING firewall d1']],
  ['it is banned', ['-s 192.0.2.3/32 -j DROP'], ['WARNING firewall-refuses d1']],
  [
    'all but an old address are refused',
    ['! -s 192.0.2.9/32 -p vrrp -j DROP'],
    ['WARNING firewall-refuses d1'],
  ],
  ['it is on the list', ['-s 192.0.2.3/32 -p vrrp -j ACCEPT', '-j DROP'], []],
  ['its network is on the list', ['-s 192.0.2.0/25 -j ACCEPT', '-j DROP'], []],
  ['it is an exception from a ban', ['-s 192.0.2.3/32 -j ACCEPT', '-s 192.0.2.0/24 -j DROP'], []],
  ['another host is banned', ['-s 192.0.2.66/32 -j DROP'], []],
])('multicast adverts of the other director: %s', (_, rules, expected) => {
  expect(diagnoseWith(rules)).toEqual(expected)
})
