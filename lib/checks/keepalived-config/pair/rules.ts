import { type CausalLinks, declareValues, type Rules } from '@lvs/host/findings'
import type { Level } from '@lvs/plugin'
import { unknownRuleDefaults } from '#core/rule-defaults.ts'

interface DifferenceValues {
  readonly setting?: string
  /** The director that lacks the setting. */
  readonly missingFrom?: string
  readonly own?: string | number
  readonly peer?: string | number
  readonly key?: number
  readonly source?: string
  readonly vip?: string
}

const differing = <S extends Level>(state: S, when: string, links: CausalLinks = { breaks: [] }) =>
  ({
    state,
    basis: 'risk',
    ...links,
    values: declareValues<DifferenceValues>(),
    when,
    silence: 'keepalived knows the configuration of one director only.',
  }) as const

const ofAdverts: CausalLinks = { breaks: ['adverts'] }
const otherServers: CausalLinks = {
  breaks: [],
  explains: ['fewer-servers-would-remain', 'drained-server-would-be-used'],
}

/** The rules for configurations of two directors that do not fit together. */
export const differenceRules = {
  'pair-instance': differing(
    'CRITICAL',
    'only one director has a vrrp_instance: nobody takes over its VIPs',
    { breaks: ['adverts', 'holder'] },
  ),
  'pair-vrid': differing(
    'CRITICAL',
    'virtual_router_id of a VRRP instance differs: both directors become MASTER',
    ofAdverts,
  ),
  'pair-vips': differing(
    'CRITICAL',
    'only one director has a VIP in its instance, or only one excludes it from the adverts: the other refuses the adverts, or the VIP is lost at a failover',
    { breaks: ['adverts', 'holder'], explains: ['vip-in-no-instance'] },
  ),
  'pair-vip-prefix': differing('WARNING', 'the prefix length of a VIP differs'),
  'pair-authentication': differing(
    'CRITICAL',
    'auth_type or the first eight characters of auth_pass differ: both directors become MASTER',
    ofAdverts,
  ),
  'pair-hmac': differing(
    'CRITICAL',
    'only one director has auth_hmac, or their keys or modes do not fit: a director refuses the adverts of the other, and both can be MASTER',
    ofAdverts,
  ),
  'pair-hmac-later': differing(
    'advice',
    'a key of auth_hmac that neither director signs with yet differs, or anti_replay differs',
  ),
  'pair-advert-interval': differing(
    'CRITICAL',
    'advert_int differs, and VRRP version 2 refuses such adverts: both directors become MASTER',
    ofAdverts,
  ),
  'pair-advert-interval-v3': differing(
    'WARNING',
    'advert_int differs with VRRP version 3: the BACKUP uses that of the MASTER, so it changes at each failover',
    { breaks: [], explains: ['log-errors:advert-int-changed'] },
  ),
  'pair-version': differing(
    'CRITICAL',
    'the VRRP version of an instance differs: both directors become MASTER',
    ofAdverts,
  ),
  'pair-unicast': differing(
    'CRITICAL',
    'adverts do not reach the other director: the unicast peers do not match, or only one director uses unicast, or the multicast group differs',
    ofAdverts,
  ),
  'pair-priority': differing(
    'advice',
    'a VRRP instance has the same priority on two directors: if both become MASTER at once, the higher address wins',
    { breaks: [], explains: ['log-errors:equal-priority', 'log-errors:two-owners'] },
  ),
  'pair-master': differing(
    'advice',
    'a VRRP instance has state MASTER on both directors: each takes the VIPs when it starts',
  ),
  'pair-sync-group': differing(
    'WARNING',
    'only one director has these instances in one sync group: only some of them move at a failover',
    { breaks: [], explains: ['gateway-would-part'] },
  ),
  'pair-weight': differing(
    'advice',
    'a failed tracker cannot move the VIPs: its weight is too small, or the other director has nopreempt',
  ),
  'pair-failover': differing(
    'advice',
    'after a start or a single failure, both directors or none would be MASTER, or the VIPs would move late or never',
  ),
  'pair-host-name': differing(
    'advice',
    'router_id is the same: mails and traps do not show which director sent them',
  ),
  'pair-virtual-server': differing('CRITICAL', 'only one director has a virtual server', {
    breaks: ['entry'],
  }),
  'pair-real-server': differing(
    'WARNING',
    'only one director has a real server in a virtual server',
    otherServers,
  ),
  'pair-forwarding': differing(
    'CRITICAL',
    'the forwarding method (DR, NAT, TUN) of a real server differs: it can work behind one director only',
    { breaks: ['forwarding'] },
  ),
  'pair-setting': differing(
    'WARNING',
    'scheduler, persistence, quorum, sorry server, a weight or a health check of a virtual server differs',
    otherServers,
  ),
  'pair-sync-daemon': differing(
    'WARNING',
    'only one director has lvs_sync_daemon, or they use another id, group or network: a failover breaks all connections',
    { breaks: [], explains: ['sync-would-not-help'] },
  ),
} as const satisfies Rules

/** The rules for an unusable configuration of the other director. */
export const peerRules = {
  'peer-unreadable': {
    ...unknownRuleDefaults,
    when: 'the file of --peer does not exist or cannot be read',
  },
  'peer-same': {
    ...unknownRuleDefaults,
    when: '--peer is the same file, read with the same id',
  },
} as const satisfies Rules
