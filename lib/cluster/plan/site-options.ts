import { isDeepStrictEqual } from 'node:util'
import { commonOptions } from '../../runtime/cli/common.ts'
import { defaultsOf, parseOptions } from '../../runtime/cli/parse.ts'
import { clusterOptions } from '../options.ts'
import { dropSwitchedOff, writeOption } from './call.ts'
import { Refusal } from './refusal.ts'
import type { Site } from './site.ts'

const table = { ...commonOptions, ...clusterOptions }

/** They decide what is asked, and how. The others only have an effect on the process of a generated service. */
const shared = [
  'ssh',
  'ssh-option',
  'check-nrpe',
  'max-hosts',
  'call',
  'planned',
  'preference',
  'since',
  'state',
  'use-ipv4',
  'use-ipv6',
] as const

/**
 * Adds the options that the site file has for check_lvs_cluster, so that a call by hand does what the generated services do.
 * @throws Refusal, RangeError
 */
export function addSiteOptions<Given extends object>(given: Given, { options }: Site): Given {
  const written = dropSwitchedOff(options.check_lvs_cluster)
  const names = shared.filter(name => written[name] !== undefined)
  if (names.length === 0) return given
  const parsed = parseOptions(
    table,
    names.flatMap(name => writeOption(name, table[name], written[name] ?? true)),
  )
  if (!parsed.ok) throw new Refusal(`options: check_lvs_cluster: ${parsed.problem}`)
  const defaults = defaultsOf(table)
  const own = { ...defaults, ...given }
  const missing = names.filter(name => isDeepStrictEqual(own[name], defaults[name]))
  return { ...given, ...Object.fromEntries(missing.map(name => [name, parsed.values[name]])) }
}

/** True if a service has a limit for its response time. Starting a program while it answers would distort this time. */
export function hasTimedService({ services, options }: Site): boolean {
  const all = [options.check_vip_service, ...Object.values(services).map(each => each.options)]
  return all.some(each => each?.warning !== undefined || each?.critical !== undefined)
}
