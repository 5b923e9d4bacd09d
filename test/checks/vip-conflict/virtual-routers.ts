import { success } from '../../../lib/host/probes/outcome.ts'
import type { Scenario, Scenarios } from '../../support/scenario.ts'
import { answeredBy, factsOf, instanceOf, lvs1, vip } from './lan.ts'

// Two keepalived 2.2.7 with use_vmac, an instance for each family: on their LAN requests for the IPv4 VIP are answered with
// the virtual MACs of both families, by each director that holds it.

const [of4, of6, of52] = ['00:00:5e:00:01:33', '00:00:5e:00:02:33', '00:00:5e:00:01:34'] as const
const vi6 = instanceOf({ name: 'VI_2', family: 6, vips: ['2001:db8::10'] })
const vi52 = instanceOf({ name: 'VI_3', vrid: 52, vips: ['192.0.2.20'] })
const pair = [instanceOf(), vi6]

const answered = (macs: readonly string[], instances = pair) =>
  factsOf({ rounds: [answeredBy(...macs)] }, { instances })
const splitBrain = { state: 'CRITICAL', rules: ['split-brain'] } as const
const conflict = { state: 'CRITICAL', rules: ['address-conflict'] } as const

/** --owner names a director, and this address sends the adverts. */
function heardFrom(source: string | undefined, owner: string): Pick<Scenario, 'argv' | 'facts'> {
  const advert = {
    mac: of4,
    family: 4,
    vrid: 51,
    priority: 150,
    addresses: [vip],
    places: [0, 1, 2],
  } as const
  const adverts =
    source === undefined
      ? undefined
      : [{ interface: 'eth0', seconds: 4, senders: success([{ ...advert, source }]) }]
  return { argv: ['--owner', owner], facts: { ...answered([of4]), adverts } }
}

/** Which virtual MACs answer for a VIP, with use_vmac. */
export const virtualRouterScenarios: Scenarios = {
  'the virtual MAC of the VIP answers': { facts: answered([of4]), state: 'OK', names: [vip, 'VI_1', of4] },
  'the virtual MACs of both families answer once each: one director': {
    facts: answered([of6, of4]),
    state: 'OK',
    names: [vip, 'VI_1', of4],
  },
  'the virtual MACs of both families answer, and no keepalived.conf is given': {
    facts: answered([of4, of6], []),
    state: 'OK',
  },
  'the virtual MAC of the VIP and that of another instance answer: one director': {
    facts: answered([of52, of4], [...pair, vi52]),
    state: 'OK',
  },
  'the virtual MAC of another instance answers alone': {
    facts: answered([of52], [...pair, vi52]),
    ...conflict,
    names: [vip, 'VI_3', of52, 'VI_1'],
  },
  'an unknown virtual MAC answers alone': {
    facts: answered([of52]),
    ...conflict,
    names: [vip, of52, 'VI_1'],
  },
  'an unknown virtual MAC answers beside that of the VIP': {
    facts: answered([of4, of52]),
    ...conflict,
    names: [vip, of52, of4],
  },
  'the virtual MAC of the VIP answers twice: two MASTERs': {
    facts: answered([of4, of4]),
    ...splitBrain,
    names: [vip, of4, '3 requests'],
    hints: ['tcpdump -ni eth0 vrrp'],
  },
  'the virtual MACs of both families answer twice each: two MASTERs': {
    facts: answered([of6, of4, of6, of4]),
    ...splitBrain,
  },
  'a virtual MAC answers twice, and no keepalived.conf is given': {
    facts: answered([of4, of4], []),
    ...splitBrain,
  },
  'the virtual MACs of two VRIDs answer, and no keepalived.conf is given': {
    facts: answered([of4, of52], []),
    ...splitBrain,
  },
  'the virtual MAC and the own MAC of a director answer': {
    facts: answered([of4, lvs1]),
    ...splitBrain,
    names: [vip, of4, lvs1],
  },
  // Seen at a failover: gratuitous ARP comes unasked, several packets at once.
  'the virtual MAC answers more often than asked, but only to the first request': {
    facts: factsOf(
      {
        rounds: [
          { sent: 3, replies: 8, answers: [0, 0, 0, 0, 0, 0, 1, 2].map(request => ({ mac: of4, request })) },
        ],
      },
      { instances: pair },
    ),
    state: 'OK',
  },

  'a virtual MAC answers, and --owner names a director': {
    ...heardFrom(undefined, 'lvs1'),
    state: 'UNKNOWN',
    rules: ['director-unknown'],
    names: ['lvs1', vip, of4],
    hints: ['--listen 4'],
  },
  'a virtual MAC answers, and the expected director sends the adverts': {
    ...heardFrom('192.0.2.1', 'lvs1'),
    state: 'OK',
  },
  'a virtual MAC answers, and the expected director sends the adverts from its link-local address': {
    ...heardFrom('fe80::200:5eff:fe00:5301', 'lvs1'),
    state: 'OK',
  },
  'a virtual MAC answers, and the other director sends the adverts': {
    ...heardFrom('192.0.2.1', 'lvs2'),
    state: 'WARNING',
    rules: ['unexpected-owner'],
    names: [vip, 'lvs1', 'lvs2'],
  },
  'a virtual MAC answers, and an unknown host sends the adverts': {
    ...heardFrom('192.0.2.9', 'lvs1'),
    state: 'UNKNOWN',
    rules: ['director-unknown'],
  },
}
