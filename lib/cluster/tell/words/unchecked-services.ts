/** Sentences for a run that knows VIPs, but no service behind them. */

import { formatEndpoint } from '../../../core/endpoint.ts'
import { shortenKey } from '../../../core/service.ts'
import { quoteWord } from '../../../core/shell-word.ts'
import { joinWords, plural, withVerb } from '../../../core/text.ts'
import type { Graph } from '../../diagnose/graph.ts'
import { suggestQuestion, whyUnasked } from '../../site/questions.ts'
import type { Look } from '../../wire/look.ts'
import { nameService } from './consequences.ts'

function lacksServices({ layout, reports, isOnlyConfiguration }: Look): boolean {
  return (
    isOnlyConfiguration === undefined &&
    layout.directors.length > 0 &&
    layout.vips.length > 0 &&
    layout.services.length === 0 &&
    reports.every(({ check }) => check !== 'check_vip_service')
  )
}

/** The end of a sentence that says that all is well; undefined if the run knows services. */
export function describeLack(facts: Look): string | undefined {
  if (!lacksServices(facts)) return undefined
  const seen = facts.views
    .flatMap(({ services = [] }) => services)
    .flatMap(({ key, socket }) => (socket === 'open' || socket === 'VIP only' ? shortenKey(key) : []))
  if (seen.length === 0) return ', but no service was checked'
  return `, and ${withVerb([...new Set(seen)], 'is', 'are', 3)} open, but no request was sent`
}

/** How to add a service, each a sentence. */
export function adviseOnServices(facts: Look, { holders }: Graph): string[] {
  const { layout, views, origins = [] } = facts
  if (!lacksServices(facts)) return []
  if (layout.isOneHost) {
    const example = quoteWord(formatEndpoint(layout.vips[0] ?? '', 80))
    return views.some(({ services }) => services !== undefined)
      ? []
      : [
          `to check a service on this host, name its port: lvs-checks check_lvs_realserver --local-service ${example}`,
        ]
  }
  const known = origins.filter(({ from }) => from === 'director')
  const ports = [...new Set(known.flatMap(({ ports = [] }) => ports))]
  const [holder, ...others] = known.filter(({ host }) => holders.isActive(host))
  // Only the user knows whether clients need such a port.
  const missing =
    others.length > 0 ? [] : ports.filter(port => holder !== undefined && !holder.ports?.includes(port))
  const offering = known.flatMap(({ host, ports = [] }) =>
    ports.some(port => missing.includes(port)) ? host : [],
  )
  const example = formatEndpoint(layout.vips[0] ?? '', missing[0] ?? ports[0] ?? 80)
  const names = `${plural(missing.length, 'port', 'ports')} ${joinWords(missing.map(String))}`
  return [
    ...(missing.length === 0
      ? []
      : [
          `${withVerb(offering, 'listens', 'listen', 3)} on ${names}, but ${holder?.host} has the VIP and does not`,
        ]),
    `to check a service, name it in a site file: services: { "${example}": {} }. lvs-checks init writes such a file`,
  ]
}

/** One sentence for each reason why UDP services got no request, with the way out. */
export function describeUnasked({ layout, isOnlyConfiguration }: Look): string[] {
  if (isOnlyConfiguration) return []
  return [...Map.groupBy(layout.services, ({ unasked }) => unasked)].flatMap(([why, own]) => {
    if (why === undefined) return []
    const names: string[] = own.map(nameService)
    const remedy: string = why === 'older agent' ? 'Update the package there, or name' : 'Name'
    const example: string = `services: { ${suggestQuestion(names[0] ?? '')} }`
    return `not checked: ${joinWords(names, 3)}, because ${whyUnasked[why]}. ${remedy} a question in the site file: ${example}`
  })
}
