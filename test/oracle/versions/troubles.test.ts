import { describe, expect, test } from 'vitest'
import { isNewer } from '../../../lib/host/keepalived-conf/version.ts'
import { findLogErrors } from '../../../lib/host/log/parse/errors.ts'
import { healthChecks } from './health-checks.ts'
import { linesOf, scenesOf, versions } from './logs.ts'
import type { Who } from './scene.ts'
import { scenes } from './scenes/index.ts'

const hosts = ['d1', 'd2', 'x'] as const
type Troubles = Readonly<Partial<Record<Who, string>>>

/** The same trouble on both directors. */
const both = (id: string): Troubles => ({ d1: id, d2: id })

/** The troubles at the end of each scene, for all versions. Scenes that are not in the table have none. */
const troubles: Readonly<Record<string, Troubles>> = {
  'advert-int': both('advert-int-differs'),
  'advert-int-v3': { d2: 'advert-int-changed' },
  'auth-pass': both('passwords-differ'),
  'auth-type': both('authentication-differs'),
  'child-killed': { d1: 'child-died' },
  'config-missing': { d1: 'config-missing' },
  'config-missing-brace': { d1: 'config-braces' },
  'config-unknown-keyword': { d1: 'config-error' },
  'hmac-missing': { d1: 'signature-missing', d2: 'advert-too-long' },
  'hmac-no-active-key': { d1: 'signature-missing', d2: 'signing-off' },
  'hmac-other-key': both('signature-invalid'),
  'hmac-short-key': { d1: 'signature-missing', d2: 'signing-off' },
  'hmac-unknown-id': both('signing-key-unknown'),
  'interface-missing': { d1: 'gave-up, config-error' },
  'link-down': { d1: 'link-down' },
  'peer-unknown': { d2: 'peer-unknown' },
  'script-fails': { d1: 'script-failed' },
  'script-missing': both('script-disabled'),
  'script-times-out': { d1: 'script-failed' },
  'script-weight': { d1: 'script-failed' },
  'short-packet': both('advert-refused'),
  'started-twice': { d1: 'already-running' },
  'stranger-with-password': { ...both('authentication-differs'), x: 'authentication-differs' },
  ttl: { d1: 'two-masters', d2: 'advert-ttl' },
  'ttl-range': { d1: 'two-masters', d2: 'advert-ttl' },
  'two-owners': { d1: 'two-owners' },
  version: both('version-differs'),
  'vip-removed': { d1: 'vip-removed' },
}

/** Until 2.3.2 keepalived refuses adverts with other VIPs, and removes the pid files of a keepalived that was killed. */
const before233: typeof troubles = {
  'killed-and-started': { d1: 'unclean-end' },
  'stranger-between': { ...both('vrid-taken'), x: 'vrid-taken' },
  'stranger-higher': { ...both('vrid-taken'), x: 'vrid-taken' },
  'stranger-lower': { ...both('vrid-taken'), x: 'vrid-taken' },
  'vip-counts': both('vrid-taken'),
  vips: both('vrid-taken'),
}

/** Since then it accepts them: the host with the lower priority is BACKUP. */
const since233: typeof troubles = {
  'stranger-between': { x: 'other-vips' },
  'stranger-higher': both('other-vips'),
  'stranger-lower': { x: 'other-vips' },
  'vip-counts': { d2: 'other-vips' },
  vips: { d2: 'other-vips' },
}

/** What only one recording shows. Chance decides which of two owners notices the other, and how often two MASTERs meet. */
const oddities: Readonly<Record<string, typeof troubles>> = {
  '2.0.19': {
    ttl: { d2: 'advert-ttl' },
    'two-owners': { d2: 'two-owners' },
    'unicast-and-multicast': { d2: 'cast-differs' },
  },
  '2.1.5': { 'config-missing-brace': { d1: 'config-braces, child-died' } },
  '2.2.4': { 'two-owners': { d2: 'two-owners' } },
  '2.2.8': { 'ttl-range': { d2: 'advert-ttl' } },
}

/** Lines with such words report a fault. */
const alarming =
  /error|fail|invalid|mismatch|wrong|unable|can(?:no|')t|refus|disabl|not found|missing|unknown/i

/** These do not, or another line reports the same. */
const harmless = [
  /^Script `\S+` now returning/,
  // The next line is `Removing service`.
  /^\w+_CHECK on service \S+ failed after/,
  // With VRRP version 3 keepalived then uses the interval of the MASTER, and logs that too.
  /^\(VI_1\) advertisement interval mismatch ours =/,
  // check_keepalived_config reports it.
  /^\(VI_1\) auth_hmac cannot be combined with authentication/,
  // The guest of the lab has no such database.
  /^Unable to load magic database/,
  // The date of a build from the source.
  /^St\w+ Keepalived v\S+ \(unknown\)$/,
  // 2.1.5 reads freed memory, crashes, and asks for a bug report.
  /^(?:Unknown keyword '[^']*'$|A failure to provide|--disable-)/,
]

describe.each(versions)('the log of keepalived %s', version => {
  const expected = {
    ...troubles,
    ...(isNewer('2.3.3', version) ? before233 : since233),
    ...oddities[version],
  }

  test('contains all scenes', () => {
    const known = Object.keys(scenes).filter(name => !isNewer(scenes[name]?.since, version))
    expect(scenesOf(version).toSorted()).toEqual([...known, ...Object.keys(healthChecks)].toSorted())
  })

  test.each(scenesOf(version))('%s', scene => {
    // A refusal that is over may leave no line. It has not come again for a minute.
    const later = /^(?:repaired|password-renewed)/.test(scene) ? 60 : 0
    expect(troublesOf(version, scene, later)).toEqual(expected[scene] ?? {})
  })

  test.each(['advert-int', 'auth-pass', 'auth-type', 'version'])(
    'ten minutes after the last line: %s',
    scene => {
      // Before 2.3.3 keepalived logs each advert that it refuses. Since then it logs only the first ones.
      expect(troublesOf(version, scene, 600)).toEqual(isNewer('2.3.3', version) ? {} : expected[scene])
    },
  )

  test('has no alarming line that we do not know', () => {
    const lines = scenesOf(version).flatMap(scene => hosts.flatMap(host => linesOf(version, scene, host)))
    const unknown = [...new Map(lines.map(line => [line.text, line])).values()].filter(
      line =>
        alarming.test(line.text) &&
        !harmless.some(each => each.test(line.text)) &&
        findLogErrors([line]).length === 0,
    )
    expect(unknown.map(({ text }) => text)).toEqual([])
  })
})

/** The ids of the troubles in the log of each host, some seconds after its last line. */
function troublesOf(version: string, scene: string, later: number): Troubles {
  const logs = hosts.map(host => [host, linesOf(version, scene, host)] as const)
  const now = Math.max(...logs.map(([, lines]) => lines.at(-1)?.time ?? 0)) + later * 1000
  const found = logs.map(
    ([host, lines]) => [host, findLogErrors(lines, { now }).map(({ id }) => id)] as const,
  )
  return Object.fromEntries(
    found.flatMap(([host, ids]) => (ids.length === 0 ? [] : [[host, ids.join(', ')]])),
  )
}
