/** Formats changed and differing settings as text and as JSON. */

import { omission, type SettingKind } from '@lvs/host/data'
import { joinWords, shorten } from '@lvs/plugin/text'
import type { SectionDifference, SettingChange } from '#wire/settings/pack.ts'
import { readMarkedTime, withoutChecksum } from '#wire/settings/values.ts'
import { formatTime } from '../time.ts'
import type { OnHosts } from './changes.ts'

/** If two snapshots are at most this far apart, the time of the second one is exact enough for a change. */
const maxBlurMs: number = 150_000

/**
 * Describes a change: `changed at 03:12, on lvs1: MTU of eth0 from 1500 to 1400`. It has happened between the snapshots `from`
 * and `until`, and `loaded` is the time of its reload, if that is known. slice(0, -3) cuts the seconds off a time.
 */
export function describeChange({ loaded, ...change }: OnHosts<SettingChange>, now: number): string {
  const { from, until, hosts } = change
  const isExact: boolean = loaded !== undefined || until - from <= maxBlurMs
  const time: string = isExact
    ? `at ${formatTime(loaded ?? until, now).slice(0, -3)}`
    : describeSpan(change, now)
  return `changed ${time}, on ${joinWords(hosts, 3)}: ${describeEdit(change, now)}`
}

export function describePending(difference: OnHosts<SectionDifference>, now: number): string {
  return `changed, but not reloaded, on ${joinWords(difference.hosts, 3)}: ${describeEdit(difference, now)}`
}

/** Describes the period of a change in whole minutes, or with seconds if both times are in the same minute. */
export function describeSpan({ from, until }: Pick<SettingChange, 'from' | 'until'>, now: number): string {
  const end: number | undefined = Math.floor(from / 60_000) === Math.floor(until / 60_000) ? undefined : -3
  return `between ${formatTime(from, now).slice(0, end)} and ${formatTime(until, from).slice(0, end)}`
}

/**
 * Describes an edit: `lb_kind of 192.0.2.10:80 from DR to NAT (keepalived.conf:31, reloaded at 03:11:40)`. Two values may print
 * the same, because their hidden or secret part only appears as a checksum. `within` has the enclosing blocks.
 */
export function describeEdit(change: SectionDifference & Pick<SettingChange, 'loaded'>, now: number): string {
  const { name, within, loaded } = change
  const [before, after] = [change.before, change.after].map(each => formatValue(each, now))
  const source: string = describeSource(
    change,
    loaded === undefined ? [] : [`reloaded at ${formatTime(loaded, now)}`],
  )
  if (before === undefined) return `${nameSetting(change, after)} was added${source}`
  if (after === undefined) return `${nameSetting(change, before)} was removed${source}`
  // `start` and `state` are settings of a program, whose name is in `within`.
  if (name === 'start') return `${within.join()} was started again at ${after}`
  if (change.kind === 'program' && name === 'state')
    return `${within.join()} ${after === 'stopped' ? 'has stopped' : 'runs again'}`
  if (before === after) return `${nameSetting(change, after)} has another value${source}`
  return `${nameSetting(change)} from ${before || 'nothing'} to ${after || 'nothing'}${source}`
}

/** Describes how two hosts differ: `MTU of eth0 is 1400 on lvs2, but 1500 on lvs1`. `first` is the host with the value `before`. */
export function describeDifference(
  difference: SectionDifference,
  first: string,
  second: string,
  now: number,
): string {
  const [before, after] = [difference.before, difference.after].map(each => formatValue(each, now))
  const source: string = describeSource(difference)
  if (before === undefined)
    return `${nameSetting(difference, after)} exists on ${second}, but not on ${first}${source}`
  if (after === undefined)
    return `${nameSetting(difference, before)} is missing on ${second}, but exists on ${first}${source}`
  if (before === after)
    return `${nameSetting(difference, after)} differs between ${second} and ${first}${source}`
  return `${nameSetting(difference)} is ${after || 'empty'} on ${second}, but ${before || 'empty'} on ${first}${source}`
}

/** Converts a difference for the JSON output. */
export function publishDifference(difference: SectionDifference & Partial<SettingChange>): object {
  const write = (value: string | undefined) =>
    value && (writeTime(readMarkedTime(value)) ?? withoutChecksum(value))
  const { name, within, before, after, from, until, loaded } = difference
  return {
    ...difference,
    ...{ name: write(name), within: within.map(write), before: write(before), after: write(after) },
    ...{ from: writeTime(from), until: writeTime(until), loaded: writeTime(loaded) },
  }
}

/** Formats a value for people: a value that is marked as a time becomes a time, and any other loses its checksum. */
function formatValue(value: string | undefined, now?: number): string | undefined {
  if (value === undefined) return undefined
  const time: number | undefined = readMarkedTime(value)
  return time === undefined ? shorten(withoutChecksum(value), 150) : formatTime(time, now)
}

/** Returns the chain, such as `iptables INPUT`, if one side lacks a firewall rule. */
export function findChain({ kind, name, before, after }: SectionDifference): string | undefined {
  return kind === 'filter' && !(before && after) ? /^(.*) rule$/.exec(name)?.[1] : undefined
}

function nameSetting(difference: SectionDifference, value: string = ''): string {
  const { name, within } = difference
  // iptables appends this default to each REJECT rule, so it is omitted.
  if (findChain(difference))
    return `the rule "${value.replace(/ --reject-with icmp6?-port-unreachable/, '')}"`
  // `omission` stands for a value that is completely hidden.
  const own: string = value === '' || value === omission ? name : `${name} ${value}`
  // The outermost blocks say most: a virtual server and its real server, or a website and its location.
  const blocks: string[] = within.slice(0, 2).toReversed()
  return withoutChecksum(blocks.length === 0 ? own : `${own} of ${blocks.join(' in ')}`)
}

const sources: Partial<Record<SettingKind, string>> = { ipvs: 'IPVS table', name: 'DNS' }

/** Returns where a setting is, in brackets: its file and line (`place`), or else its source, or else its firewall chain. */
function describeSource(difference: SectionDifference, more: readonly string[] = []): string {
  const { kind, place } = difference
  const parts: string[] = [
    place?.replace(/^\/etc\/(?:keepalived|haproxy|nginx)\//, '') ??
      sources[kind] ??
      findChain(difference) ??
      [],
    more,
  ].flat()
  return parts.length === 0 ? '' : ` (${parts.join(', ')})`
}

/** Writes a time as JSON output has it: in ISO 8601. */
export function writeTime(time: number | undefined): string | undefined {
  return time === undefined ? undefined : new Date(time).toISOString()
}

/** Returns the name of a section of settings for the output. The stored name `packet filter` is an id, and cannot change. */
export function formatSection(name: string): string {
  return name === 'packet filter' ? 'firewall' : name
}
