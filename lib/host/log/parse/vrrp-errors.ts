import { type Phrase, say } from '@lvs/plugin/text'
import { daemon, elsewhere, fix, inspect } from '#findings/action.ts'
import { hostAt } from '#findings/phrase.ts'
import type { LogErrorKind } from './error-kind.ts'
import { from, instanceLinePattern, instanceName, sender, thisDirector } from './instance-line.ts'
import { compareOrFind, fromSender } from './rejection-errors.ts'
import { newConfiguration } from './reloads.ts'
import { aboutVip } from './subjects.ts'

/** Matches a line after which another director may be MASTER. It ends `other-vips`. */
const otherMaster = new RegExp(
  `${newConfiguration.source}|^${instanceName} (?:Entering|master changed from ${sender} to) `,
)
/** Matches a line that ends `two-owners`, the conflict of two directors with priority 255. */
const onlyOwner = new RegExp(
  `${newConfiguration.source}|^${instanceName} (?:Entering MASTER|Restoring our priority|rogue address owner appears)`,
)

/**
 * Log messages about problems between the directors, other than rejected adverts and auth_hmac. `text` and `hint` get the groups
 * of the pattern, and instanceLinePattern() adds the instance as the first one. `lasts` makes an error a state: until a line
 * matches `endedBy`, or with `adverts` only while keepalived repeats it. `atLeast` is the number of lines that a report needs.
 */
export const vrrpErrors: readonly LogErrorKind[] = [
  {
    // Since 2.3.3 keepalived accepts these adverts. The VIPs are lost if their sender is MASTER and does not have them.
    id: 'other-vips',
    state: 'critical',
    lasts: 'until ended',
    endedBy: otherMaster,
    patterns: [
      instanceLinePattern(String.raw`ip address associated with VRID \d+ not present in advert${from}`),
      instanceLinePattern(String.raw`expected \d+ VIPs but received \d+`),
    ],
    text: (name = '', address) => say`${name} accepts adverts with other VIPs${fromSender(address)}`,
    hint: (_, address) => compareOrFind(address),
  },
  {
    id: 'advert-int-changed',
    state: 'warning',
    // With VRRP version 3, a BACKUP uses the interval of the MASTER.
    patterns: [
      instanceLinePattern(String.raw`advertisement interval updated from (\d+)ms to (\d+)ms by master`),
      instanceLinePattern(
        String.raw`advertisement interval changed: mine=(\d+) milli-sec, rcved=(\d+) milli-sec`,
      ),
    ],
    text: (name, own, received) =>
      `${name} uses the advert_int of the MASTER: ${received} ms instead of ${own} ms`,
    hint: [elsewhere(fix('Use the same advert_int on both directors'))],
  },
  {
    id: 'two-masters',
    state: 'warning',
    lasts: 'adverts',
    endedBy: newConfiguration,
    patterns: [
      instanceLinePattern(
        String.raw`Received advert from ${sender} with lower priority (\d+), ours (\d+), forcing new election`,
      ),
      // keepalived 1.x does not name the sender.
      instanceLinePattern(
        String.raw`Received (?:lower prio(?:rity)? advert(?: \d+)?|advert with lower priority \d+, ours \d+)(), forcing new election`,
      ),
    ],
    text: (name = '', other) =>
      say`${name} was MASTER here and on ${nameOther(other)} at the same time: adverts do not arrive there, or are rejected`,
    hint: [
      inspect('Check that firewalls and switches let VRRP through (IP protocol 112, multicast)'),
      ({ vip }) => inspect('Find out who answers for the VIP now', vip && `check_vip_conflict -H ${vip}`),
    ],
    // Two directors that start at the same time cause one such line.
    atLeast: 2,
    // This director did not run for a while, and then found the other one as MASTER.
    explainedBy: { 'timer-late': 'at once' },
  },
  {
    id: 'equal-priority',
    state: 'warning',
    endedBy: newConfiguration,
    patterns: [
      instanceLinePattern(
        String.raw`Master received advert from ${sender} with same priority (\d+) but higher IP address than ours`,
      ),
    ],
    text: (name = '', other, priority = '') =>
      say`${name} has priority ${priority} here and on ${nameOther(other)}: the director with the higher address becomes MASTER`,
    hint: [elsewhere(fix('Use a different priority on each director'))],
    // Each election between equal priorities causes one such line.
    atLeast: 3,
    explainedBy: { 'two-owners': 'same' },
  },
  {
    id: 'own-address',
    state: 'critical',
    lasts: 'adverts',
    endedBy: newConfiguration,
    patterns: [
      instanceLinePattern('WARNING - equal priority advert received from remote host with our IP address'),
    ],
    text: (name = '') =>
      say`${name} receives adverts from the address of ${thisDirector}: another host uses it, or unicast_peer contains it`,
    hint: [
      inspect('Check unicast_peer', daemon.lint),
      ({ device }) =>
        inspect(
          'Find the MAC address of the sender',
          `tcpdump -nne -c 20 -i ${device} ip proto 112 or ip6 proto 112`,
        ),
    ],
  },
  {
    id: 'two-owners',
    state: 'critical',
    lasts: 'until ended',
    endedBy: onlyOwner,
    patterns: [
      instanceLinePattern(
        `CONFIGURATION ERROR: local instance and (?:a remote instance|${sender}) are both configured as address owner`,
      ),
      instanceLinePattern(`${sender} is still advertising as address owner`),
    ],
    text: (name = '', address) =>
      say`${name} has priority 255 here and on ${nameOther(address)}, so both want to be MASTER`,
    hint: [elsewhere(fix('Use priority 255 on one director at most'))],
  },
  {
    id: 'advert-not-sent',
    state: 'critical',
    lasts: 'adverts',
    endedBy: newConfiguration,
    patterns: [
      instanceLinePattern(String.raw`Can'?t send advert to \S{1,60} \(([^()]{1,80})\)`),
      instanceLinePattern(String.raw`send advert error \d+ \(([^()]{1,80})\)`),
    ],
    text: (name, why) => `${name} cannot send its adverts: ${why}`,
    hint: (_, why = '') =>
      why.includes('permitted')
        ? [inspect('Check the firewall of this host', 'nft list ruleset; iptables -S OUTPUT')]
        : [inspect('Check the network of this host', 'ip address; ip route')],
    // An interface that goes down causes one or two such lines before the instance is in FAULT state.
    atLeast: 3,
  },
  {
    id: 'vip-removed',
    state: 'warning',
    about: aboutVip,
    // With --address-monitoring keepalived logs this for every address, but only the loss of a VIP ends the MASTER role.
    confirmedBy: instanceLinePattern('Entering BACKUP STATE'),
    patterns: [/^Netlink reflector reports IP (\S{1,60}) removed(?: from (\S{1,40}))?/],
    text: (address, device) =>
      `the VIP ${address} was removed${device === undefined ? '' : ` from ${device}`}, but not by keepalived`,
    hint: [
      inspect('Find out who removed it', 'journalctl -u systemd-networkd -u NetworkManager -n 50'),
      fix('If it was systemd-networkd, set KeepConfiguration=yes'),
    ],
  },
]

function nameOther(address: string | undefined): Phrase {
  return address ? hostAt(address) : 'another director'
}
