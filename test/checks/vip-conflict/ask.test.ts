import { expect, test } from 'vitest'
import type { ConflictOptions } from '../../../lib/checks/vip-conflict/options.ts'
import { probeVipOwners } from '../../../lib/checks/vip-conflict/requests/gather/probe-vip.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { within } from '../../support/deadline.ts'
import { lvs2, onEth0, vip } from './lan.ts'

/** A director on which the VIP arrives or leaves while arping runs for the second time. */
function playDirector(isHeldBefore: boolean, answers: number): Probes {
  let rounds = 0
  const print = (program: string, argv: readonly string[]) => {
    if (program !== 'ip') {
      rounds++
      const replies = `Unicast reply from ${vip} [${lvs2}]  0.7ms\n`.repeat(answers)
      return `ARPING ${vip} from 192.0.2.1 eth0\n${replies}Sent 3 probes (3 broadcast(s))\nReceived ${answers} response(s)\n`
    }
    if (argv.includes('route')) return JSON.stringify([{ dst: vip, dev: 'eth0', flags: [] }])
    const addresses = isHeldBefore === rounds < 2 ? ['192.0.2.1', vip] : ['192.0.2.1']
    const addr_info = addresses.map(local => ({ family: 'inet', local, prefixlen: 24, scope: 'global' }))
    return JSON.stringify([
      {
        ifindex: 2,
        ifname: 'eth0',
        flags: ['BROADCAST', 'UP', 'LOWER_UP'],
        mtu: 1500,
        operstate: 'UP',
        addr_info,
      },
    ])
  }
  return {
    ...realProbes,
    command: async (program, argv) =>
      success({ exitCode: 0, signal: undefined, stdout: print(program, argv), stderr: '', cut: false }),
  }
}

test.each([
  ['nobody answers, because this host has just taken the VIP', false, 0],
  ['the other director answers, because this host has just given it up', true, 3],
])('%s', async (_, held, answers) => {
  const facts = await within(30, deadline =>
    probeVipOwners(
      vip,
      success({ ...onEth0, held }),
      {
        options: { count: 3, hostname: [vip] } as unknown as ConflictOptions,
        probes: playDirector(held, answers),
        deadline,
        instances: [],
        interfaces: success([]),
        neighbours: [],
        arping: success({ program: 'arping', kind: 'iputils' }),
      },
      1,
    ),
  )
  expect(facts).toMatchObject({ place: { value: { held: !held } }, rounds: { length: 2 } })
})
