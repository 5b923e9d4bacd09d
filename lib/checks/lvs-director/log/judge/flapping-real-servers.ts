import { addressesOf } from '@lvs/host/addresses'
import { describeAge } from '@lvs/host/data'
import { daemon, elsewhere, fix, hostAt, inspect, joinAbout, type ProblemSubjects } from '@lvs/host/findings'
import { aboutService } from '@lvs/host/log'
import { count, formatPhrase, type Phrase, plural, quoteWord, say } from '@lvs/plugin/text'
import { setSysctls } from '#advice/persistent-fixes.ts'
import { describeCause, joinClauses } from '#advice/role-changes.ts'
import type { Finding } from '#findings.ts'
import type { DirectorView } from '../../director-view.ts'
import { directorDefaults } from '../../options.ts'
import { nameRealServers } from '../../sentences.ts'
import type { FlappingServer } from '../facts.ts'
import { ifRemovedRarely, report } from '../rules.ts'

/**
 * The number of removals from which a real server is flapping. A restart is one removal.
 * During an upgrade, a service is often restarted twice or three times.
 */
const minRemovals = 4
const shownServers = 20

/** Reports hosts whose health checks fail and succeed in turn. A single test of the service usually finds it healthy. */
export function judgeFlappingServers(view: DirectorView): Finding[] {
  const { facts, log, instances, keepalived, options } = view
  // A BACKUP has no connections, and the MASTER reports the same.
  if (keepalived === undefined || (instances.length > 0 && instances.every(({ role }) => role === 'BACKUP')))
    return []
  const window = describeAge(options.since ?? directorDefaults.since)
  const setting = facts.settings.expireNodest
  const isHanging = setting?.ok === true && setting.value === 0
  const restless = log?.restless ?? []
  const often = restless.filter(({ removals }) => removals >= minRemovals)
  const [first] = often
  if (first === undefined) return isHanging ? restless.slice(0, 1).map(reportHanging) : []
  const number = often.length
  const text = say`${nameRealServers(addressesOf(often))} ${plural(number, 'comes and goes', 'come and go')}: keepalived removed ${plural(number, 'it', 'them up to')} ${first.removals} times within ${window}${describeChecks(first, number > 1)}`
  const address = quoteWord(first.address)
  return [
    report('real-server-restless', text, {
      about: aboutServers(often),
      values: { removals: first.removals, check: first.causes?.[0]?.name, why: first.causes?.[0]?.detail },
      actions: [
        elsewhere(inspect(`Look for a service that restarts on ${address}`, 'journalctl -n 50')),
        first.causes?.every(({ detail }) => detail === undefined)
          ? fix('To log why the health check fails, set checker_log_all_failures in global_defs')
          : inspect('Then look at its health checks here', daemon.log('-n 20', address)),
      ],
      details: often
        .slice(0, shownServers)
        .map(server => `${formatPhrase(describe(server))}${describeChecks(server, false)}`),
      children: isHanging ? [reportHanging(first)] : [],
    }),
  ]
}

/** `, each time after its TCP_CHECK failed (timeout)` */
function describeChecks({ address, removals, causes = [] }: FlappingServer, isOneOfMany: boolean): string {
  const [first] = causes
  if (first === undefined) return ''
  const where = isOneOfMany ? ` on ${address}` : ''
  const named = causes.map(cause => (isOneOfMany ? { ...cause, text: `the ${cause.name} failed` } : cause))
  if (first.times === removals && !isOneOfMany)
    return `, each time after ${describeCause({ ...first, times: undefined })}`
  return `, after ${joinClauses(named.map(cause => describeCause(cause, where)))}`
}

function aboutServers(servers: readonly FlappingServer[]): ProblemSubjects {
  const names = new Set(servers.flatMap(({ virtualServers }) => virtualServers))
  const services = [...names].map(aboutService)
  // The log names a virtual_server_group instead of its services. Then the list would be too short.
  const areKnown = services.every(service => service.services !== undefined)
  return joinAbout([{ realServers: addressesOf(servers) }, ...(areKnown ? services : [])])
}

/** Reports hanging clients. If expire_nodest_conn is 0, those of a removed real server wait until their connections time out. */
function reportHanging(server: FlappingServer): Finding {
  const text = say`${describe(server)}: its clients hang, because net.ipv4.vs.expire_nodest_conn is 0`
  return report('nodest-blackhole', text, {
    case: server.removals < minRemovals ? ifRemovedRarely : undefined,
    about: aboutServers([server]),
    values: { removals: server.removals },
    actions: [
      inspect('Find out why it fails', daemon.log('-n 20', 'Removing')),
      setSysctls([['net.ipv4.vs.expire_nodest_conn', 1]], 'To disconnect its clients at once'),
    ],
  })
}

/** `real server 192.0.2.21 was removed 3 times from [192.0.2.10]:tcp:80 and 2 other virtual servers` */
function describe({ address, removals, virtualServers: [first = '', ...others] }: FlappingServer): Phrase {
  const more = others.length === 0 ? '' : ` and ${count(others.length, 'other virtual server')}`
  return say`real server ${hostAt(address)} was removed ${removals} times from ${first}${more}`
}
