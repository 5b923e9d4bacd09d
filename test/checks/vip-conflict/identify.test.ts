import { expect, test } from 'vitest'
import { identifyHosts } from '../../../lib/checks/vip-conflict/answers/gather.ts'
import type { RequestContext } from '../../../lib/checks/vip-conflict/gather-context.ts'
import { makeRound } from '../../../lib/host/network/arp/round.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { lvs2, onEth0, vip } from './lan.ts'

const stranger = '00:00:5e:00:53:99'
const director = { role: 'director', name: 'lvs2', address: '192.0.2.2' } as const

/** The MACs of the other director, if the neighbour table has changed during the requests. */
async function identify(before: string | undefined, after: string | undefined, answering: readonly string[]) {
  const entries = (mac?: string) => (mac === undefined ? [] : [mac])
  const table = entries(after).map(lladdr => ({
    dst: director.address,
    dev: 'eth0',
    lladdr,
    state: ['STALE'],
  }))
  const printed = { exitCode: 0, signal: undefined, stdout: JSON.stringify(table), stderr: '', cut: false }
  const context = {
    probes: { command: async () => success(printed) },
    deadline: makeManualDeadline(undefined, 30),
    interfaces: success([]),
    neighbours: entries(before).map(mac => ({
      address: director.address,
      device: 'eth0',
      mac,
      state: 'STALE',
    })),
  } as unknown as RequestContext
  const rounds = [
    makeRound(
      answering.map(mac => ({ mac })),
      3,
    ),
  ]
  const { hosts } = await identifyHosts(
    [director],
    [{ vip, family: 4, place: success(onEth0), rounds }],
    context,
  )
  return hosts.flatMap(({ macs }) => macs)
}

test.each([
  ['the kernel has removed its entry', lvs2, undefined, [lvs2]],
  ['the kernel has removed its entry, and a stranger answers too', lvs2, undefined, [lvs2, stranger]],
  ['a ping has made its entry', undefined, lvs2, [lvs2]],
  ['a ping has made its entry, and nobody answers', undefined, lvs2, []],
  ['its entry was outdated', stranger, lvs2, [lvs2]],
])('the MAC of a director is known if %s', async (_, before, after, answering) => {
  expect(await identify(before, after, answering)).toEqual([lvs2])
})
