/** Finds in keepalived's log when real servers were added or removed, and which health check caused each removal. */

import { clean, shorten } from '@lvs/plugin/text'
import { getOwn } from '#data/own-property.ts'
import type { LoggedCause, LogLine, ServerChange } from './event.ts'

/**
 * Matches the line that adds or removes a real server.
 * With inhibit_on_failure, keepalived disables a real server instead of removing it.
 */
const change = /^(Adding|Enabling|Removing|Disabling) service (\S+) (?:to|of|from) VS (.+)$/

const server = String.raw`(?<server>\[[^\]\s]{1,60}\][\w:]{0,20})`

/**
 * Patterns for the last line of a health check that has failed.
 * They do not capture the command of a MISC_CHECK, which may contain a password.
 */
const failedChecks: readonly RegExp[] = [
  String.raw`^(?<check>[A-Z]{3,4}[_ ]CHECK) on service ${server}(?: of \S{1,80})? failed`,
  String.raw`^(?<check>Misc) check for \[${server} VS .{1,1500}\] (?:failed|(?<why>timed out))[^()\]]{0,40}(?:\((?<how>[^()]{1,60})\))?\.$`,
  String.raw`^(?<check>DNS_CHECK) \(${server}\) (?!.{0,60}success)(?<why>[^.]{1,60})`,
  `^(?<check>SMTP_CHECK) (?<why>[A-Za-z ]{1,60}?) (?:to |from )?server ${server}`,
  // keepalived 1.x names neither the kind of check, nor the port of a MISC_CHECK.
  `^(?<check>Check) on service ${server} failed`,
  String.raw`^(?<check>Misc) check to ${server} for \[.{1,1500}\] (?:failed|(?<why>timed out))`,
].map(each => new RegExp(each))

/** Patterns for the reason of a failed request, which keepalived logs with checker_log_all_failures. */
const reasons: readonly RegExp[] = [
  String.raw`^(?<why>(?:Timeout|Error|Connection|Read|Cannot|SSL|HTTP status|HTTP/SSL|MD5|Regex)[\w ,/-]{1,60}?)(?: to| with| from)? {1,2}server ${server}`,
  `^(?:TCP|UDP|ICMP) connection to (?:address )?${server} (?<why>timeout|timedout|failed)`,
].map(each => new RegExp(each))

const plainReasons: Readonly<Record<string, string>> = {
  failed: 'the connection failed',
  timedout: 'timeout',
  'HTTP status code error': 'unexpected HTTP status',
  'MD5 digest error': 'unexpected digest',
  'Timeout HTTP read': 'timeout of the answer',
  'Timeout WEB read': 'timeout of the answer',
}

/** Maximum milliseconds between a failed health check and the removal. keepalived removes the real server at once. */
const atOnce = 1_500
const maxServers = 10_000

/** Real servers that keepalived added to its table or removed from it. */
export function findServerChanges(lines: readonly LogLine[]): readonly ServerChange[] {
  const failed = new Map<string, { readonly time: number; readonly check?: string; readonly why?: string }>()
  return lines.flatMap(({ source, text, time = 0 }): ServerChange[] => {
    if (source !== 'keepalived') return []
    const recent = (name: string) =>
      time - (failed.get(name)?.time ?? 0) <= atOnce ? failed.get(name) : undefined
    const [, verb, name, virtualServer] = change.exec(text) ?? []
    if (name !== undefined && virtualServer !== undefined) {
      const isRemoval = verb === 'Removing' || verb === 'Disabling'
      const { check, why } =
        (isRemoval && (recent(name) ?? recent(name.slice(0, name.indexOf(']') + 1)))) || {}
      const cause = check === undefined ? undefined : describe(check, why)
      return [{ time, isRemoval, server: name, virtualServer: virtualServer.trim(), ...(cause && { cause }) }]
    }
    const { server: of, check, why, how } = readFailure(text) ?? {}
    if (failed.size >= maxServers) failed.clear()
    if (of !== undefined) failed.set(of, { time, check, why: why ?? how ?? recent(of)?.why })
    return []
  })
}

function readFailure(text: string): Readonly<Record<string, string | undefined>> | undefined {
  if (!text.includes('[')) return undefined
  return [...failedChecks, ...reasons]
    .values()
    .map(pattern => pattern.exec(text)?.groups)
    .find(groups => groups !== undefined)
}

/** Describes a failed health check as a cause. keepalived logs both HTTP_GET and SSL_GET as HTTP_CHECK. */
function describe(check: string, why: string | undefined): LoggedCause {
  const name =
    { Check: 'health check', Misc: 'MISC_CHECK', HTTP_CHECK: 'HTTP check', 'ICMP CHECK': 'PING_CHECK' }[
      check
    ] ?? check
  const plain = why && (getOwn(plainReasons, why) ?? why)
  const detail = plain && shorten(clean(plain.replace(/^[A-Z](?=[a-z])/, first => first.toLowerCase())), 80)
  return { kind: 'health check', text: `its ${name} failed`, name, detail }
}
