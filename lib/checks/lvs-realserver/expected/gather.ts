import type { Interface } from '../../../parsers/host/interface.ts'
import type { Deadline } from '../../../probe/deadline.ts'
import { readModel } from '../../../probe/host/config-model.ts'
import { type Outcome, success } from '../../../probe/outcome.ts'
import type { Probes } from '../../../probe/probes.ts'
import { chosenFamily } from '../../../runtime/cli/common.ts'
import type { Expected } from '../facts.ts'
import type { RealServerOptions } from '../options.ts'
import { listLikely, type Named, targetLimit, targetsOfModel, targetsOfOptions } from './targets.ts'

export async function listExpected(
  options: RealServerOptions,
  interfaces: Outcome<readonly Interface[]>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Expected>> {
  const { vip: vips, port: ports, method = 'DR', gateway, config } = options
  const named: Named = { vips, ports, method, family: chosenFamily(options) }
  if (config === undefined) {
    const targets = targetsOfOptions(named)
    const excess = targets.length > targetLimit
    return success({ targets: targets.slice(0, targetLimit), gateways: gateway, marks: [], excess })
  }
  // The addresses of this host decide which real server of the file it is.
  if (!interfaces.ok) return interfaces
  const model = await readModel(config, options['config-id'], probes, deadline)
  if (!model.ok) return model
  const own = new Set(interfaces.value.flatMap(each => each.addresses.map(({ address }) => address)))
  const expected = targetsOfModel(model.value, own, named)
  const likely = listLikely(model.value, own, vips)
  const all = likely.length > 0 ? { ...expected, likely } : expected
  return success(gateway.length > 0 ? { ...all, gateways: gateway } : all)
}
