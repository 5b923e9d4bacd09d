import { success } from '../../../../lib/host/probes/outcome.ts'
import { key } from '../../../support/hmac-cases.ts'
import {
  configFiles,
  edit,
  goodConfig,
  inGlobals,
  inInstance,
  inVirtualServer,
  mainPath,
  peerConfig,
  probesOf,
  signed,
} from '../../../support/keepalived-config.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'

/** The gateway of the real servers, on the inner network. */
const inner = (priority: number) => `vrrp_instance VI_GATEWAY {
    interface eth1
    virtual_router_id 61
    priority ${priority}
    virtual_ipaddress {
        198.51.100.1/24
    }
}
`

export const peerPath = '/var/backups/lvs2.conf'

/** The configurations of two directors, compared by --peer. */
export const pair = (own: string, peer: string, ...argv: readonly string[]) => ({
  argv: ['--peer', peerPath, ...argv],
  probes: probesOf({
    configs: {
      [mainPath]: success(configFiles(own)),
      [peerPath]: success(configFiles(peer, { path: peerPath })),
    },
  }),
})

const differing =
  (state: Scenario['state']) =>
  (peer: string, rules: string | readonly string[], ...names: readonly string[]): Scenario => ({
    ...pair(goodConfig, peer),
    state,
    rules: [rules].flat(),
    names,
  })
const [critical, warning, advice] = [differing('CRITICAL'), differing('WARNING'), differing('OK')]

const change = (from: string | RegExp, to: string) => edit(from, to, peerConfig)
const unicast = (source: string, peer: string, text: string) =>
  inInstance(`unicast_src_ip ${source}\nunicast_peer {\n${peer}\n}`, text)
const vrrpInstance = /vrrp_instance.*?\n\}\n/s
const shared = edit('    priority 200', '    @lvs1 priority 200\n    @lvs2 priority 100')
  .replace('    state MASTER', '    @lvs1 state MASTER\n    @lvs2 state BACKUP')
  .replace('router_id lvs1', 'router_id ${_INSTANCE}')
const second = (text: string) =>
  text +
  (vrrpInstance.exec(text)?.[0] ?? '')
    .replace('VI_1', 'VI_2')
    .replace('virtual_router_id 51', 'virtual_router_id 52')
    .replace('192.0.2.10', '192.0.2.20')
const group = (...members: readonly string[]) => `vrrp_sync_group G {\ngroup {\n${members.join('\n')}\n}\n}\n`

const including = (text: string, path = mainPath) =>
  configFiles(`${text}include conf.d/*.conf\n`, { path, includes: { 'conf.d/*.conf': [] } })

const tracking = (weight: number, text: string, more = '') =>
  `vrrp_track_process web {\nprocess nginx\nweight ${weight}\n}\n${inInstance(`track_process {\nweb\n}\n${more}`, text)}`

const nextKey = `key 2 ${'a'.repeat(32)}`

