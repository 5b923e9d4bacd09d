import { expect, test } from 'vitest'
import { probeAdvertSenders } from '../../../lib/checks/lvs-director/roles/gather/senders.ts'
import { type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { PingReply, PingRequest } from '../../../lib/host/requests/ping/ping.ts'
import { within } from '../../support/deadline.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import { good, silent } from '../vip-ping/replies.ts'
import { known, master, onQuiet, vip, withSender } from './edits.ts'

const missing = { ok: false, kind: 'missing', text: 'no such file' } as const
const [answered, unanswered] = [success(good), success(silent)]

/**
 * Asks about a host whose adverts were rejected, and that answers like this.
 * @param packets multicast packets that arrive between two readings
 */
async function look(
  { usual, fromVip }: Readonly<Record<'usual' | 'fromVip', Outcome<PingReply>>>,
  { packets = 0, edits = [withSender(undefined)] } = {},
) {
  const { local } = master(...edits)
  let received = 100
  const asked: (string | undefined)[] = []
  const probes = {
    ...probesThatAnswer(missing),
    ping: ({ source }: PingRequest) => {
      asked.push(source)
      return Promise.resolve(source === undefined ? usual : fromVip)
    },
    readFile: () => {
      received += packets
      return Promise.resolve(success(Buffer.from(`IpExt: InMcastPkts\nIpExt: ${received}\n`)))
    },
  }
  const [expected, network, log] = [known(local?.expected), known(local?.network), known(local?.log)]
  const instances = expected.instances.map(each => ({ ...each, advertInterval: 0.1 }))
  const found = await within(5, deadline =>
    probeAdvertSenders({ ...expected, instances }, network, log, probes, deadline),
  )
  return { found: found[0], asked }
}

test('a host that cannot answer a VIP has it itself', async () => {
  const { found, asked } = await look({ usual: answered, fromVip: unanswered })
  expect(found).toMatchObject({ instance: 'VI_1', address: '10.99.0.12', hasVips: true })
  // Otherwise the kernel would look for its MAC address in the name of the VIP.
  expect(asked).toEqual([undefined, vip])
})
test('a host that answers no ping tells nothing', async () => {
  const { found } = await look({ usual: unanswered, fromVip: unanswered })
  expect(found).toMatchObject({ hasVips: undefined })
})
test('a repaired director answers, and is silent', async () => {
  const { found } = await look({ usual: answered, fromVip: answered })
  expect(found).toMatchObject({ hasVips: false, sends: false })
})
test('another cluster answers, and still sends adverts', async () => {
  const { found } = await look({ usual: answered, fromVip: answered }, { packets: 1 })
  expect(found).toMatchObject({ hasVips: false, sends: true })
})
test('directors that are real servers have the VIPs in any case', async () => {
  const edits = [withSender(undefined), onQuiet('lo')]
  const { found } = await look({ usual: answered, fromVip: unanswered }, { edits })
  expect(found).toMatchObject({ hasVips: undefined })
})
