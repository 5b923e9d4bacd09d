import { describe, expect, test } from 'vitest'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { makeStateDirectory } from '../../../support/probes.ts'
import { section } from '../../settings/support.ts'
import {
  add,
  type Change,
  chain,
  listChanges,
  listConcerns,
  predict,
  replace,
  type Scene,
  tableOf,
  vip,
} from './support.ts'

const same: Change = config => config
const newId = replace('_id 51', '_id 52')
const newServer = add('service', 'real_server 192.0.2.23 80 {\nTCP_CHECK {\n}\n}')
const withoutFirst = replace(/real_server 192.0.2.21[^}]*}\s*}/, '')
const tracked = (weight: number) =>
  chain(
    add('top', `vrrp_script chk {\nscript /bin/chk\nweight ${weight}\n}`),
    add('instance', 'track_script {\nchk\n}'),
  )
const both = (change: Change) => ({ d1: change, d2: change })
const service = `virtual_server ${vip} 80`

describe('during an outage', () => {
  const problem = {
    rule: 'no-answer',
    state: 'CRITICAL',
    text: 'no answer',
    clients: 'all fail',
    about: {},
  } as const
  const report = { host: vip, port: 80, check: 'check_vip_service', target: `${vip} 80`, metrics: [] }
  const scene: Scene = { reports: [{ ...report, state: 'CRITICAL', problems: [problem] }] }
  const toTunnel = replace('lb_kind DR', 'lb_kind TUN')

  test('a new file on the MASTER may be the repair', async () => {
    const concerns = listConcerns(await predict({ d1: toTunnel }, scene))
    expect(concerns).toContain('d1 UNKNOWN cannot-predict')
    expect(concerns).not.toContain('d1 CRITICAL service-would-fail')
  })

  test('one on the standby is not', async () => {
    expect(listConcerns(await predict({ d2: toTunnel }, scene))).toContain('d2 CRITICAL service-would-fail')
  })
})

test.each([
  ['nobody', same, '192.0.2.2', true],
  ['the host', same, '192.0.2.13', false],
  ['an instance', add('instance', 'virtual_ipaddress_excluded {\n192.0.2.13\n}'), '192.0.2.2', false],
  ['static_ipaddress', add('top', 'static_ipaddress {\n192.0.2.13 dev eth0\n}'), '192.0.2.2', false],
])('%s has the address of a new virtual server', async (_, change, own, fails) => {
  const block = 'virtual_server 192.0.2.13 80 {\nprotocol TCP\nlb_kind DR\nreal_server 192.0.2.21 80 {\n}\n}'
  const settings = [section('address', { address: `${own}/24 on eth0` })]
  const concerns = listConcerns(await predict(both(chain(change, add('top', block))), { settings }))
  expect(concerns.includes('d1 CRITICAL service-would-fail')).toBe(fails)
})

test.each([
  ['DR', section('route', { 'route default': 'via 198.51.100.1 dev eth0' }), true],
  ['DR', section('route', { 'route default': 'via 198.51.100.1', 'route 192.0.2.0/24': 'dev eth0' }), false],
  ['NAT', section('sysctl', { 'net.ipv4.ip_forward': '0' }), true],
  ['NAT', section('sysctl', { 'net.ipv4.ip_forward': '1' }), false],
])(
  'the network of the director decides whether it can change from TUN to %s: %#',
  async (method, own, fails) => {
    const scene = {
      loaded: replace('lb_kind DR', 'lb_kind TUN'),
      table: tableOf({ 21: [1, 0], 22: [2, 0] }, 'TUN'),
      settings: [own],
    }
    const concerns = listConcerns(await predict(both(replace('lb_kind TUN', `lb_kind ${method}`)), scene))
    expect(concerns.includes('d1 CRITICAL service-would-fail')).toBe(fails)
  },
)

test.each([
  ['DROP', true],
  ['ACCEPT', false],
])('with the policy %s, the port of a new service is an assumption: %s', async (policy, isNamed) => {
  const settings = [section('filter', { 'iptables INPUT policy': policy })]
  const [prediction] = await predict({ d2: replace(`${vip} 80`, `${vip} 81`) }, { settings })
  expect(prediction?.unseen.some(({ subject }) => subject.includes(`${vip}:81 in`))).toBe(isNamed)
})

