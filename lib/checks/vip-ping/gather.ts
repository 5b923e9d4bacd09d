import { isLoopbackAddress, parseAddress, vipsOf } from '@lvs/host/addresses'
import { fix, inspect } from '@lvs/host/findings'
import { listVipsWithoutVrrp } from '@lvs/host/keepalived-conf'
import { type FindFirstHop, findOwnAddresses, prepareFirstHop } from '@lvs/host/network'
import { failure, type Outcome, type Probes, Semaphore, success } from '@lvs/host/probes'
import { chosenFamily, type Deadline } from '@lvs/plugin'
import { quote, quoteWord } from '@lvs/plugin/text'
import { readLoadedModel } from '#shared/loaded-config/loaded-model.ts'
import { addressOf, type PingFacts, type TargetFacts } from '#shared/ping/facts.ts'
import { describePackets, type PingOptions, withoutRepeats } from '#shared/ping/options.ts'
import { maxParallelTargets, packetsOf, planPing } from '#shared/ping/plan.ts'

/** Pings all targets, up to 50 at the same time. */
export async function gatherPing(
  options: PingOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<PingFacts> {
  const listed = await listTargets(options, probes, deadline)
  if (!listed.ok) return { problem: listed, targets: [] }
  const names = listed.value
  const { enough, needed, seconds } = planPing(options, names.length)
  if (!enough) {
    const text = `${options.timeout} s is too short for ${names.length} targets`
    return { problem: failure('timeout', text, [fix(`Use -t ${needed}`)]), targets: [] }
  }
  const { interval, ttl } = options
  const family = chosenFamily(options)
  const request = { family, packets: packetsOf(options), interval, seconds, ttl, ...describePackets(options) }
  const turns = new Semaphore(maxParallelTargets)
  const ping = async (target: string) => ({
    target,
    answer: await probes.ping({ target, ...request }, deadline),
  })
  const pinged = Promise.all(names.map(name => turns.run(() => ping(name))))
  // Only a single target may be inspected during the pings. Of several, it is unknown until the end which are silent.
  const findFirstHop = prepareFirstHop(
    names.length === 1 ? names.join() : undefined,
    pinged,
    probes,
    deadline,
  )
  return {
    targets: await examineSilent(await markOwn(await pinged, options, probes, deadline), findFirstHop),
  }
}

/**
 * The maximum number of silent targets whose first hop is inspected.
 * A fault of this host concerns all targets, so a few of them show it.
 */
const maxInspected = 5

/** Inspects the route and the neighbour entry of this host for targets that do not respond. */
async function examineSilent(
  targets: readonly TargetFacts[],
  findFirstHop: FindFirstHop,
): Promise<readonly TargetFacts[]> {
  const silent = targets
    .filter(target => isSilent(target) && !isLoopbackAddress(addressOf(target)))
    .slice(0, maxInspected)
  if (silent.length === 0) return targets
  const searches = silent.map(async each => [each, await findFirstHop(addressOf(each))] as const)
  const found = new Map(await Promise.all(searches))
  return targets.map(target => (found.has(target) ? { ...target, firstHop: found.get(target) } : target))
}

function isSilent({ target, answer, own }: TargetFacts): boolean {
  if (own !== undefined) return false
  if (answer.ok) return answer.value.received === 0 && answer.value.sent !== 0
  return answer.kind === 'unreachable' && parseAddress(target) !== undefined
}

/** Sets `own` for each target that is a VIP of this host itself, so that its ping proves nothing. */
async function markOwn(
  targets: readonly TargetFacts[],
  { hostname }: PingOptions,
  probes: Probes,
  deadline: Deadline,
): Promise<readonly TargetFacts[]> {
  const own = await findOwnAddresses(targets.map(addressOf), probes, deadline)
  return targets.map(target => {
    const found = own.get(addressOf(target))
    // An `ordinary` address is the host's own, and -H may name it on purpose. keepalived.conf only names VIPs.
    const isVip = found !== undefined && !(found.ordinary && hostname.includes(target.target))
    return isVip ? { ...target, own: found } : target
  })
}

/**
 * Lists the targets of the command line, then the VIPs of keepalived.conf, without repetition.
 * A file without a VIP is a failure, because a check of nothing would always be OK.
 */
export async function listTargets(
  options: Pick<PingOptions, 'hostname' | 'config' | 'config-id' | 'use-ipv4' | 'use-ipv6'>,
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<readonly string[]>> {
  const { hostname, config } = options
  if (config === undefined) return success(withoutRepeats(hostname))
  const model = await readLoadedModel(config, options['config-id'], probes, deadline)
  if (!model.ok) return model
  const vips = listVipsWithoutVrrp(model.value) ?? vipsOf(model.value.instances)
  const family = chosenFamily(options)
  const selected = vips.filter(vip => family === undefined || parseAddress(vip)?.family === family)
  if (selected.length === 0) {
    const kind = family === undefined ? 'VIP' : `IPv${family} VIP`
    const hint = [inspect('Check the file', `check_keepalived_config --copy ${quoteWord(config)}`)]
    return failure('missing', `${quote(config)} contains no ${kind}`, hint)
  }
  return success(withoutRepeats([...hostname, ...selected]))
}
