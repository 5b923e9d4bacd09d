import { groupAlike } from '@lvs/host/data'
import { daemon, fix, hostAt, inspect, runAfter } from '@lvs/host/findings'
import { type Phrase, say } from '@lvs/plugin/text'
import { setSysctls } from '#advice/persistent-fixes.ts'
import { listPhrases } from '#core/phrase.ts'
import type { Finding } from '#findings.ts'
import {
  listServers,
  type ServerInService,
  type ServerPair,
  type ServiceDrift,
} from '#shared/drift/compare.ts'
import { aboutServers, hostOf, nameServer } from '../../names.ts'
import { report } from '../../rules.ts'
import { failureOf, listReasons, valuesOf } from './reasons.ts'

/**
 * Judges the real servers that fail their health check, although keepalived has had the time to remove them: its health checker
 * hangs. `ignoredFor` is the time that this check has waited, and `isOnce` means that it has seen the failure only once.
 * `needs` is set instead if it could not wait, and is the -t that would be enough.
 */
export function judgeIgnored(services: readonly ServiceDrift[]): Finding[] {
  const used = listServers(services).filter(({ pair }) => pair.status === 'up')
  const ignored = used.filter(({ pair }) => pair.health?.ignoredFor !== undefined)
  if (ignored.length === 0) return judgeEarly(used.filter(({ pair }) => pair.health?.needs !== undefined))
  const pairs = ignored.map(({ pair }) => pair)
  // A single wrong answer may be over by now.
  const isOnce = pairs.every(({ health }) => health?.isOnce)
  const seconds = Math.round(pairs[0]?.health?.ignoredFor ?? 0)
  const fails = isOnce ? `failed ${seconds} s ago` : 'fails'
  const text = say`keepalived still sends clients to ${nameHosts(pairs)}, although the health check ${fails}: ${listReasons(pairs) ?? ''}`
  // A single late answer may even be the fault of this host.
  const once = pairs.some(pair => failureOf(pair)?.kind === 'answer')
    ? 'if the real server has given one wrong answer'
    : 'if the real server has answered late once'
  return [
    report('failed-server-used', text, {
      case: isOnce ? once : undefined,
      clients: isOnce ? 'unknown' : undefined,
      about: aboutServers(ignored),
      values: { ...valuesOf(pairs), isOnce, seconds },
      actions: [
        inspect('Check whether its health checker hangs', 'check_lvs_director'),
        isOnce ? runAfter('If this alarm lasts,', daemon.restart) : fix('Restart it', daemon.restart),
      ],
    }),
  ]
}

/** Judges the failed real servers that keep their UDP clients, despite weight 0 or their removal. */
export function judgeKeptFlows(services: readonly ServiceDrift[]): Finding[] {
  const all = listServers(services).filter(({ pair }) => pair.health?.hasFlows)
  const expire = setSysctls(
    [['net.ipv4.vs.expire_nodest_conn', 1]],
    'Let IPVS end the flows of a removed real server',
  )
  return groupAlike(all, ({ pair }) => pair.found === undefined).map(kept => {
    const pairs = kept.map(({ pair }) => pair)
    const facts = { about: aboutServers(kept), values: valuesOf(pairs) }
    if (kept[0].pair.found === undefined) {
      const text = say`UDP clients of ${nameHosts(pairs)} that keep their port get no answer: keepalived has removed it, but net.ipv4.vs.expire_nodest_conn is 0`
      return report('udp-clients-stay', text, {
        ...facts,
        case: 'if it has left the table, and their flows have not yet expired',
        actions: [expire],
      })
    }
    const text = say`UDP clients stay with ${nameHosts(pairs)} despite weight 0, although the health check fails: ${listReasons(pairs) ?? ''}`
    const remove = fix('Remove inhibit_on_failure from its virtual server, and reload keepalived')
    return report('udp-clients-stay', text, { ...facts, actions: [remove, expire] })
  })
}

/** Judges the failing real servers that keepalived checks so rarely that this check cannot wait for their removal. */
function judgeEarly(failed: readonly ServerInService[]): Finding[] {
  const pairs = failed.map(({ pair }) => pair)
  const needs = pairs[0]?.health?.needs
  if (needs === undefined) return []
  const text = say`keepalived has not yet removed ${nameHosts(pairs)}, although the health check fails: ${listReasons(pairs) ?? ''}`
  return [
    report('failed-server-used', text, {
      case: 'if -t is too short to repeat the health check',
      about: aboutServers(failed),
      values: { ...valuesOf(pairs), neededTimeout: needs },
      actions: [
        inspect(`To find out whether its health checker hangs, give this check more time: -t ${needs}`),
      ],
    }),
  ]
}

function nameHosts(pairs: readonly ServerPair[]): Phrase {
  const hosts = groupAlike(pairs, hostOf).map(([first, ...others]) =>
    others.length > 0 ? hostAt(hostOf(first)) : nameServer(first),
  )
  return listPhrases(hosts)
}
