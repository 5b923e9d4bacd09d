import type { ConflictFacts, VipFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import { fix } from '../../../lib/host/findings/action.ts'
import type { AdvertSender } from '../../../lib/host/network/arp/advert.ts'
import { failure, type Outcome, success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { answeredBy, factsOf, instanceOf, lvs1, lvs2, onEth0, vip } from './lan.ts'

const first = (about: Partial<AdvertSender> = {}): AdvertSender => ({
  mac: lvs1,
  source: '192.0.2.1',
  family: 4,
  vrid: 51,
  priority: 150,
  addresses: [vip],
  places: [0, 2, 4, 6],
  ...about,
})
const second = (about: Partial<AdvertSender> = {}) =>
  first({ mac: lvs2, source: '192.0.2.2', priority: 100, places: [1, 3, 5, 7], ...about })
/** A host of another cluster. */
const foreign = (about: Partial<AdvertSender> = {}) =>
  second({
    mac: '00:00:5e:00:53:99',
    source: '192.0.2.66',
    addresses: ['192.0.2.77', '192.0.2.78'],
    ...about,
  })

const configured = { instances: [instanceOf({ excluded: ['192.0.2.11'] })] }

/** lvs1 answers for the VIP, and these adverts were heard in four seconds. */
function heard(senders: AdvertSender[] | Outcome<never>, others: Partial<ConflictFacts> = {}, seconds = 4) {
  const adverts = [
    { interface: 'eth0', seconds, senders: Array.isArray(senders) ? success(senders) : senders },
  ]
  return factsOf({ rounds: [answeredBy(lvs1)] }, { adverts, ...others })
}

/** Nothing was heard, and this is known of the VIP. */
const silent = (about: Partial<VipFacts>) => ({ ...heard([]), vips: factsOf(about).vips })
/** An advert does not contain a VIP of virtual_ipaddress_excluded. */
const excluded = factsOf({ vip: '192.0.2.11', rounds: [answeredBy(lvs1)] }).vips

const noAdverts = { state: 'WARNING', rules: ['no-adverts'] } as const
const twice = { state: 'CRITICAL', rules: ['vrid-twice'] } as const

/** What was heard with --listen. */
export const advertScenarios: Scenarios = {
  'one director sends adverts': { facts: heard([first()], configured), state: 'OK' },
  'two directors send adverts at the same time': {
    facts: heard([first(), second()], configured),
    state: 'CRITICAL',
    rules: ['split-brain'],
    names: ['51', 'eth0', 'lvs1', '192.0.2.1', '150', 'lvs2', '192.0.2.2', '100'],
    hints: ['nft list ruleset'],
  },
  'two directors send adverts one after the other': {
    facts: heard([first({ places: [0, 1] }), second({ places: [2, 3] })]),
    state: 'OK',
  },
  'two directors send adverts one after the other, and two adverts cross': {
    facts: heard([first({ places: [0, 1, 3] }), second({ places: [2, 4, 5] })]),
    state: 'OK',
  },
  'two clusters send adverts with one VRID': {
    facts: heard([first(), foreign()]),
    ...twice,
    names: ['VRID 51', 'eth0', 'lvs1', vip, '192.0.2.66', '192.0.2.77', '192.0.2.78'],
    hints: ['virtual_router_id'],
  },
  'two clusters send adverts with one VRID, and one falls silent': {
    facts: heard([first({ places: [0, 1] }), foreign({ places: [2, 3, 4] })]),
    ...twice,
  },
  // Seen with two keepalived 2.2.7: each drops the adverts of the other, and one of them falls silent.
  'another cluster alone sends adverts with the VRID of VI_1': {
    facts: heard([foreign()], configured),
    state: 'CRITICAL',
    rules: ['vrid-twice', 'no-adverts'],
    names: ['VRID 51', 'VI_1', 'eth0', '192.0.2.66', '192.0.2.77', '192.0.2.78'],
    hints: ['virtual_router_id'],
  },
  'another cluster sends adverts with another VRID': {
    facts: heard([first(), foreign({ vrid: 52 })]),
    state: 'OK',
  },
  'another cluster sends IPv6 adverts with the same VRID': {
    facts: heard([first(), foreign({ family: 6, addresses: ['2001:db8::77'] })], configured),
    state: 'OK',
  },
  'one of two instances sends adverts': {
    facts: heard([first()], { instances: [instanceOf(), instanceOf({ vrid: 52 })] }),
    state: 'OK',
  },

  'nobody sends adverts': {
    facts: heard([], configured),
    ...noAdverts,
    names: [vip, 'eth0', '4 s', '1 s'],
  },
  'nobody sends adverts but a MASTER that gives up': {
    facts: heard([first({ priority: 0 })], configured),
    ...noAdverts,
  },
  'nobody sends adverts to all: the directors use unicast': {
    facts: heard([], { instances: [instanceOf({ unicast: true })] }),
    state: 'OK',
  },
  'nobody sends adverts, and this host holds the VIP': {
    facts: silent({ place: success({ ...onEth0, held: true }), rounds: [answeredBy()] }),
    ...noAdverts,
  },
  'nobody sends adverts, and nobody holds the VIP': {
    facts: silent({ rounds: [answeredBy()] }),
    state: 'CRITICAL',
    rules: ['vip-unanswered'],
  },
  'the VIP is excluded from the adverts of its instance': {
    facts: heard([first()], { ...configured, vips: excluded }),
    state: 'OK',
  },
  'the VIP is excluded from the adverts, and no keepalived.conf is given': {
    facts: heard([first()], { vips: excluded }),
    state: 'OK',
  },

  'nobody sends adverts within 3 s': {
    facts: heard([], configured, 3),
    state: 'UNKNOWN',
    rules: ['cannot-ask'],
    names: [vip, 'eth0', '3 s'],
    hints: ['--listen 4'],
  },
  'nobody sends adverts within 9 s, and one is due every 3 s': {
    facts: heard([], { instances: [instanceOf({ interval: 3 })] }, 9),
    state: 'UNKNOWN',
    rules: ['cannot-ask'],
    hints: ['--listen 10'],
  },
  'this user may not run tcpdump': {
    facts: heard(failure('denied', 'cannot run tcpdump: permission denied, even with sudo -n')),
    state: 'UNKNOWN',
    rules: ['not-permitted'],
    names: ['eth0', 'tcpdump'],
  },
  'tcpdump is not installed': {
    facts: heard(
      failure('missing', 'tcpdump is not installed', [fix('Install it', 'apt-get install tcpdump')]),
    ),
    state: 'UNKNOWN',
    rules: ['no-program'],
    names: ['eth0', 'tcpdump'],
    hints: ['apt-get install tcpdump'],
  },
}
