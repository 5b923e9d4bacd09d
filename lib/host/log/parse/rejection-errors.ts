import { type Phrase, say } from '@lvs/plugin/text'
import { type Action, elsewhere, fix, inspect } from '#findings/action.ts'
import { hostAt } from '#findings/phrase.ts'
import type { LogAction, LogErrorKind } from './error-kind.ts'
import { from, instanceLinePattern, instanceName, sender } from './instance-line.ts'
import { newConfiguration } from './reloads.ts'
import { aboutInstance, aboutInterface } from './subjects.ts'

function listen(text: string): LogAction {
  return ({ device }) => inspect(text, `tcpdump -nn -v -c 20 -i ${device} ip proto 112 or ip6 proto 112`)
}

/** Returns the action that compares the files of two directors. */
export function compareFiles(text: string): Action {
  return { ...inspect(text, 'check_keepalived_config --peer FILE'), isComparison: true }
}

/**
 * Returns the hint to search for another cluster with the same VRID.
 * keepalived reports only the first difference, and adverts of another cluster can differ before their VIPs are compared.
 */
export function orOtherCluster(address: string | undefined): LogAction {
  return address === undefined
    ? listen('If both directors agree, find the other cluster with this virtual_router_id')
    : listen(`If ${address} is not the other director, find out who uses this virtual_router_id`)
}

export function compareOrFind(address: string | undefined): LogAction[] {
  return [compareFiles('Compare both directors'), orOtherCluster(address)]
}

export function findSender(address: string | undefined): LogAction[] {
  return [listen(address === undefined ? 'Find the sender' : `Look at the packets of ${address}`)]
}

/** Returns ` from 192.0.2.3` if the line contains the sender. */
export function fromSender(address: string | undefined): Phrase {
  return address === undefined ? '' : say` from ${hostAt(address)}`
}

/** Returns the phrase `VI_1 rejects adverts from 192.0.2.3`. Some lines contain neither the name of the instance nor the sender. */
export function rejectsAdverts(name: string | undefined, address: string | undefined): Phrase {
  return say`${name || 'a VRRP instance'} rejects adverts${fromSender(address)}`
}

/**
 * Matches a line that ends a rejection: keepalived loads its configuration, or accepts an advert of the same sender. A
 * change of role ends nothing: an instance that rejects the adverts of the other director becomes MASTER, and one that
 * rejects those of another cluster changes its role often.
 */
const accepted = new RegExp(
  `${newConfiguration.source}|^${instanceName} (?:Master r|R)eceived advert from ${sender} with `,
)
/** The common keys of a rejection. With `lasts: 'rejected'`, it is a state that lasts as long as such adverts arrive. */
export const rejection = { state: 'critical', lasts: 'rejected', endedBy: accepted } as const

const authentication: Readonly<Record<string, string>> = { '0': 'none', '1': 'PASS', '2': 'AH' }

/** These log errors name the reason for which keepalived rejects a packet. */
const preciseCauses = [
  'vrid-taken',
  'passwords-differ',
  'authentication-differs',
  'advert-int-differs',
  'version-differs',
  'advert-ttl',
]

/**
 * Log messages that a director rejects the adverts of another one, so that both become MASTER.
 * keepalived reports only the first difference. `text` and `hint` get the groups of the pattern: first the instance, and the
 * sender where `from` or `sender` stands. An empty group `()` takes the place of a value that an older message lacks.
 */