/** Configurations of two directors that do not fit together. */
export const peerMistakes: Scenarios = {
  'both directors fit together': { ...pair(goodConfig, peerConfig), state: 'OK' },
  'both include files that were not copied, and one has an instance more': {
    argv: ['--copy', '--peer', peerPath],
    probes: probesOf({
      configs: {
        [mainPath]: success(including(goodConfig)),
        [peerPath]: success(including(second(peerConfig), peerPath)),
      },
    }),
    state: 'UNKNOWN',
    rules: ['peer-unreadable'],
  },
  'another health check': warning(
    change('TCP_CHECK {', 'HTTP_GET {\nurl {\npath /health?key=1\n}'),
    'pair-setting',
    'HTTP_GET /health on port 80',
  ),
  'an instance on one director only': critical(change(vrrpInstance, ''), 'pair-instance', 'VI_1', '51'),
  'another virtual_router_id': critical(
    change('virtual_router_id 51', 'virtual_router_id 52'),
    'pair-vrid',
    'VI_1',
    '51',
    '52',
  ),
  'a VIP on this director only': critical(
    change('192.0.2.10/32', '192.0.2.20/32'),
    ['pair-vips', 'pair-vips'],
    '192.0.2.10',
  ),
  'a VIP that one director excludes from its adverts': critical(
    change('192.0.2.10/32', '192.0.2.20/32\n}\nvirtual_ipaddress_excluded {\n192.0.2.10/32'),
    ['pair-vips', 'pair-vips'],
    '192.0.2.10',
  ),
  'a VIP with another prefix length': warning(change('10/32', '10/24'), 'pair-vip-prefix', '/32', '/24'),
  'another password': critical(change('hunter2', 'letmein'), 'pair-authentication', 'VI_1'),
  'another auth_type': critical(
    change('auth_type PASS', 'auth_type AH'),
    'pair-authentication',
    'PASS',
    'AH',
  ),
  'no authentication on the other director': critical(
    change(/ {4}authentication.*?\}\n/s, ''),
    'pair-authentication',
    'PASS',
  ),
  'auth_hmac on this director only': {
    ...pair(signed(goodConfig, key, 'mode permissive'), signed(peerConfig)),
    state: 'CRITICAL',
    rules: ['pair-hmac'],
    names: ['VI_1', 'permissive'],
  },
  'auth_hmac on the other director, and a password on this one': critical(
    signed(peerConfig, key, 'mode receive-only'),
    'pair-hmac',
    'PASS',
  ),
  'a key of auth_hmac that only one director accepts': {
    ...pair(signed(goodConfig, key), signed(peerConfig, 'key 1 hunter2')),
    state: 'CRITICAL',
    rules: ['hmac-off'],
    names: ['7 bytes'],
  },
  'another key of auth_hmac': {
    ...pair(signed(goodConfig, key), signed(peerConfig, key.replace('hex:00', 'hex:ff'))),
    state: 'CRITICAL',
    rules: ['pair-hmac'],
    names: ['key 1'],
  },
  'a key that the other director does not have': {
    ...pair(signed(goodConfig, `${key}\n${nextKey}`, 'active_key 2'), signed(peerConfig, key)),
    state: 'CRITICAL',
    rules: ['pair-hmac'],
    names: ['key 2'],
  },
  'a key that this director does not have': {
    ...pair(signed(goodConfig, key), signed(peerConfig, `${key}\n${nextKey}`, 'active_key 2')),
    state: 'CRITICAL',
    rules: ['pair-hmac'],
    names: ['key 2'],
  },
  'two keys, each on one director': {
    ...pair(signed(goodConfig, key), signed(peerConfig, nextKey, 'active_key 2')),
    state: 'CRITICAL',
    rules: ['pair-hmac'],
    names: ['key 1', 'key 2'],
  },
  'mode enforce too early': {
    ...pair(signed(goodConfig, key, 'mode receive-only'), signed(peerConfig, key)),
    state: 'CRITICAL',
    rules: ['pair-hmac'],
    names: ['receive-only', 'enforce'],
  },
  'another key that nobody uses yet': {
    ...pair(
      signed(goodConfig, `${key}\n${nextKey}`),
      signed(peerConfig, `${key}\n${nextKey.replace('a', 'b')}`),
    ),
    state: 'OK',
    rules: ['pair-hmac-later'],
    names: ['key 2'],
  },
  'another anti_replay': {
    ...pair(signed(goodConfig, key), signed(peerConfig, key, 'anti_replay monotonic')),
    state: 'OK',
    rules: ['pair-hmac-later'],
    names: ['time', 'monotonic'],
  },
  'another advert_int': critical(change('advert_int 1', 'advert_int 2'), 'pair-advert-interval', '1', '2'),
  'another advert_int with VRRP version 3': {
    ...pair(
      edit(/ {4}authentication.*?\}\n/s, 'version 3\n'),
      change(/ {4}authentication.*?\}\n/s, 'version 3\n').replace('advert_int 1', 'advert_int 2'),
    ),
    state: 'WARNING',
    rules: ['pair-advert-interval-v3'],
    names: ['1', '2'],
  },
  'another VRRP version': critical(
    change(/ {4}authentication.*?\}\n/s, 'version 3\n'),
    ['pair-version', 'pair-authentication'],
    '2',
    '3',
  ),
  'unicast on one director only': critical(
    unicast('192.0.2.2', '192.0.2.1', peerConfig),
    'pair-unicast',
    'VI_1',
  ),
  'another multicast group': critical(
    inInstance('mcast_dst_ip 224.0.0.99', peerConfig),
    'pair-unicast',
    '224.0.0.99',
  ),
  'unicast from an address that is not a peer': {
    ...pair(
      unicast('192.0.2.1', '192.0.2.2', goodConfig),
      unicast('192.0.2.3', '192.0.2.1', peerConfig),
      '--copy',
    ),
    state: 'CRITICAL',
    rules: ['pair-unicast'],
    names: ['192.0.2.3'],
  },
  'the same priority': advice(change('priority 100', 'priority 200'), 'pair-priority', '200'),
  'state MASTER on both': advice(change('BACKUP', 'MASTER'), 'pair-master', 'MASTER'),
  'a sync group on this director only': {
    ...pair(group('VI_1', 'VI_2') + second(goodConfig), second(peerConfig)),
    state: 'WARNING',
    rules: ['pair-sync-group'],
    names: ['VI_1', 'VI_2', 'G'],
  },
  'a sync group on the other director only': {
    ...pair(second(goodConfig), group('VI_1', 'VI_2') + second(peerConfig)),
    state: 'WARNING',
    rules: ['pair-sync-group'],
    names: ['VI_1', 'VI_2', 'G'],
  },
  'a weight that only makes the priorities equal': {
    ...pair(tracking(-100, goodConfig), tracking(-100, peerConfig)),
    state: 'OK',
    rules: ['pair-weight'],
    names: ['web', 'VI_1', '100'],
  },
  'a weight that is just enough': {
    ...pair(tracking(-101, goodConfig), tracking(-101, peerConfig)),
    state: 'OK',
  },
  'a large weight, but the other director has nopreempt': {
    ...pair(tracking(-150, goodConfig), tracking(-150, peerConfig, 'nopreempt')),
    state: 'OK',
    rules: ['pair-weight'],
    names: ['web', 'nopreempt'],
  },
  'a small weight that is declared as a preference': {
    ...pair(tracking(-10, goodConfig), tracking(-10, peerConfig), '--preference', 'web'),
    state: 'OK',
  },
  'a small weight, and another tracker is declared as a preference': {
    ...pair(tracking(-10, goodConfig), tracking(-10, peerConfig), '--preference', 'disk'),
    state: 'OK',
    rules: ['pair-weight'],
  },
  'a large weight, but this director has nopreempt and may lose the VIPs for good': {
    ...pair(tracking(-150, edit('state MASTER', 'state BACKUP'), 'nopreempt'), tracking(-150, peerConfig)),
    state: 'OK',
    rules: ['pair-weight'],
    names: ['web on the other director', 'this director has nopreempt'],
  },
  'a large weight, but the other director waits five minutes': {
    ...pair(tracking(-150, goodConfig), tracking(-150, peerConfig, 'preempt_delay 300')),
    state: 'OK',
    rules: ['pair-failover'],
    names: ['web', '5 min'],
  },
  'a small weight, and the directors do not hear each other': {
    ...pair(tracking(-10, goodConfig), tracking(-10, change('advert_int 1', 'advert_int 2'))),
    state: 'CRITICAL',
    rules: ['pair-advert-interval'],
  },
  'nopreempt without a weight': {
    ...pair(tracking(0, goodConfig), tracking(0, peerConfig, 'nopreempt')),
    state: 'OK',
  },
  'the same router_id': advice(change('lvs2', 'lvs1'), 'pair-host-name', 'lvs1'),
  'no virtual server on the other director': critical(
    change(/virtual_server.*/s, ''),
    'pair-virtual-server',
    '192.0.2.10',
  ),
  'another port of a virtual server': critical(
    change('192.0.2.10 80', '192.0.2.10 81').replaceAll(/(real_server \S+) 80/g, '$1 81'),
    ['pair-virtual-server', 'pair-virtual-server'],
    '192.0.2.10',
  ),
  'another real server': warning(
    change('192.0.2.12', '192.0.2.13'),
    ['pair-real-server', 'pair-real-server'],
    '192.0.2.12',
  ),
  'another forwarding method': critical(change('lb_kind DR', 'lb_kind TUN'), 'pair-forwarding', 'DR', 'TUN'),
  'another scheduler': warning(change('lb_algo wlc', 'lb_algo rr'), 'pair-setting', 'wlc', 'rr'),
  'persistence on one director only': warning(
    inVirtualServer('persistence_timeout 300', peerConfig),
    'pair-setting',
    '300',
  ),
  'another weight': warning(
    change('192.0.2.12 80 {', '192.0.2.12 80 {\nweight 5'),
    'pair-setting',
    '192.0.2.12',
    '5',
  ),
  'a sync daemon on the other director only': warning(
    edit('    router_id', 'lvs_sync_daemon eth0 VI_1\n    router_id', peerConfig),
    'pair-sync-daemon',
    'lvs_sync_daemon',
  ),
  'a sync daemon with another id': {
    ...pair(
      inGlobals('lvs_sync_daemon eth0 VI_1 id 1'),
      edit('    router_id', 'lvs_sync_daemon eth0 VI_1 id 2\n    router_id', peerConfig),
    ),
    state: 'WARNING',
    rules: ['pair-sync-daemon'],
    names: ['1', '2'],
  },
  'a sync daemon on another network': {
    ...pair(
      `${inGlobals('lvs_sync_daemon eth0 VI_1 id 1')}${inner(100)}`,
      `${edit('    router_id', 'lvs_sync_daemon eth1 VI_1 id 1\n    router_id', peerConfig)}${inner(50)}`,
    ),
    argv: ['--peer', peerPath, '--copy'],
    state: 'WARNING',
    rules: ['pair-sync-daemon'],
    names: ['eth0', 'eth1'],
    hints: ['Use eth0'],
  },
  'a lost brace in the file of the other director': {
    ...pair(goodConfig, change('        192.0.2.10/32\n    }\n}\n', '        192.0.2.10/32\n    }\n')),
    state: 'CRITICAL',
    rules: ['pair-virtual-server', 'missing-brace'],
    names: ['192.0.2.10'],
  },
  'the file of the other director does not exist': {
    argv: ['--peer', '/nosuch.conf'],
    probes: pair(goodConfig, peerConfig).probes,
    state: 'UNKNOWN',
    rules: ['peer-unreadable'],
    names: ['/nosuch.conf'],
  },
  '--peer with the same file': {
    argv: ['--peer', mainPath],
    probes: pair(goodConfig, peerConfig).probes,
    state: 'UNKNOWN',
    rules: ['peer-same'],
    names: [mainPath],
    hints: ['--peer-id'],
  },
  'one file for both directors': {
    argv: ['--peer', mainPath, '--peer-id', 'lvs2'],
    probes: pair(shared, shared).probes,
    state: 'OK',
  },
  'one file for both directors, without --peer-id': { ...pair(shared, shared), state: 'OK' },
  'lines for three directors, without --peer-id': {
    ...pair(goodConfig, change('    priority 100', '@lvs2 priority 100\n@lvs3 priority 50')),
    state: 'UNKNOWN',
    rules: ['config-id'],
    names: ['lvs2', 'lvs3'],
    hints: ['--peer-id lvs2'],
  },
}
