import { say } from '@lvs/plugin/text'
import { daemon, elsewhere, fix, inspect, runAfter } from '#findings/action.ts'
import { hostAt } from '#findings/phrase.ts'
import type { LogErrorKind } from './error-kind.ts'
import { from, instanceLinePattern, sender, thisDirector } from './instance-line.ts'
import { compareFiles, findSender, orOtherCluster, rejection, rejectsAdverts } from './rejection-errors.ts'
import { untilReload } from './reloads.ts'

const check = inspect('Check auth_hmac', daemon.lint)
const compare = compareFiles('Compare auth_hmac of both directors')
const compareClocks = [
  inspect('Compare the clocks of both directors', 'chronyc tracking'),
  inspect('Without chrony, use timedatectl'),
]

/** True if an advert is longer than expected by the 28 bytes of a signature. */
function isSigned([length, expected]: readonly (string | undefined)[]): boolean {
  return Number(length) - Number(expected) === 28
}

/**
 * Log messages about auth_hmac. keepalived 2.4.0 writes MAC instead of HMAC. `text` and `hint` get the groups of the pattern,
 * and instanceLinePattern() adds the name of the instance as the first one. `rejection` makes an error critical, and lets it
 * last while the adverts are rejected. `explainedBy` hides an error beside another one about the same instance.
 */
export const hmacErrors: readonly LogErrorKind[] = [
  {
    id: 'signing-off',
    state: 'critical',
    ...untilReload,
    patterns: [
      instanceLinePattern(String.raw`auth_hmac active_key (\d+) is not defined, disabling extension`),
    ],
    text: (name, key) =>
      `${name} does not sign its adverts: active_key ${key === '0' ? 'is missing' : `${key} has no valid key`}`,
    hint: [check],
  },
  {
    id: 'signing-key-refused',
    state: 'warning',
    ...untilReload,
    patterns: [/^\((?:.{1,200}: )?Line (\d+)\) \(([^()\s]{1,200})\) auth_hmac (?<said>.{1,200})/],
    text: (line, name, what) => `keepalived reports an error in auth_hmac of ${name}, line ${line}: ${what}`,
    hint: [check],
    subject: (_, name = '') => name,
    keepsFirst: true,
    explainedBy: { 'signing-off': 'same' },
  },
  {
    id: 'signature-missing',
    ...rejection,
    patterns: [instanceLinePattern(`missing authentication trailer from ${sender}`)],
    text: (name, address) => say`${rejectsAdverts(name, address)}: they are not signed with auth_hmac`,
    hint: (_, address) => [compare, orOtherCluster(address)],
  },
  {
    id: 'advert-too-long',
    ...rejection,
    patterns: [instanceLinePattern(String.raw`vrrp packet${from} too long, length (\d+) and expect (\d+)`)],
    text: (name, address, ...lengths) =>
      isSigned(lengths)
        ? say`${rejectsAdverts(name, address)}: they are signed with auth_hmac, but ${thisDirector} does not use it`
        : say`${rejectsAdverts(name, address)}: they are too long`,
    hint: (_, address, ...lengths) =>
      isSigned(lengths) ? [compare, orOtherCluster(address)] : findSender(address),
    explainedBy: { 'signing-off': 'same' },
  },
  {
    id: 'signature-invalid',
    ...rejection,
    patterns: [
      instanceLinePattern(`invalid authentication H?MAC from ${sender}`),
      instanceLinePattern(`malformed authentication trailer from ${sender}`),
    ],
    text: (name, address) =>
      say`${rejectsAdverts(name, address)}: the key of auth_hmac differs, or the version of keepalived`,
    hint: [
      compare,
      inspect('Versions before 2.4.2 do not understand later ones', daemon.inFiles('keepalived --version')),
    ],
  },
  {
    id: 'signing-key-unknown',
    ...rejection,
    patterns: [instanceLinePattern(String.raw`unknown authentication key id (\d+) from ${sender}`)],
    text: (name, key = '', address) =>
      say`${rejectsAdverts(name, address)}: they are signed with key ${key}, which is missing from auth_hmac here`,
    hint: (_, key) => [fix(`Add key ${key} to auth_hmac on this director`), compare],
  },
  {
    id: 'clocks-differ',
    ...rejection,
    patterns: [
      instanceLinePattern(
        String.raw`stale authentication trailer from ${sender}, clock skew -?(\d+) sec exceeds window (\d+) sec`,
      ),
    ],
    text: (name, address, skew = '', window = '') =>
      say`${rejectsAdverts(name, address)}: the clocks differ by ${skew} s, but auth_hmac allows ${window} s`,
    // The sender may still use the time from before the correction.
    hint: (_, address) => [
      ...compareClocks,
      elsewhere(fix(`If they agree, reload keepalived on ${address}`)),
    ],
  },
  {
    id: 'clocks-drift',
    state: 'warning',
    patterns: [
      instanceLinePattern(
        String.raw`authentication clock skew -?(\d+) sec from ${sender} approaching window (\d+) sec`,
      ),
    ],
    text: (name = '', skew = '', address = '', window = '') =>
      say`the clock of ${hostAt(address)} differs by ${skew} s: above ${window} s, ${name} rejects its adverts`,
    hint: compareClocks,
    explainedBy: { 'clocks-differ': 'same' },
  },
  {
    id: 'advert-repeated',
    ...rejection,
    patterns: [instanceLinePattern(`replayed authentication trailer from ${sender}`)],
    text: (name, address) =>
      say`${rejectsAdverts(name, address)}: its clock was set back, or somebody repeats old adverts`,
    // A reload makes this director forget the newest advert that it has seen.
    hint: [
      inspect('Check whether the clock of the sender was set back', 'chronyc tracking'),
      runAfter('If it was,', daemon.reload),
    ],
  },
]