export const rejectionErrors: readonly LogErrorKind[] = [
  {
    id: 'vrid-taken',
    ...rejection,
    patterns: [
      instanceLinePattern('ip address associated with VRID(?: \\d+)? not present in MASTER advert'),
      instanceLinePattern(String.raw`receiv\w+ an (?:unexpected|invalid) ip number count \d+, expected \d+`),
      /^()(?:receive an invalid ip number count|ip address associated with VRID|one or more VIP associated with VRID)/,
    ],
    text: name =>
      say`${rejectsAdverts(name, undefined)} with its VRID but other VIPs: another cluster uses this virtual_router_id, or virtual_ipaddress differs between the directors`,
    hint: compareOrFind(undefined),
  },
  {
    id: 'passwords-differ',
    ...rejection,
    patterns: [
      instanceLinePattern(String.raw`receiv\w+ an invalid passwd${from}`),
      instanceLinePattern('IPSEC-AH : invalid IPSEC HMAC-MD5 value'),
      /^()receive an invalid passwd/,
    ],
    text: (name, address) => say`${rejectsAdverts(name, address)}: auth_pass differs`,
    hint: (_, address) => [
      elsewhere(fix('Use the same auth_pass on both directors, at most 8 characters')),
      orOtherCluster(address),
    ],
  },
  {
    id: 'authentication-differs',
    ...rejection,
    patterns: [
      instanceLinePattern(String.raw`receiv\w+ a (\d+) auth${from}, expecting (\d+)`),
      instanceLinePattern(
        `(?:Received AH header but auth type not AH|No AH header but auth type is AH)()${from}`,
      ),
      instanceLinePattern(String.raw`Invalid auth type()${from}: \d+`),
      /^()receive a (\d+) auth(), expecting (\d+)/,
    ],
    text: (name, received, address, expected) =>
      received === undefined || expected === undefined
        ? say`${rejectsAdverts(name, address)}: auth_type differs`
        : say`${rejectsAdverts(name, address)}: auth_type ${authentication[received] ?? received}, expected ${authentication[expected] ?? expected}`,
    hint: (_, __, address) => compareOrFind(address),
  },
  {
    id: 'advert-int-differs',
    ...rejection,
    patterns: [
      instanceLinePattern(
        String.raw`advertisement interval mismatch(?: with ${sender})? mine ?= ?(\d+)(?: sec)? (?:rcv'd|rcved) ?= ?(\d+)`,
      ),
    ],
    text: (name, address, expected = '', received = '') =>
      say`${rejectsAdverts(name, address)}: advert_int ${received}, expected ${expected}`,
    hint: (_, address) => compareOrFind(address),
  },
  {
    id: 'version-differs',
    ...rejection,
    patterns: [
      instanceLinePattern(
        String.raw`(?:wrong|invalid) (?:VRRP )?version${from}\. Received (\d+) and expect (\d+)`,
      ),
      /^()invalid version()\. (\d+) and expect (\d+)/,
    ],
    text: (name, address, received = '', expected = '') =>
      say`${rejectsAdverts(name, address)}: VRRP version ${received}, expected version ${expected}`,
    hint: (_, address) => compareOrFind(address),
  },
  {
    id: 'advert-ttl',
    ...rejection,
    patterns: [
      instanceLinePattern(
        String.raw`(?:invalid|wrong) (?:TTL|ttl)(?:/HL)?${from}\. Received (\d+) and expect (\d+)`,
      ),
      /^()invalid ttl()\. (\d+) and expect (\d+)/,
    ],
    text: describeTtl,
    hint: (_, address) => findSender(address),
  },
  {
    id: 'advert-ttl',
    ...rejection,
    // The range is min_ttl and max_ttl of the unicast_peer.
    patterns: [instanceLinePattern(String.raw`TTL/HL (\d+)${from} not in range \[?(\d+)(?: -|,) (\d+)`)],
    text: (name, received, address, min, max) => describeTtl(name, address, received, `${min} to ${max}`),
    hint: (_, __, address) => findSender(address),
  },
  {
    id: 'peer-unknown',
    ...rejection,
    patterns: [instanceLinePattern(`unicast source address ${sender} not a unicast peer`)],
    text: (name, address) => say`${rejectsAdverts(name, address)}: this address is missing from unicast_peer`,
    hint: [fix('Add the unicast_src_ip of the other director to unicast_peer')],
    subject: (name, address) => `${name} ${address}`,
  },
  {
    id: 'cast-differs',
    ...rejection,
    patterns: [
      instanceLinePattern(
        String.raw`Expected (\w{2,5})icast packet but received (\w{2,5})icast packet${from}`,
      ),
    ],
    text: (name, expected = '', received = '', address) =>
      say`${rejectsAdverts(name, address)}: ${received}icast, expected ${expected}icast`,
    hint: [elsewhere(fix('Use unicast_peer on both directors or on neither'))],
  },
  {
    id: 'advert-refused',
    ...rejection,
    state: 'warning',
    patterns: [
      /^bogus VRRP packet received on (\S{1,40})/,
      instanceLinePattern(
        String.raw`((?:vrrp packet|Invalid packet type|ip_tot_len mismatch against received length|Invalid VRRPv\d checksum)${from}.{0,200})`,
      ),
      instanceLinePattern(String.raw`(IPSEC-AH : sequence number \d+ already processed)`),
      /^()(IPv[46] VRRP packet .{0,40}too short.{0,80}|IPSEC AH : invalid IPSEC SPI value)/,
    ],
    text: (one, what) =>
      what === undefined
        ? `keepalived rejects VRRP packets on ${one}`
        : `${one === '' ? 'keepalived' : one} rejects VRRP packets: ${what}`,
    hint: findSender(undefined),
    // The name of an instance contains no blank.
    subject: (one = '', what) => (what === undefined ? `interface ${one}` : one),
    about: subject => {
      const [, device] = subject.split(' ')
      return device === undefined ? aboutInstance(subject) : aboutInterface(device)
    },
    explainedBy: Object.fromEntries(preciseCauses.map(id => [id, '*' as const])),
  },
]

function describeTtl(name?: string, address?: string, received = '', expected = ''): Phrase {
  return say`${rejectsAdverts(name, address)}: TTL ${received}, expected ${expected}. A router or firewall has probably changed it`
}
