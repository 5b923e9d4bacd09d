import { newestVersion } from '../../../lib/host/keepalived-conf/version.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { probesThatAnswer } from '../../support/probes.ts'
import type { Scenarios } from '../../support/scenario.ts'
import {
  answeredBy,
  answeredInTurn,
  factsOf,
  hosts,
  hostsOnLvs1,
  lvs1,
  lvs2,
  onEth0,
  stranger,
  vip,
  web1,
} from './lan.ts'

const nobodyKnown = { hosts: [] }
const onOtherNetwork = { hosts: hosts.map(each => ({ ...each, seenOn: ['eth1'] })) }
const heldHere = { place: success({ ...onEth0, held: true }) }
const onLvs1 = { hosts: hostsOnLvs1 }

/** A keepalived.conf with these VIPs. */
function withConfig(vips: readonly string[]): Probes {
  const lines = `vrrp_instance VI_1 {
  interface eth0
  virtual_router_id 51
  virtual_ipaddress {
    ${vips.join('\n    ')}
  }
}`
  const files = success({
    sources: sourcesOf(lines),
    configId: 'lvs1',
    version: newestVersion,
    diagnostics: [],
  })
  return {
    ...probesThatAnswer(failure('missing', 'no such file')),
    configFiles: () => Promise.resolve(files),
  }
}

