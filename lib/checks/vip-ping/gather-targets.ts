import { look } from '../../core/action.ts'
import { parseAddress } from '../../core/address.ts'
import { quoteWord } from '../../core/shell-word.ts'
import { quote } from '../../core/text.ts'
import type { Deadline } from '../../probe/deadline.ts'
import { readModel } from '../../probe/host/config-model.ts'
import { failure, type Outcome, success } from '../../probe/outcome.ts'
import type { Probes } from '../../probe/probes.ts'
import { chosenFamily } from '../../runtime/cli/common.ts'

/** The options that name targets. */
export interface TargetOptions {
  readonly hostname: readonly string[]
  readonly config: string | undefined
  readonly 'config-id': string | undefined
  readonly 'use-ipv4': boolean
  readonly 'use-ipv6': boolean
}

/**
 * The targets of the command line, then the VIPs of all VRRP instances in keepalived.conf, without repetition. A file
 * without a VIP is a failure, because a check of nothing would always be OK.
 */
export async function listTargets(
  options: TargetOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly string[]>> {
  const { hostname, config } = options
  if (config === undefined) return success(hostname)
  const model = await readModel(config, options['config-id'], probes, deadline)
  if (!model.ok) return model
  const vips = model.value.instances.flatMap(({ vips: each }) => each.map(({ address }) => address))
  const family = chosenFamily(options)
  const selected = vips.filter(each => family === undefined || parseAddress(each)?.family === family)
  if (selected.length === 0) {
    const kind = family === undefined ? 'VIP' : `IPv${family} VIP`
    const hint = [look('Check the file', `check_keepalived_config --copy ${quoteWord(config)}`)]
    return failure('missing', `${quote(config)} contains no ${kind}`, hint)
  }
  return success([...new Set([...hostname, ...selected])])
}
