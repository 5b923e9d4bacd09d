import { makeReporter } from '../../core/finding.ts'
import type { Rules } from '../../core/rule.ts'

const requests = ['ip address', 'ip route get', 'arping', 'ndisc6', 'ip neighbour'] as const

/** What check_vip_conflict can report, outages first. */
export const conflictRules = {
  'vip-unanswered': {
    state: 'CRITICAL',
    clients: 'all fail',
    shows: 'holder',
    breaks: ['VIP'],
    when: 'no host answers for the VIP, in two rounds of requests: no director is MASTER',
    reads: requests,
  },
  'split-brain': {
    state: 'CRITICAL',
    clients: 'some fail',
    shows: 'sole holder',
    breaks: ['VIP', 'roles'],
    explains: ['log-errors:two-masters', 'log-errors:equal-priority', 'log-errors:two-owners'],
    when: 'two directors answer for a VIP, or both keep sending VRRP adverts for it. Without --director: two hosts answer',
    reads: [...requests, 'tcpdump'],
  },
  'realserver-answers': {
    state: 'CRITICAL',
    clients: 'some fail',
    shows: 'address',
    breaks: ['VIP'],
    explains: ['vip-duplicate', 'log-errors:duplicate-address'],
    when: 'a real server answers for the VIP, so clients bypass the director',
    reads: requests,
  },
  'address-conflict': {
    state: 'CRITICAL',
    clients: 'some fail',
    shows: 'address',
    breaks: ['VIP', 'content'],
    explains: ['vip-duplicate', 'log-errors:duplicate-address'],
    when: 'a host answers for the VIP that is neither a director nor a real server',
    reads: requests,
  },
  'duplicate-on-holder': {
    state: 'CRITICAL',
    clients: 'some fail',
    shows: 'sole holder',
    breaks: ['VIP', 'content'],
    when: 'this host holds the VIP, but another host answers for it too, or the kernel found a duplicate (IPv6)',
    reads: requests,
  },
  'vrid-twice': {
    state: 'CRITICAL',
    breaks: [],
    explains: ['vrid-taken', 'log-errors:vrid-taken'],
    when: 'two clusters use the same VRID in one network, according to their adverts or to the file of --neighbour',
    reads: ['keepalived.conf', 'tcpdump'],
  },
  'unexpected-owner': {
    state: 'WARNING',
    shows: 'roles',
    breaks: [],
    when: 'another director than that of --owner holds the VIP',
    reads: requests,
  },
  'stale-neighbour': {
    state: 'WARNING',
    breaks: ['VIP'],
    when: 'this host sent packets for the VIP to a wrong MAC: it missed the gratuitous ARP of a failover (IPv6: the unsolicited neighbour advertisement), or a wrong host answered before',
    reads: ['ip neighbour', 'arping', 'ndisc6'],
  },
  'no-adverts': {
    state: 'WARNING',
    shows: 'holder',
    breaks: [],
    when: 'with --listen: no multicast advert for the VIP arrives within three intervals',
    reads: ['tcpdump', 'keepalived.conf'],
  },
  'hand-over': {
    state: 'UNKNOWN',
    shows: 'sole holder',
    breaks: ['VIP'],
    when: 'two hosts answer one after the other, as in a failover, and a second round of requests is unclear too or does not fit into the time limit',
    reads: requests,
  },
  'director-unknown': {
    state: 'UNKNOWN',
    when: 'a host answers that may be a director whose MAC is unknown. With --owner: all directors share a virtual MAC, and no adverts show which one is MASTER',
    reads: requests,
  },
  'no-such-director': {
    state: 'UNKNOWN',
    when: '--owner names a director that the check does not know',
    reads: ['keepalived.conf'],
  },
  'not-permitted': {
    state: 'UNKNOWN',
    when: 'this user may not send requests, or may not listen for adverts',
    reads: ['arping', 'ndisc6', 'tcpdump'],
  },
  'no-program': {
    state: 'UNKNOWN',
    when: 'arping, ndisc6 or tcpdump is not installed',
    reads: ['arping', 'ndisc6', 'tcpdump'],
  },
  'cannot-ask': {
    state: 'UNKNOWN',
    when: 'arping, ndisc6, tcpdump or ip failed, or --listen is too short to hear three adverts',
    reads: ['arping', 'ndisc6', 'tcpdump', 'ip address'],
  },
  'off-link': {
    state: 'UNKNOWN',
    when: 'this host is not in the network of the VIP, and routers do not forward ARP',
    reads: ['ip route get', 'ip address'],
  },
  'no-link-to-vip': {
    state: 'UNKNOWN',
    when: 'the interface of this host in the network of the VIP is down',
    reads: ['ip address'],
    formerId: 'interface-down',
  },
  'nothing-to-ask': {
    state: 'UNKNOWN',
    shows: 'file',
    breaks: [],
    when: 'keepalived.conf cannot be read or has no VIP, or it has too many VIPs for the time limit',
    reads: ['keepalived.conf'],
  },
  'file-unreadable': {
    state: 'UNKNOWN',
    when: 'a file of --peer or --neighbour cannot be read',
    reads: ['peer and backups'],
  },
} as const satisfies Rules

export type ConflictRule = keyof typeof conflictRules

export const report = makeReporter(conflictRules)
