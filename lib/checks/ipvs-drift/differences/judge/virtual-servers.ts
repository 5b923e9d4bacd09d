/**
 * Reports wrong settings of virtual servers and sorry servers, and "strays": entries of the table that are not configured.
 * `canRepair` allows hints that change the table: it is that of this host, and no error hides what belongs there.
 */

import { addressesOf, formatService, hostPrefixLength, type ServiceId } from '@lvs/host/addresses'
import { groupAlike } from '@lvs/host/data'
import { daemon, fix, type Hint, hostAt, inspect, runAfter, splitWarning } from '@lvs/host/findings'
import type { OtherIpvsOwner, TableService } from '@lvs/host/ipvs'
import { count, joinWords, listSome, plural, say, withVerb } from '@lvs/plugin/text'
import type { Finding } from '#findings.ts'
import { nameOf, type ServiceDrift } from '#shared/drift/compare.ts'
import type { TableDifference } from '#shared/drift/differences.ts'
import { editService, removeServer, removeService } from '#shared/ipvs-commands.ts'
import { aboutServices, nameService, nameServices, placeOf, serversWithVerb } from '../../names.ts'
import { report } from '../../rules.ts'
import { adviseReload, adviseReloadOrUndo, adviseUndo, commandLimit, restoreSorry } from '../../undo.ts'

/** Judges the settings of virtual servers: scheduler, persistence, flags. Those with the same difference are one finding. */
export function judgeSettings(services: readonly ServiceDrift[], canRepair: boolean): Finding[] {
  const problems = services.flatMap(drift => drift.differences.map(difference => ({ drift, difference })))
  return groupAlike(problems, ({ difference }) => JSON.stringify(difference)).map(same => {
    const { rule, ...values } = same[0].difference
    const drifts = same.map(({ drift }) => drift)
    const text = `${joinWords(nameServices(drifts))}: ${describeSetting(same[0].difference)}`
    const actions = canRepair
      ? adviseUndo(...drifts.map(({ expected }) => editService(expected.service, expected.block)))
      : undefined
    return report(rule, text, { about: aboutServices(drifts), values, actions })
  })
}

function describeSetting({ setting, found, expected }: TableDifference): string {
  if (setting === 'one-packet scheduling')
    return `${setting} is ${found === 'on' ? 'on but not configured' : 'configured but off'}`
  return `${setting} ${setting === 'scheduler flags' ? 'are' : 'is'} ${found}, expected ${expected}`
}

/** Judges the entries of sorry servers. The same difference of one host is one finding. */
export function judgeSorryServers(services: readonly ServiceDrift[], canRepair: boolean): Finding[] {
  const problems = services.flatMap(drift =>
    drift.sorryDifferences.map(difference => ({ drift, difference })),
  )
  const addressOf = ({ expected }: ServiceDrift) => expected.sorry?.real.address ?? ''
  return groupAlike(problems, ({ drift, difference }) => JSON.stringify([addressOf(drift), difference])).map(
    same => {
      const { setting, found, expected } = same[0].difference
      const drifts = same.map(({ drift }) => drift)
      const problem =
        setting === undefined
          ? 'is missing, expected with weight 0'
          : `has ${setting} ${found}, expected ${expected}`
      const text = say`${joinWords(nameServices(drifts))}: the sorry server ${hostAt(addressOf(same[0].drift))} ${problem}`
      const actions = canRepair ? adviseUndo(...drifts.flatMap(restoreSorry)) : undefined
      const values = { setting, found, expected }
      return report('sorry-server-differs', text, { about: aboutServices(drifts), values, actions })
    },
  )
}

/** Judges the real servers that are not configured. The same ones in several virtual servers are one finding. */
export function judgeStrayServers(services: readonly ServiceDrift[], canRepair: boolean): Finding[] {
  const having = services.filter(({ strays }) => strays.length > 0)
  return groupAlike(having, ({ strays }) => addressesOf(strays).join()).map(same => {
    const [{ expected, strays }] = same
    const isOne = same.length === 1
    const subject = isOne
      ? `${nameService(expected.service)} has`
      : `${count(same.length, 'virtual server')} have`
    const names = strays.map(stray =>
      isOne ? say`${hostAt(stray.address, nameOf(stray))} (weight ${stray.weight})` : hostAt(stray.address),
    )
    const { mark } = expected.block
    const place = isOne
      ? `${mark.line > 0 ? 'at' : 'in'} ${placeOf(mark)}`
      : `in ${listSome(nameServices(same))}`
    const text = say`${subject} ${count(strays.length, 'real server')} too many: ${serversWithVerb(names)} not configured ${place}`
    const commands = same.flatMap(drift =>
      drift.strays.map(server => removeServer(drift.expected.service, server)),
    )
    const actions = canRepair ? adviseUndo(...commands) : undefined
    const addresses = addressesOf(strays)
    const about = aboutServices(same, addresses)
    return report('real-server-stray', text, { about, values: { strays: strays.length }, actions })
  })
}