describe('the list of changes', () => {
  test.each<[Change, ...string[]]>([
    [replace('priority 100', 'priority 90'), 'changed in place: vrrp_instance WEB: priority 100 becomes 90'],
    [replace('WEB', 'SHOP'), 'changed in place: the top level: vrrp_instance WEB becomes SHOP'],
    [newId, 'made again: vrrp_instance WEB: virtual_router_id 51 becomes 52'],
    [
      add('global', 'vrrp_garp_master_refresh 60'),
      'changed in place: global_defs: vrrp_garp_master_refresh 60 is new',
    ],
    [add('global', 'lvs_flush'), 'ignored until a restart: global_defs: lvs_flush is new'],
    [add('top', 'instance b'), 'refused: the top level: instance b is new'],
    [newServer, `added: real_server 192.0.2.23 80 of ${service}`],
    [replace('protocol TCP', 'protocol UDP'), `removed: ${service}`, `added: ${service}`],
    [
      replace('weight 1', 'weight 1\nuthreshold 9'),
      `ignored until a restart: real_server 192.0.2.21 80 of ${service}: uthreshold 9 is new`,
    ],
    [
      replace('weight 1', 'weight 3\nuthreshold 9'),
      `changed in place: real_server 192.0.2.21 80 of ${service}: weight 1 becomes 3`,
      `changed in place: real_server 192.0.2.21 80 of ${service}: uthreshold 9 is new`,
    ],
    [
      add('instance', 'virtual_routes {\n203.0.113.0/24 via 192.0.2.1\n}'),
      'added: 203.0.113.0/24 via 192.0.2.1 in virtual_routes of vrrp_instance WEB',
    ],
    [replace('lb_kind DR', '# a comment\nlvs_method DR')],
  ])('$1', async (change, ...expected) => {
    expect(listChanges(await predict({ d2: change }))).toEqual(expected)
  })

  test('a service that moves into a group is made again', async () => {
    const change = replace(service, `virtual_server_group G {\n${vip} 80\n}\nvirtual_server group G`)
    expect(listChanges(await predict({ d2: change }))).toContain(`made again: service TCP ${vip}:80`)
  })

  test('it shows that a secret changes, but not the secret', async () => {
    const withSecret = (secret: string) =>
      chain(
        add(
          'instance',
          `authentication {\nauth_type PASS\nauth_pass ${secret}\n}\nnotify_master "/bin/tell -p ${secret}"`,
        ),
        replace('/health', `/health?key=${secret}`),
        replace('TCP_CHECK {', `MISC_CHECK {\nmisc_path "/bin/ask ${secret}"`),
      )
    const predictions = await predict(
      { d2: config => config.replaceAll('48151623', 'hunter22').replace('#top', 'autp_pass hunter22') },
      { loaded: withSecret('48151623') },
    )
    expect(listChanges(predictions).filter(each => each.endsWith('gets another value'))).toHaveLength(4)
    expect(JSON.stringify(predictions)).not.toMatch(/48151623|hunter22/)
  })
})

