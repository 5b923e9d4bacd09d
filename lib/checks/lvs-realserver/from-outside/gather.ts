import { findCheckedLocalVip } from '@lvs/host/network'
import type { Probes } from '@lvs/host/probes'
import { chosenFamily, type Deadline } from '@lvs/plugin'
import { describePackets } from '#shared/ping/options.ts'
import { planPing } from '#shared/ping/plan.ts'
import { gatherHttp } from '#shared/requests/http/gather/gather.ts'
import { attemptTcp } from '#shared/requests/tcp/gather.ts'
import type { RemoteServerFacts } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { httpOptionsOf, pingOptionsOf, portsToAsk } from './options.ts'

/** Probes a real server directly, not through the directors: ping, TCP ports and a page, all at once. */
export async function gatherRemote(
  options: RealServerOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<RemoteServerFacts> {
  const { hostname: target = '', packets, url } = options
  const family = chosenFamily(options)
  const ping = async () => {
    const asked = pingOptionsOf(options)
    const { seconds } = planPing(asked, 1)
    const request = { target, family, packets, interval: asked.interval, ...describePackets(asked), seconds }
    return { target, answer: await probes.ping(request, deadline) }
  }
  const connect = (port: number) => attemptTcp({ target: { host: target, port, family } }, probes, deadline)
  const getPage = async () => (await gatherHttp(httpOptionsOf(options), probes, deadline)).vip[0]
  const [reply, ports, page] = await Promise.all([
    packets === 0 ? undefined : ping(),
    Promise.all(portsToAsk(options).map(connect)),
    url === undefined ? undefined : getPage(),
  ])
  const connection = page?.firstConnection ?? page?.connection ?? ports[0]?.connection
  const address = reply?.answer.ok ? reply.answer.value.address : connection?.address
  return { ping: reply, ports, page, own: await findCheckedLocalVip(address, probes, deadline) }
}
