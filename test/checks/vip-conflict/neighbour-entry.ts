import type { VipFacts } from '../../../lib/checks/vip-conflict/facts.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Scenarios } from '../../support/scenario.ts'
import { answeredBy, entryOf, factsOf, lvs1, lvs2, onEth0, stranger, vip, web1 } from './lan.ts'

const stale = { state: 'WARNING', rules: ['stale-neighbour'] } as const

/** lvs1 answers, the entry leads to lvs2, and this happened to a second VIP at the same time. */
const besides = (...rounds: NonNullable<VipFacts['rounds']>) => {
  const facts = factsOf({ oldEntry: entryOf(lvs2, 'REACHABLE'), rounds: [answeredBy(lvs1)] })
  const second: VipFacts = { vip: '192.0.2.11', family: 4, place: success(onEth0), rounds }
  return { ...facts, vips: [...facts.vips, second] }
}

/** This host's neighbour entry of the VIP before the check asked, and who answers now. */
export const neighbourEntryScenarios: Scenarios = {
  'the neighbour entry is right': {
    facts: factsOf({ oldEntry: entryOf(lvs1), rounds: [answeredBy(lvs1)] }),
    state: 'OK',
  },
  'the neighbour entry is that of before a failover': {
    facts: factsOf({ oldEntry: entryOf(lvs2), rounds: [answeredBy(lvs1)] }),
    ...stale,
    names: [vip, `lvs2 (${lvs2})`, `lvs1 (${lvs1})`],
    hints: [`ip neigh flush to ${vip}`, 'vrrp_garp_master_refresh 60'],
  },
  'the neighbour entry was set by hand': {
    facts: factsOf({ oldEntry: entryOf(lvs2, 'PERMANENT'), rounds: [answeredBy(lvs1)] }),
    ...stale,
    names: [vip, `lvs2 (${lvs2})`, `lvs1 (${lvs1})`],
    hints: [`ip neigh del ${vip} dev eth0`],
  },
  'the neighbour entry is that of a real server: no failover was missed': {
    facts: factsOf({ oldEntry: entryOf(web1, 'REACHABLE'), rounds: [answeredBy(lvs1)] }),
    ...stale,
    names: [vip, `web1 (${web1})`, `lvs1 (${lvs1})`],
    hints: [`check_lvs_realserver --vip ${vip}`],
  },
  'the neighbour entry is that of an unknown host: no failover was missed': {
    facts: factsOf({ oldEntry: entryOf(stranger, 'REACHABLE'), rounds: [answeredBy(lvs1)] }),
    ...stale,
    names: [vip, stranger, `lvs1 (${lvs1})`],
    hints: [`tcpdump -nei eth0 ether host ${stranger}`],
  },
  'the neighbour entry is that of the former MASTER, which still answered at first': {
    facts: factsOf({
      oldEntry: entryOf(lvs2, 'REACHABLE'),
      rounds: [answeredBy(lvs2, lvs1), answeredBy(lvs1)],
    }),
    state: 'OK',
  },
  'the neighbour entry is that of one of two MASTERs': {
    facts: factsOf({ oldEntry: entryOf(lvs2), rounds: [answeredBy(lvs1, lvs2)] }),
    state: 'CRITICAL',
    rules: ['split-brain'],
  },
  'the neighbour entry is wrong, and there are two MASTERs': {
    facts: factsOf({ oldEntry: entryOf(web1), rounds: [answeredBy(lvs1, lvs2)] }),
    state: 'CRITICAL',
    rules: ['split-brain'],
  },
  'the neighbour entry is that of the director, but a real server answers': {
    facts: factsOf({ oldEntry: entryOf(lvs1), rounds: [answeredBy(web1)] }),
    state: 'CRITICAL',
    rules: ['realserver-answers'],
  },
  'the neighbour entry is wrong, and another VIP does not move': {
    facts: besides(answeredBy(lvs1)),
    ...stale,
  },
  'the neighbour entry is wrong while another VIP moves': {
    facts: besides(answeredBy(lvs2, lvs1), answeredBy(lvs1)),
    state: 'OK',
  },
  'the neighbour entry is wrong while another VIP comes back': {
    facts: besides(answeredBy(), answeredBy(lvs1)),
    state: 'OK',
  },
}