describe('the verdict', () => {
  const busy = { table: tableOf({ 21: [1, 5], 22: [2, 7] }) }
  const secondDown = { table: tableOf({ 21: [1, 5] }) }
  const tested = { loaded: add('global', 'reload_check_config /run/test.log') }
  const withoutService = replace(/virtual_server .*/s, '')
  const otherPage = replace('/health', '/ready')

  test.each<[string, Parameters<typeof predict>[0], Scene, ...string[]]>([
    ['a new real server', { d1: newServer, d2: newServer }, busy],
    ['a wrong virtual_router_id', { d2: newId }, {}, 'd2 CRITICAL vip-would-split'],
    [
      'a line without its value',
      { d2: replace('priority 100', 'priority') },
      {},
      'd2 CRITICAL keepalived-would-end',
    ],
    [
      'an interface that the director lacks',
      { d2: replace('eth0', 'eth9') },
      {},
      'd2 CRITICAL keepalived-would-end',
    ],
    [
      'the same with reload_check_config',
      { d2: replace('eth0', 'eth9') },
      tested,
      'd2 WARNING reload-would-be-refused',
    ],
    ['a typing mistake', { d2: add('instance', 'nopremt') }, {}, 'd2 WARNING file-has-mistake'],
    ['a lost brace', { d2: add('top', 'vrrp_script chk {') }, {}, 'd2 CRITICAL file-has-mistake'],
    ['an empty file', { d2: () => '' }, {}, 'd2 CRITICAL file-has-mistake'],
    ['an old typing mistake', { d2: newServer }, { loaded: add('instance', 'nopremt') }],
    [
      'an old one, and reload_check_config',
      { d2: tested.loaded },
      { loaded: add('instance', 'nopremt') },
      'd2 CRITICAL keepalived-would-end',
    ],
    [
      'a start with a typing mistake, if only the old file has reload_check_config',
      { d2: replace(/reload_check_config.*/, 'nopremt') },
      { ...tested, isStopped: true },
      'd2 WARNING file-has-mistake',
    ],
    [
      'a start with a typing mistake, reload_check_config, and a change that a reload refuses',
      { d2: chain(tested.loaded, add('instance', 'nopremt'), add('top', 'instance b')) },
      { isStopped: true },
      'd2 CRITICAL keepalived-would-end',
    ],
    [
      'an include that was not copied',
      { d2: add('top', 'include absent.conf') },
      {},
      'd2 UNKNOWN cannot-predict',
    ],
    [
      'a real server with connections goes',
      { d1: withoutFirst },
      busy,
      'd1 WARNING connections-would-break',
      'd1 WARNING failure-would-be-worse',
    ],
    ['a service with clients goes', { d1: withoutService }, busy, 'd1 CRITICAL service-would-be-removed'],
    [
      'a service with a few ended connections goes',
      both(withoutService),
      { ...busy, isIdle: true },
      'd1 WARNING service-would-be-removed',
    ],
    [
      'a service with many ended connections goes',
      { d1: withoutService },
      { table: tableOf({ 21: [1, 9], 22: [2, 9] }), isIdle: true },
      'd1 CRITICAL service-would-be-removed',
    ],
    ['a service without clients goes', { d1: withoutService, d2: withoutService }, {}],
    ['it only goes on the standby', { d2: withoutService }, busy, 'd2 WARNING failure-would-be-worse'],
    [
      'a VIP with clients goes',
      { d1: replace(/vrrp_instance.*/s, '') },
      {
        ...busy,
        loaded: config => (config.includes('150') ? config : config.replace(/vrrp_instance.*/s, '')),
      },
      'd1 CRITICAL vip-would-be-removed',
      'd1 CRITICAL service-would-be-removed',
    ],
    [
      'the last healthy real server is drained',
      { d1: replace('weight 1', 'weight 0') },
      secondDown,
      'd1 CRITICAL no-server-would-remain',
    ],
    [
      'the quorum is lost',
      { d1: add('service', 'quorum 2\nsorry_server 192.0.2.29 80') },
      secondDown,
      'd1 CRITICAL sorry-server-would-answer',
    ],
    [
      'the check of a dead real server changes',
      both(otherPage),
      secondDown,
      'd1 WARNING dead-server-would-return',
    ],
    ['the same with alpha', both(otherPage), { ...secondDown, loaded: add('service', 'alpha') }],
    [
      'only its status changes',
      both(replace('/health', '/health\nstatus_code 204')),
      secondDown,
      'd1 WARNING dead-server-would-return',
    ],
    [
      'all real servers are new, with alpha',
      both(config => config.replaceAll('192.0.2.2', '192.0.2.3')),
      { loaded: add('service', 'alpha\nwarmup 20') },
      'd1 CRITICAL servers-would-wait',
    ],
    ['only its interval changes', { d1: replace('delay_loop 5', 'delay_loop 4') }, secondDown],
    [
      'a weight of ipvsadm stays',
      { d1: newServer },
      { table: tableOf({ 21: [5, 0], 22: [2, 0] }) },
      'd1 OK change-by-hand-stays',
    ],
    [
      'a weight of ipvsadm is undone',
      { d1: replace('weight 1', 'weight 3') },
      { table: tableOf({ 21: [0, 0], 22: [2, 0] }) },
      'd1 WARNING change-by-hand-undone',
    ],
    [
      'a weight on an old keepalived',
      { d2: replace('weight 1', 'weight 3') },
      { version: '2.2.1' },
      'd2 WARNING keepalived-defect',
    ],
    [
      'a weight that cannot move the VIP',
      { d1: replace('-60', '-20') },
      { loaded: tracked(-60) },
      'd1 WARNING failure-would-be-worse',
    ],
  ])('%s', async (_, changes, scene, ...expected) => {
    expect(listConcerns(await predict(changes, scene))).toEqual(expected)
  })

  test('an older agent leaves it open, but the main changes are listed', async () => {
    const alter = (answer: string) =>
      answer.replace(/"(outline|balancing|mistakes|interfaces)"/g, '"later_$1"')
    const predictions = await predict({ d2: replace('weight 1', 'weight 3') }, { alter })
    expect(listChanges(predictions)).toEqual([
      `changed in place: real_server 192.0.2.21 80 of ${service}: weight 1 becomes 3`,
    ])
    expect(listConcerns(predictions)).toEqual(['d2 UNKNOWN cannot-predict'])
    expect(listConcerns(await predict({ d2: add('top', 'instance b') }, { alter }))).toEqual([
      'd2 UNKNOWN cannot-predict',
    ])
  })
})

