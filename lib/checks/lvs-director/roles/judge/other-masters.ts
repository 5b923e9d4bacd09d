import { addressesOf, vipsOf } from '@lvs/host/addresses'
import { describeAge } from '@lvs/host/data'
import { elsewhere, fix, hostAt, inspect, rollOut } from '@lvs/host/findings'
import { compareFiles, type LogError } from '@lvs/host/log'
import { joinWords, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { aboutInstances, type DirectorView, type InstanceView } from '../../director-view.ts'
import type { VipElsewhere } from '../facts.ts'
import { report } from '../rules.ts'
import { findOtherVips } from '../vip-locations.ts'
import { isExplained } from './faults.ts'

const compare = compareFiles('Compare virtual_ipaddress on both directors')
/** Seconds until the VIPs have moved. An administrator also needs a moment to load a new VIP on both directors. */
const vipSettleSeconds = 10

/**
 * Reports instances that obey a MASTER with other VIPs. Since 2.3.3, keepalived obeys any MASTER with its virtual_router_id.
 * If that is another cluster, both directors are BACKUP and give up their VIPs.
 */
export function judgeOtherMasters(view: DirectorView): Finding[] {
  return view.instances.flatMap(instance => {
    const logError = view.log && findOtherVips(instance.expected, view.log)
    if (logError === undefined) return []
    const lost = findLostVips(view, instance)
    if (lost.length === 0) return adviseComparison(view, instance, logError)
    const { name, interface: device = 'INTERFACE', routerId } = instance.expected
    const { sender } = logError
    const about = { instances: [name], vips: lost }
    // Another host has some of the VIPs, so it belongs to this cluster.
    if (listVipsAnsweredBy('another host', view, [instance]).length > 0) {
      const text = `the MASTER of ${name} does not have ${joinWords(lost)}: no host answers for ${plural(lost.length, 'it', 'them')}`
      return [report('vrid-taken', text, { about, actions: [compare] })]
    }
    const vrid = routerId === undefined ? 'the VRID' : `VRID ${routerId}`
    const text = say`${nameSender(logError)} has taken over ${vrid} of ${name}, but not its VIPs: no host answers for ${joinWords(lost)}`
    const actions = [
      elsewhere(
        fix(`If ${sender ?? 'it'} is not the other director, use a free virtual_router_id on both directors`),
      ),
      rollOut,
      inspect('Show those in use', `timeout 10 tcpdump -nni ${quoteWord(device)} vrrp`),
    ]
    return [report('vrid-taken', text, { about, values: { sender, routerId }, actions })]
  })
}

function nameSender({ sender }: LogError): Phrase {
  return sender === undefined ? 'another host' : hostAt(sender)
}

/**
 * Advises to compare the VIPs of both directors. keepalived logs the mismatch once, and does not log when it ends.
 * So it may be over.
 */
function adviseComparison({ facts }: DirectorView, instance: InstanceView, logError: LogError): Finding[] {
  if (instance.role !== 'BACKUP') return []
  const { sender, since = facts.now } = logError
  const seconds = (facts.now - since) / 1000
  const text = say`${instance.expected.name} received adverts with other VIPs from ${nameSender(logError)} ${describeAge(seconds)} ago`
  const values = { sender, seconds: Math.round(seconds) }
  return [report('vips-differ', text, { about: aboutInstances([instance]), values, actions: [compare] })]
}

/** Returns the VIPs for which no host answers, because the MASTER does not have them. */
export function findLostVips(view: DirectorView, instance: InstanceView): string[] {
  const logError = view.log && findOtherVips(instance.expected, view.log)
  if (logError === undefined || instance.role !== 'BACKUP' || isExplained(instance)) return []
  const isRecent = (view.facts.now - (logError.since ?? 0)) / 1000 < vipSettleSeconds
  return isRecent ? [] : listVipsAnsweredBy('nobody', view, [instance])
}

/** Returns the VIPs of the instances whose ping had the result `who`. Only some VIPs were pinged. */
export function listVipsAnsweredBy(
  who: VipElsewhere['answeredBy'],
  { facts }: DirectorView,
  instances: readonly InstanceView[],
): string[] {
  const vips = vipsOf(instances.map(({ expected }) => expected))
  return addressesOf(
    facts.elsewhere?.filter(elsewhere => elsewhere.answeredBy === who && vips.includes(elsewhere.address)) ??
      [],
  )
}
