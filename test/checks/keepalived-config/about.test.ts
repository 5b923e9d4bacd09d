import { expect, test } from 'vitest'
import { check } from '../../../lib/checks/keepalived-config/check.ts'
import { toReading } from '../../../lib/checks/keepalived-config/file/gather/remarks.ts'
import { readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { statementsOf } from '../../../lib/plugin/result/finding.ts'
import {
  configFiles,
  edit,
  goodConfig,
  inGlobals,
  inInstance,
  inRealServer,
  inVirtualServer,
  mainPath,
  peerConfig,
  probesOf,
} from '../../support/keepalived-config.ts'
import { judge } from '../../support/scenario.ts'
import { pair } from './mistakes/pair.ts'

const on = (text: string, includes: Readonly<Record<string, string>> = {}) => ({
  probes: probesOf({ configs: { [mainPath]: success(configFiles(text, { includes })) } }),
})
const vips = Array.from({ length: 9 }, (_, at) => `192.0.2.${10 + at * 10}`)
const withVips = (text: string) => edit('192.0.2.10/32', vips.join('\n'), text)
const instance = { instances: ['VI_1'], vips: ['192.0.2.10'] }
const service = { services: ['TCP 192.0.2.10:80'] }
const group = (entries: string, text = goodConfig) =>
  `virtual_server_group G {\n${entries}\n}\n${edit('192.0.2.10 80', 'group G', text)}`
const missingScript = 'notify_up /opt/missing'

test.each([
  ['global_defs', on(inGlobals('nonsense')), 'unknown-keyword', {}],
  ['an instance', on(withVips(inInstance('nonsense'))), 'unknown-keyword', { ...instance, vips }],
  [
    'a VIP',
    on(edit('192.0.2.20', '192.0.2.20 scope far', withVips(goodConfig))),
    'vip-option',
    { ...instance, vips: ['192.0.2.20'] },
  ],
  [
    'a sync group',
    on(`${goodConfig}vrrp_sync_group G {\ngroup {\nVI_1\n}\n}`),
    'sync-group-single',
    instance,
  ],
  [
    'a tracker',
    on(`vrrp_script s {\nscript /opt/missing\n}\n${goodConfig}`),
    'script-missing',
    { trackers: ['s'] },
  ],
  ['a virtual server', on(inVirtualServer('nonsense')), 'unknown-keyword', service],
  [
    'a real server',
    on(inRealServer('nonsense')),
    'unknown-keyword',
    { ...service, realServers: ['192.0.2.11'] },
  ],
  [
    'a virtual server that keepalived ignores',
    on(`${goodConfig}virtual_server 192.0.2.10 81 {\nprotocol TCP\n}`),
    'no-real-servers',
    { services: ['TCP 192.0.2.10:81'] },
  ],
  [
    'a group',
    on(group('192.0.2.1-9 80', inVirtualServer('nonsense'))),
    'unknown-keyword',
    { services: vips.map((_, at) => `TCP 192.0.2.${at + 1}:80`) },
  ],
  [
    'too many services to list',
    on(
      group(
        '2001:db8::1-ffff 80',
        inVirtualServer('nonsense').replaceAll('real_server 192.0.2.', 'real_server 2001:db8:1::'),
      ),
    ),
    'unknown-keyword',
    {},
  ],
  [
    'a file that a block includes',
    on(inRealServer('include w'), { w: 'alpha maybe\n' }),
    'invalid-setting',
    { ...service, realServers: ['192.0.2.11'] },
  ],
  [
    'a script of nine real servers',
    on(inVirtualServer(vips.map(each => `real_server ${each} 80 {\n${missingScript}\n}`).join('\n'))),
    'script-missing',
    { ...service, realServers: vips },
  ],
  [
    'a script of a real server and its virtual server',
    on(inVirtualServer('quorum_up /opt/missing', inRealServer(missingScript))),
    'script-missing',
    service,
  ],
  ['a mistake that ends all instances', on(edit('    virtual_router_id 51\n', '')), 'vrrp-stops', {}],
  [
    'strict mode in global_defs',
    on(withVips(inGlobals('vrrp_strict'))),
    'balanced-vip-dropped',
    { ...instance, vips },
  ],
  [
    'an instance with two names',
    pair(goodConfig, edit('VI_1', 'WEB', edit('id 51', 'id 52', peerConfig))),
    'pair-vrid',
    { ...instance, instances: ['VI_1', 'WEB'] },
  ],
  [
    'the entry of a group that one director lacks',
    pair(group('192.0.2.10 80\n192.0.2.10 81'), peerConfig),
    'pair-virtual-server',
    { services: ['TCP 192.0.2.10:81'] },
  ],
])('what a problem is about: %s', async (_, scenario, rule, about) => {
  const findings = statementsOf(await judge(check, scenario))
  const found = findings.find(each => each.rule === rule)?.about
  expect(found && { ...found, host: undefined }).toEqual(about)
})

test('a secret is neither a name nor a value', async () => {
  const text = `$IT=hunter2x\n${edit('hunter2', '$IT', edit('VI_1', '$IT', inInstance('$IT\nnotify /opt/$IT')))}`
  const finding = await judge(check, on(text))
  expect(statementsOf(finding).map(({ rule }) => rule)).toEqual(['script-missing', 'unknown-keyword'])
  expect(JSON.stringify(finding)).not.toContain('hunter2')
})

test('all lists together have a limit, and the first problems keep theirs', async () => {
  const real = (at: number) => `real_server 2001:db8:1::${at} 80 {\nnonsense\n}\n`
  const servers = Array.from({ length: 40 }, (_, at) => real(at + 1)).join('')
  const text = `virtual_server_group G {\n2001:db8::1-3ff 80\n}\nvirtual_server group G {\n${servers}}\n`
  const { remarks } = toReading(readFiles(configFiles(text)), [])
  const sizes = remarks.flatMap(({ rule, about }) =>
    rule === 'unknown-keyword' ? [about?.services?.length] : [],
  )
  expect([sizes.length, sizes[0], sizes.at(-1)]).toEqual([40, 1023, undefined])
})