/** Judges the virtual servers that are not configured. */
export function judgeStrays(
  strays: readonly TableService[],
  config: string,
  canRepair: boolean,
  hasErrors: boolean,
  configured: readonly ServiceDrift[],
): Finding[] {
  const [first, ...others] = strays
  if (first === undefined) return []
  const facts = {
    about: { services: strays.map(({ service }) => formatService(service)) },
    values: { config, hasErrors },
  }
  const names = strays.map(({ service }) => nameService(service))
  if (hasErrors) {
    const text = `${withVerb(names)} in the IPVS table but not in ${config}, maybe because of the errors in this file`
    const actions = [fix('Fix the errors first: a reload removes what they hide from the table')]
    return [report('virtual-server-stray', text, { ...facts, actions })]
  }
  const servers = others.length === 0 ? ` with ${count(first.servers.length, 'real server')}` : ''
  const text = `${withVerb(names)} in the IPVS table${servers}, but not in ${config}`
  const actions = canRepair ? adviseOnStrays(strays, configured, config) : undefined
  return [report('virtual-server-stray', text, { ...facts, actions })]
}

/** Judges persistence timeouts of which at least one is wrong, but it is unknown which. */
export function judgeTimeouts(services: readonly ServiceId[], config: string): Finding[] {
  if (services.length === 0) return []
  const text = `${joinWords(services.map(nameService))}: at least one persistence timeout differs from ${config}`
  const actions = [inspect('Show the timeouts in seconds', 'sudo ipvsadm -Ln')]
  const about = { services: services.map(formatService) }
  return [report('persistence-differs', text, { about, values: { config }, actions })]
}

/** Removes the virtual servers of another program from those that are not configured. `details` counts them for -v. */
export function removeOwnedByOthers(
  all: readonly TableService[],
  owner: OtherIpvsOwner | undefined,
): { readonly strays: readonly TableService[]; readonly details: readonly string[] } {
  const owned = new Set(owner?.services)
  const strays = all.filter(({ service }) => !owned.has(formatService(service)))
  const skipped = all.length - strays.length
  const text = `the check skips ${count(skipped, 'virtual server')} of ${owner?.program}`
  return { strays, details: skipped === 0 ? [] : [text] }
}

const maxNamed = 20

/** For each program, the option that keeps it from deleting the virtual servers that it does not know. */
const excluding: Readonly<Record<string, string>> = {
  'kube-proxy': '--ipvs-exclude-cidrs',
  'kube-router': '--excluded-cidrs',
}

/**
 * Blames a missing virtual server on another program that manages the table.
 * A restart of keepalived alone would only restore it until that program deletes it again.
 */
export function blameOwner(
  finding: Finding,
  owner: OtherIpvsOwner | undefined,
  all: readonly ServiceId[],
): Finding {
  const option = excluding[owner?.program ?? '']
  if (finding.rule !== 'virtual-server-missing' || owner === undefined || option === undefined) return finding
  const { program } = owner
  const networks = new Set(
    all.flatMap(serviceId =>
      serviceId.kind === 'address' ? `${serviceId.address}/${hostPrefixLength(serviceId.address)}` : [],
    ),
  )
  const vips: string =
    networks.size > 0 && networks.size <= maxNamed ? [...networks].join() : 'the networks of all VIPs'
  return {
    ...finding,
    text: say`${finding.text}. ${program} deletes virtual servers that it does not know`,
    values: { ...finding.values, otherOwner: program },
    actions: [
      fix(`Add ${vips} to ${option} of ${program}, and restart ${program}`),
      runAfter('Then', daemon.restart),
    ],
  }
}

/** Offers to delete virtual servers that are not configured, but only if nothing suggests that somebody needs them. */
function adviseOnStrays(
  strays: readonly TableService[],
  configured: readonly ServiceDrift[],
  config: string,
): Hint {
  const removals = strays.map(removeService)
  const isUsed: boolean = strays.some(hasConnections)
  // Many strays, or a table of only strays, are the work of another program. A restart of keepalived would not remove them.
  const isOfProgram: boolean = strays.length > commandLimit || configured.length === 0
  if (!isUsed && !isOfProgram && !strays.some(stray => mayFollowScript(stray, configured)))
    return adviseReloadOrUndo(removals)
  const it: string = plural(strays.length, 'it', 'them')
  const keep: string = `add ${it} to ${config}, or use --ignore if a script or another program manages ${it}`
  return [
    fix(
      isUsed
        ? `Clients use ${plural(strays.length, 'it', 'at least one of them')}: ${keep}`
        : `If clients need ${it}, ${keep}`,
    ),
    adviseReload(removals, `${splitWarning} Otherwise, if you have removed ${it} from this file,`),
  ]
}

function hasConnections({ servers }: TableService): boolean {
  return servers.some(({ active = 0, inactive = 0 }) => active + inactive > 0)
}

/**
 * True if the notify scripts of a health check may maintain this virtual server.
 * They can keep a second one in step, such as UDP beside TCP for DNS.
 */
function mayFollowScript({ service, servers }: TableService, configured: readonly ServiceDrift[]): boolean {
  return configured.some(({ expected }) => {
    const id = expected.service
    const hasSameVip = id.kind === 'address' && service.kind === 'address' && id.address === service.address
    return expected.servers.some(
      ({ real }) =>
        real.notifiesDown && (hasSameVip || servers.some(({ address }) => address === real.address)),
    )
  })
}