describe('the order', () => {
  const listHosts = async (change: Change) =>
    (await predict({ d1: change, d2: change })).map(({ question }) => question.host)

  test('the standby comes first, unless that would move the VIP', async () => {
    expect(await listHosts(newServer)).toEqual(['d2', 'd1'])
    expect(await listHosts(config => config.replace('150', '250').replace('100', '200'))).toEqual([
      'd1',
      'd2',
    ])
  })

  test('if each order causes a split brain, the standby must stop meanwhile', async () => {
    const predictions = await predict({ d1: newId, d2: newId })
    expect(listConcerns(predictions)).toContainEqual(expect.stringMatching(/CRITICAL vip-would-split/))
    expect(predictions.at(-1)?.steps?.flatMap(({ action }) => action.command ?? [])).toEqual(
      ['stop', 'reload', 'start'].map(verb => `systemctl ${verb} keepalived`),
    )
  })
})

describe('the files on the director', () => {
  test('are compared with the remembered ones', async () => {
    const predictions = await predict({ d2: undefined }, { edited: newId })
    expect(listConcerns(predictions)).toEqual(['d2 CRITICAL vip-would-split'])
    expect(predictions[0]?.notes?.[0]).toBe('the new file is on d2, but keepalived has not loaded it')
  })

  test('without these, only a fatal mistake is certain', async () => {
    const ask = async (edited: Change) =>
      listConcerns(await predict({ d2: undefined }, { edited, isRemembered: false }))
    expect(await ask(newServer)).toEqual(['d2 UNKNOWN cannot-predict'])
    expect(await ask(replace('eth0', 'eth9'))).toEqual([
      'd2 CRITICAL keepalived-would-end',
      'd2 UNKNOWN cannot-predict',
    ])
  })

  test('a refused file has not arrived', async () => {
    const edited = add('top', 'instance b')
    const [prediction] = await predict({ d2: edited }, { edited, description: { refusedFor: 'setting' } })
    expect(prediction?.notes?.[0]).toContain('has refused it')
  })

  test('a loaded file has arrived if the kernel has it too', async () => {
    expect(await predict({ d2: same })).toMatchObject([
      { concerns: [], outcome: expect.stringContaining('has loaded d2.conf') },
    ])
    expect(listConcerns(await predict({ d2: same }, { loaded: newServer }))).toEqual([
      'd2 WARNING kernel-differs',
    ])
    expect(listConcerns(await predict({ d2: same }, { description: { loaded: 'unknown' } }))).toEqual([
      'd2 UNKNOWN cannot-predict',
    ])
  })
})

