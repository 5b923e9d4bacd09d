import { describeAge } from '../../../core/days.ts'
import { count, joinWords, plural } from '../../../core/text.ts'
import type { Cluster } from '../../model/cluster.ts'
import type { Origin } from '../../wire/look.ts'

/** Remarks about the directors whose present configuration the check has not seen. */
export function describeOrigins(origins: readonly Origin[] = []): string[] {
  return [...origins.flatMap(origin => describeOrigin(origin) ?? []), ...describeMissing(origins)]
}

function describeMissing(origins: readonly Origin[]): string[] {
  if (origins[0]?.isAlone)
    return ['only one director is known: name the others too, so that they are checked']
  const strangers = [...new Set(origins.flatMap(each => each.strangers ?? []))]
  return strangers.length === 0
    ? []
    : [
        `no known director has the unicast ${plural(strangers.length, 'peer', 'peers')} ${joinWords(strangers)}`,
      ]
}

function describeOrigin({ host, from, file, loaded, age = 0, silence }: Origin): string | undefined {
  const earlier = `is ${describeAge(age)} old`
  if (from === 'nothing')
    return `the configuration of ${host} is unknown, so its VIPs and services may be missing`
  if (from === 'copy')
    return `the copy ${file} stands in for ${host}, which does not describe itself: ${silence}`
  if (loaded !== 'no')
    return from === 'director' ? undefined : `the last known description of ${host} ${earlier}`
  const effect = from === 'director' ? 'but only this file is known' : `so its description ${earlier}`
  return `keepalived on ${host} has not loaded the last change of ${file}, ${effect}`
}

/** The sentence of `--configuration` if nothing is wrong. */
export function describeAgreement({ directors, vips, services }: Cluster): string {
  const names = joinWords(directors.map(({ name }) => name))
  const content = `${count(vips.length, 'VIP')} and ${count(services.length, 'service')}`
  return directors.every(({ isCompared }) => isCompared)
    ? `${names} fit together, with ${content}`
    : `${names} ${plural(directors.length, 'has', 'have')} ${content}`
}
