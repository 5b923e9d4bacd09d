/** Applies the key `hosts` of the site file, which has options for the checks of single hosts. */

import { uniq } from 'es-toolkit/array'
import type { Site } from '#site/site.ts'
import type { SiteOptions } from '#site/site-entries.ts'
import { type CheckCall, dropSwitchedOff, valuesOf } from './call.ts'

export function findHostOptions(host: string, check: string, { hosts }: Site): SiteOptions | undefined {
  return Object.hasOwn(hosts, host) ? hosts[host]?.options[check] : undefined
}

/** Lets the options of a host override those of a call. Its values of `state` are added. */
export function addHostOptions(call: CheckCall, host: string, site: Site): CheckCall {
  const own: SiteOptions | undefined = findHostOptions(host, call.check, site)
  if (own === undefined) return call
  const state = own.state && { state: uniq([call.options.state, own.state].flatMap(valuesOf)) }
  return { ...call, options: dropSwitchedOff({ ...call.options, ...own, ...state }) }
}