describe('new health checks', () => {
  const absent = async () => failure('missing', '')
  const refused: Probes['tcp'] = async () => failure('refused', 'connection refused')
  /** The shell of a director. Without a state, the restricted key refuses the call. */
  function answerBySsh(state: string | undefined, calls: string[] = []): Scene {
    const finding = { values: { symptom: 'connection refused' } }
    const stdout =
      state === undefined
        ? 'LVS SSH UNKNOWN - this key only runs the agent'
        : JSON.stringify({ check: 'check_vip_service', state, text: '', finding })
    const command: Probes['command'] = async (_, words) => {
      if (words.at(-1)?.includes('check_vip_service')) calls.push(words.slice(-2).join(' '))
      return success({ stdout, stderr: '', exitCode: 2 }) as Awaited<ReturnType<Probes['command']>>
    }
    return {
      transport: 'ssh',
      probes: { command, tcp: refused, describeFile: absent, environment: () => failure('missing', '') },
    }
  }

  test('run on the director, where a failure affects clients unless alpha is set', async () => {
    const calls: string[] = []
    expect(listConcerns(await predict({ d1: newServer }, answerBySsh('CRITICAL', calls)))).toEqual([
      'd1 CRITICAL health-check-would-fail',
    ])
    expect(calls).toEqual([
      expect.stringMatching(/^192.0.2.2 .* check_vip_service --tcp -H 192.0.2.23 -p 80 /),
    ])
    const careful = { ...answerBySsh('CRITICAL'), loaded: add('service', 'alpha') }
    expect(listConcerns(await predict({ d1: newServer }, careful))).toEqual([
      'd1 WARNING health-check-would-fail',
    ])
    expect(await predict({ d2: newServer }, answerBySsh('OK'))).toMatchObject([
      { concerns: [], notes: expect.arrayContaining(['192.0.2.23 passes the new health checks from d2']) },
    ])
  })

  test('a changed check that all real servers fail is an outage', async () => {
    const change = chain(replace('/health', '/helth'), replace('TCP_CHECK {', 'TCP_CHECK {\nconnect_port 81'))
    expect(listConcerns(await predict({ d1: change }, answerBySsh('CRITICAL')))).toContain(
      'd1 CRITICAL no-server-would-remain',
    )
  })

  test.each([
    [
      'NRPE',
      {
        probes: {
          tcp: refused,
          findProgram: async (path: string) => success(path),
          store: makeStateDirectory(),
          command: absent,
        },
      },
    ],
    ['the restricted key', answerBySsh(undefined)],
  ])('with %s they run on this host, and the answer says so', async (_, scene) => {
    const [prediction] = await predict({ d2: newServer }, scene)
    expect(prediction?.concerns).toMatchObject([
      { state: 'WARNING', because: expect.stringContaining('not run on d2') },
    ])
  })

  test.each([
    ['', 1],
    ['bindto 192.0.2.3', 0],
  ])('a described check only runs on the director if it has no source of its own: %s', async (line, runs) => {
    const calls: string[] = []
    const edited = add('service', `real_server 192.0.2.23 80 {\nTCP_CHECK {\n${line}\n}\n}`)
    await predict({ d2: undefined }, { ...answerBySsh('OK', calls), edited, isRemembered: true })
    expect(calls).toHaveLength(runs)
  })

  test('a script is never run, and a query never gets into a command line', async () => {
    const calls: string[] = []
    const change = chain(
      replace('TCP_CHECK {', 'MISC_CHECK {\nmisc_path /bin/ask'),
      replace('/health', '/health?key=hunter22'),
    )
    const predictions = await predict({ d1: change }, answerBySsh('OK', calls))
    expect(calls).toEqual([])
    expect(predictions[0]?.unseen.map(({ reason }) => reason)).toContain(
      'a prediction does not run a MISC_CHECK',
    )
    expect(JSON.stringify(predictions)).not.toContain('hunter22')
  })
})

test('a vmac that sends IGMP only harms clients at the reload of a standby', async () => {
  const change = add('global', 'router_id new')
  const scene = { loaded: add('instance', 'use_vmac'), igmpSenders: ['WEB'] }
  const listRules = async (...words: Parameters<typeof predict>) =>
    (await predict(...words)).flatMap(({ concerns }) => concerns.map(({ rule }) => rule))
  expect(await listRules({ d2: change }, scene)).toEqual(['vmac-would-move'])
  expect(await listRules({ d1: change }, scene)).toEqual([])
  expect(await listRules({ d2: change }, { ...scene, igmpSenders: undefined })).toEqual([])

  const isUnseen = async (...words: Parameters<typeof predict>) =>
    (await predict(...words)).some(({ unseen }) => unseen.some(({ subject }) => subject.includes('IGMP')))
  expect(await isUnseen({ d2: change }, { ...scene, igmpSenders: undefined })).toBe(true)
  expect(await isUnseen({ d1: change }, { ...scene, igmpSenders: undefined })).toBe(false)
  expect(await isUnseen({ d2: change }, { ...scene, igmpSenders: [] })).toBe(false)
})