/** The hosts that answer for a VIP. */
export const answerScenarios: Scenarios = {
  'the expected director answers': {
    argv: ['--owner', 'lvs1'],
    facts: factsOf({ rounds: [answeredBy(lvs1)] }),
    state: 'OK',
    names: [vip, 'lvs1', lvs1],
  },
  'one host answers, and no host is known': {
    facts: factsOf({ rounds: [answeredBy(lvs1)] }, nobodyKnown),
    state: 'OK',
    names: [vip, lvs1],
  },
  'one host answers, and the directors are only known in another network': {
    facts: factsOf({ rounds: [answeredBy(stranger)] }, onOtherNetwork),
    state: 'OK',
    names: [vip, stranger],
  },
  'the expected director is only known in another network': {
    argv: ['--owner', 'lvs1'],
    facts: factsOf({ rounds: [answeredBy(stranger)] }, onOtherNetwork),
    state: 'UNKNOWN',
    rules: ['director-unknown'],
    names: [vip, stranger, 'lvs1', 'eth0'],
    hints: ['--director'],
  },
  'the VIP moved during the check': {
    facts: factsOf({ rounds: [answeredInTurn(lvs1, lvs2), answeredBy(lvs2)] }),
    state: 'OK',
    names: [vip, 'lvs2'],
  },
  'nobody answers': {
    facts: factsOf({ rounds: [answeredBy(), answeredBy()] }),
    state: 'CRITICAL',
    rules: ['vip-unanswered'],
    names: [vip, 'eth0', '6 '],
    hints: ['systemctl status keepalived'],
  },
  'two directors answer': {
    facts: factsOf({ rounds: [answeredBy(lvs1, lvs2)] }),
    state: 'CRITICAL',
    rules: ['split-brain'],
    names: [vip, `lvs1 (${lvs1})`, `lvs2 (${lvs2})`],
    hints: ['tcpdump -ni eth0 vrrp'],
  },
  'two hosts answer, and no host is known': {
    facts: factsOf({ rounds: [answeredBy(lvs1, lvs2)] }, nobodyKnown),
    state: 'CRITICAL',
    rules: ['split-brain'],
    names: [vip, lvs1, lvs2],
    hints: ['--director NAME=MAC'],
  },
  'a real server answers alone': {
    facts: factsOf({ rounds: [answeredBy(web1)] }),
    state: 'CRITICAL',
    rules: ['realserver-answers'],
    names: [vip, `web1 (${web1})`],
    hints: ['sysctl -w net.ipv4.conf.all.arp_ignore=1 net.ipv4.conf.all.arp_announce=2'],
  },
  'a real server and a director answer': {
    facts: factsOf({ rounds: [answeredBy(lvs1, web1)] }),
    state: 'CRITICAL',
    rules: ['realserver-answers'],
    names: [vip, `web1 (${web1})`, `lvs1 (${lvs1})`],
  },
  'a real server answers, and no director is known': {
    facts: factsOf(
      { rounds: [answeredBy(lvs1, web1)] },
      { hosts: hostsOnLvs1.filter(({ role }) => role === 'realserver') },
    ),
    state: 'CRITICAL',
    rules: ['realserver-answers'],
    names: [vip, web1, lvs1],
    hints: [`--director NAME=${web1}`],
  },
  'on a standby: the other director is a real server too': {
    facts: factsOf(
      { rounds: [answeredBy(web1)] },
      { hosts: hostsOnLvs1.filter(({ role }) => role === 'realserver'), isDirector: true },
    ),
    state: 'OK',
  },
  'on another host: the real server that answers alone may be a director too': {
    facts: factsOf(
      { rounds: [answeredBy(web1)] },
      { hosts: hostsOnLvs1.filter(({ role }) => role === 'realserver') },
    ),
    state: 'UNKNOWN',
    rules: ['director-unknown'],
    hints: [`--director NAME=${web1}`],
  },
  'an unknown host answers alone': {
    facts: factsOf({ rounds: [answeredBy(stranger)] }),
    state: 'CRITICAL',
    rules: ['address-conflict'],
    names: [vip, stranger],
    hints: [`tcpdump -nei eth0 ether host ${stranger}`, `--director NAME=${stranger}`],
  },
  'an unknown host and a director answer': {
    facts: factsOf(
      { rounds: [answeredBy(lvs1, stranger)] },
      { otherAddresses: [{ address: '192.0.2.66', device: 'eth0', mac: stranger, state: 'STALE' }] },
    ),
    state: 'CRITICAL',
    rules: ['address-conflict'],
    names: [vip, stranger, '192.0.2.66', `lvs1 (${lvs1})`],
  },
  'an unknown host answers, which may be a director': {
    facts: factsOf(
      { rounds: [answeredBy(stranger)] },
      {
        hosts: [{ role: 'director', name: 'lvs1', address: '198.51.100.1', macs: [], isThisHost: false }],
      },
    ),
    state: 'UNKNOWN',
    rules: ['director-unknown'],
    names: [vip, stranger, 'lvs1 (198.51.100.1)'],
    hints: [stranger],
  },
  'another director answers than --owner names': {
    argv: ['--owner', 'lvs2'],
    facts: factsOf({ rounds: [answeredBy(lvs1)] }),
    state: 'WARNING',
    rules: ['unexpected-owner'],
    names: [vip, 'lvs1', 'lvs2'],
    hints: ['check_lvs_director'],
  },
  '--owner names an unknown director': {
    argv: ['--owner', 'lvs9'],
    facts: factsOf({ rounds: [answeredBy(lvs1)] }),
    state: 'UNKNOWN',
    rules: ['no-such-director'],
    names: ['lvs9', 'lvs1', 'lvs2'],
    hints: ['--director lvs9=ADDRESS'],
  },
  '--owner names a director, and none is known': {
    argv: ['--owner', 'lvs9'],
    facts: factsOf({ rounds: [answeredBy(lvs1)] }, nobodyKnown),
    state: 'UNKNOWN',
    rules: ['no-such-director'],
    names: ['lvs9'],
  },

  'two hosts answer one after the other, and no time is left to ask again': {
    facts: factsOf({ rounds: [answeredInTurn(lvs1, lvs2)] }),
    state: 'UNKNOWN',
    rules: ['hand-over'],
    names: [vip, lvs1, lvs2],
    hints: ['-t 10'],
  },
  'the VIP moves to the other director and back, and each request is answered once': {
    facts: factsOf({ rounds: [answeredInTurn(lvs1, lvs2, lvs1)] }),
    state: 'UNKNOWN',
    rules: ['hand-over'],
    names: [vip, lvs1, lvs2],
  },
  'keepalived of the MASTER is restarted: the VIP moves in both rounds of requests': {
    facts: factsOf({ rounds: [answeredInTurn(lvs1, lvs2, lvs2), answeredInTurn(lvs2, lvs2, lvs1)] }),
    state: 'UNKNOWN',
    rules: ['hand-over'],
    names: [vip, lvs1, lvs2],
    hints: ['journalctl -u keepalived'],
  },

  'this host holds the VIP': {
    facts: factsOf({ ...heldHere, rounds: [answeredBy()] }, onLvs1),
    state: 'OK',
    names: [vip, 'lvs1'],
  },
  'this host holds the VIP, and --owner names the other director': {
    argv: ['--owner', 'lvs2'],
    facts: factsOf({ ...heldHere, rounds: [answeredBy()] }, onLvs1),
    state: 'WARNING',
    rules: ['unexpected-owner'],
    names: [vip, 'lvs1', 'lvs2'],
  },
  'this host holds the VIP, and the other director answers for it': {
    facts: factsOf({ ...heldHere, rounds: [answeredBy(lvs2)] }, onLvs1),
    state: 'CRITICAL',
    rules: ['duplicate-on-holder'],
    names: [vip, 'lvs1', `lvs2 (${lvs2})`],
    hints: ['tcpdump -ni eth0 vrrp'],
  },
  'this real server has the VIP on its interface, and a director answers for it': {
    facts: factsOf(
      { ...heldHere, rounds: [answeredBy(lvs1)] },
      { hosts: hostsOnLvs1.map(each => ({ ...each, isThisHost: each.name === 'web1' })) },
    ),
    state: 'UNKNOWN',
    rules: ['duplicate-on-holder'],
    names: [vip, 'lvs1', 'unless arptables'],
  },
  'this host holds the VIP, and a real server answers for it': {
    facts: factsOf({ ...heldHere, rounds: [answeredBy(web1)] }, onLvs1),
    state: 'CRITICAL',
    rules: ['duplicate-on-holder'],
    names: [vip, 'lvs1', `web1 (${web1})`],
    hints: [`check_lvs_realserver --vip ${vip}`],
  },
  'this host holds the VIP, and an unknown host answers for it': {
    facts: factsOf({ ...heldHere, rounds: [answeredBy(stranger)] }, onLvs1),
    state: 'CRITICAL',
    rules: ['duplicate-on-holder'],
    names: [vip, 'lvs1', stranger],
    hints: [`ether host ${stranger}`],
  },
  'this host holds the VIP, and the kernel found a duplicate': {
    facts: factsOf(
      {
        vip: '2001:db8::10',
        family: 6,
        place: success({ ...onEth0, held: true, dadFailed: true }),
        rounds: [answeredBy()],
      },
      onLvs1,
    ),
    state: 'CRITICAL',
    rules: ['duplicate-on-holder'],
    names: ['2001:db8::10', 'eth0', 'lvs1'],
    hints: ['systemctl restart keepalived'],
  },

  'two VIPs, each with its own director': {
    facts: factsOf(
      {},
      {
        vips: [vip, '192.0.2.11'].map((each, at) => ({
          vip: each,
          family: 4,
          place: success(onEth0),
          rounds: [answeredBy(at === 0 ? lvs1 : lvs2)],
        })),
      },
    ),
    state: 'OK',
    names: ['2 VIPs', 'lvs1', 'lvs2'],
  },
  'a real server answers for eight VIPs, and a stranger for a ninth': {
    facts: factsOf(
      {},
      {
        vips: [0, 1, 2, 3, 4, 5, 6, 7, 8].map(at => ({
          vip: `192.0.2.1${at}`,
          family: 4,
          place: success(onEth0),
          rounds: [answeredBy(lvs1, at < 8 ? web1 : stranger)],
        })),
      },
    ),
    state: 'CRITICAL',
    rules: ['realserver-answers', 'address-conflict'],
    names: ['and 4 more'],
  },
  'the instance has no VIP, because a script moves the address': {
    argv: ['--config', '/etc/keepalived/keepalived.conf'],
    probes: withConfig([]),
    state: 'OK',
    names: ['VI_1 has no VIP'],
  },
  'a routed VIP on a standby': {
    facts: factsOf({}, { vips: [], routed: [{ vip: '203.0.113.10', held: false, askedOn: 'eth0' }] }),
    state: 'OK',
    names: ['does not have the VIP 203.0.113.10', 'no director answers on eth0'],
  },
  'a routed VIP on lo beside a usual one': {
    facts: factsOf({ rounds: [answeredBy(lvs1)] }, { routed: [{ vip: '203.0.113.10', held: true }] }),
    state: 'OK',
    names: ['2 VIPs'],
  },
  'keepalived.conf has no VIP of this family': {
    argv: ['--config', '/etc/keepalived/keepalived.conf', '-6'],
    probes: withConfig([vip]),
    state: 'UNKNOWN',
    rules: ['nothing-to-ask'],
    names: ['/etc/keepalived/keepalived.conf'],
    hints: ['check_keepalived_config --copy /etc/keepalived/keepalived.conf'],
  },
  'keepalived.conf cannot be read': {
    facts: factsOf(
      {},
      { vips: [], problem: failure('denied', 'cannot read keepalived.conf: permission denied') },
    ),
    state: 'UNKNOWN',
    rules: ['nothing-to-ask'],
  },
}
