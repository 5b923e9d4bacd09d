import { describe, expect, test } from 'vitest'
import { runObjects } from '../../../lib/cluster/commands/objects/objects.ts'
import { emptyLayout } from '../../../lib/cluster/load/plan/layout.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { writeAnswer } from '../../../lib/cluster/wire/write-answer.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { sourcesOf } from '../../support/config-sources.ts'
import { checks } from '../../support/plan.ts'
import { makeTimedStateDirectory, probesThatAnswer } from '../../support/probes.ts'
import { ping } from '../generated/network.ts'
import { describeConfig, instance } from './support.ts'

const missing = failure('missing', 'it does not exist')
const signal = new AbortController().signal
const names = 'directors: [{ name: d1, address: 192.0.2.1 }, { name: d2, address: 192.0.2.2 }]\n'
const copies = names.replace(/name: (d\d)/g, 'name: $1, config: $1.conf')
const first = instance({ priority: 150 })
const second = instance()
const web = (server: string) =>
  `virtual_server 192.0.2.10 80 {\nlb_algo rr\nlb_kind DR\nprotocol TCP\nreal_server ${server} 80 {\nTCP_CHECK {\n}\n}\n}\n`

const refused = 'connect to address 192.0.2.1 port 5666: Connection refused'
const healthy = writeAnswer({
  layout: emptyLayout(''),
  began: 0,
  ended: 0,
  reports: [{ host: '', check: 'check_lvs_director', target: '', state: 'OK', problems: [], metrics: [] }],
  views: [],
})

/** A monitoring host whose agents answer by NRPE. No packet is sent: each connection is refused, and is noted. */
class Monitor {
  readonly cache = new Map<string, { text: string; time: number }>()
  /** The output for lvs_describe, by address. Without one, the agent refuses each connection. */
  answers: Record<string, string | Promise<string>> = {}
  /** The output for lvs_status, by address, if it is not that of a healthy director. */
  results: Record<string, string> = {}
  files: Record<string, string> = {}
  connected: string[] = []

  constructor(site: string, ...configs: readonly string[]) {
    this.files['/etc/shop.yaml'] = `cluster: shop\n${site}`
    this.load(...configs)
  }

  load(...configs: readonly string[]) {
    this.answers = Object.fromEntries(
      configs.map((config, at) => [
        `192.0.2.${at + 1}`,
        describeConfig(config, { hostName: `d${at + 1}.example.com` }),
      ]),
    )
  }

  readonly #connect = async ({ target }: { target: { host: string; port: number } }) => {
    this.connected.push(`${target.host}:${target.port}`)
    return failure('refused', 'connection refused')
  }

  readonly probes: Probes = {
    ...probesThatAnswer(missing),
    readFile: async path => (path in this.files ? success(Buffer.from(this.files[path] ?? '')) : missing),
    configFiles: async path =>
      success({
        sources: sourcesOf(this.files[path] ?? ''),
        configId: 'm',
        version: '2.2.7',
        diagnostics: [],
      }),
    findProgram: async path => (path.endsWith('check_nrpe') ? success(path) : missing),
    command: async (program, argv) => {
      if (!program.endsWith('check_nrpe')) return missing
      const address = argv[argv.indexOf('-H') + 1] ?? ''
      const [answer, results = healthy] = [this.answers[address], this.results[address]]
      const stdout = answer === undefined ? refused : argv.includes('lvs_describe') ? await answer : results
      return success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
    },
    tcp: this.#connect,
    http: this.#connect,
    store: makeTimedStateDirectory(this.cache),
  }

  age(seconds: number) {
    for (const entry of this.cache.values()) entry.time -= seconds * 1000
  }

  async check(...words: readonly string[]) {
    this.connected = []
    const cluster = words.includes('192.0.2.1') ? [] : ['--site', '/etc/shop.yaml']
    return (
      await runCheck(['check_lvs_cluster', ...cluster, '-v', ...words], signal, {
        probes: this.probes,
        colour: false,
      })
    ).stdout
  }

  compare(...words: readonly string[]) {
    return this.check('--configuration', ...words)
  }

  async objects(format: string, ...words: readonly string[]) {
    const program = {
      checks: [...checks.values()],
      probes: this.probes,
      colour: false,
      runCheck: async () => ({ exitCode: 0, stdout: '' }) as const,
    }
    const { stdout, stderr = '' } = await runObjects(
      [format, '--site', '/etc/shop.yaml', ...words],
      signal,
      program,
    )
    return stdout + stderr
  }
}

describe('all directors are compared with each other', () => {
  const three = names.replace(']', ', { name: d3, address: 192.0.2.3 }]')

  test('a healthy pair', async () => {
    expect(await new Monitor(names, first, second).compare()).toMatch(
      /OK - shop: d1 and d2 fit together, with 1 VIP/,
    )
  })

  test.each([0, 1, 2])('director %i of three has another virtual_router_id', async odd => {
    const configs = [150, 100, 50].map((priority, at) => instance({ priority, id: at === odd ? 52 : 51 }))
    const output = await new Monitor(three, ...configs).compare()
    expect(output).toMatch(
      new RegExp(
        `CRITICAL - WEB has virtual_router_id 52 on d${odd + 1}, but 51 on d\\d\\. See d${odd + 1}:keepalived.conf:3:\\d+\\. `,
      ),
    )
    expect(output).toContain('faults=1;')
  })

  test('the second and the third differ, but each fits the first', async () => {
    const mail = (priority: number, more = '') =>
      instance({ name: 'MAIL', id: 60, priority, vips: ['192.0.2.25'], more })
    const third = instance({ priority: 50 }) + mail(100, 'advert_int 2')
    const output = await new Monitor(three, first, second + mail(150), third).compare()
    expect(output).toMatch(/CRITICAL - .*MAIL.* d2.* d3/)
  })

  test('equal priorities are only advice', async () => {
    expect(await new Monitor(three, first, second, second).compare()).toMatch(/^[A-Z ]+ OK - /)
  })

  test('an instance needs only two directors', async () => {
    const third = instance({ priority: 50 })
    const mail = (priority: number) => instance({ name: 'MAIL', id: 60, priority, vips: ['192.0.2.25'] })
    const monitor = new Monitor(three, first + mail(150), second + mail(100), third)
    expect(await monitor.compare()).toContain('OK - shop: d1, d2 and d3 fit together')
    monitor.load(first + mail(150), second, third)
    expect(await monitor.compare()).toMatch(/CRITICAL - .*MAIL .* is missing from/)
  })
})

describe('a director that does not answer', () => {
  test('keeps its last known description, with its age', async () => {
    const monitor = new Monitor(names, first + web('192.0.2.21'), second + web('192.0.2.21'))
    await monitor.check()
    monitor.age(3 * 3600)
    monitor.load()
    const output = await monitor.check()
    expect(monitor.connected).toContain('192.0.2.10:80')
    expect(output).toContain('the last known description of d1 is 3 h old')
    expect(await monitor.objects('nagios')).toMatch(/TCP 80.*Note: the last known description of d1/s)
    expect(await monitor.objects('nagios', '-o', '/no/folder', '--check')).toContain(
      'UNKNOWN - NRPE gets no description from d1',
    )
  })

  test('keeps only what the others have not given up since', async () => {
    const mail =
      instance({ name: 'MAIL', id: 60, vips: ['192.0.2.25'] }) + web('192.0.2.26').replace('.10 ', '.25 ')
    const retired = web('192.0.2.23').replace('.10 ', '.12 ')
    const monitor = new Monitor(
      names,
      first,
      instance({ vips: ['192.0.2.10', '192.0.2.12'] }) + mail + web('192.0.2.22') + retired,
    )
    await monitor.compare()
    monitor.load(first + web('192.0.2.21'))
    const hosts = (await monitor.objects('nagios')).match(/(?<=address +)192\.0\.2\.\d\d/g)
    expect(hosts?.toSorted()).toEqual(['192.0.2.10', '192.0.2.21', '192.0.2.25', '192.0.2.26'])
    const output = await monitor.check()
    expect(monitor.connected).toContain('192.0.2.25:80')
    expect(output).toContain('. The same for 1 more VIP')
  })

  test('is not compared: it may have changed since', async () => {
    const monitor = new Monitor(names, first, second)
    await monitor.compare()
    monitor.load(instance({ priority: 150, id: 52 }))
    expect(await monitor.compare()).toMatch(
      /^LVS CLUSTER UNKNOWN - d2 does not report its configuration: connection refused/,
    )
  })

  test('and was never heard: the services of the site file are still checked, and objects refuses', async () => {
    const monitor = new Monitor(`${names}services: { "192.0.2.10:443": { check: tcp } }`)
    const output = await monitor.check()
    expect(monitor.connected).toContain('192.0.2.10:443')
    expect(output).toContain('[UNKNOWN] the configuration of d1 is unknown')
    expect(output).not.toContain('site-outdated')
    expect(await monitor.objects('nagios')).toContain(
      'UNKNOWN - NRPE gets no description from d1: connection refused',
    )
  })

  test('does not hold up the checks, and its late answer adds to them', async () => {
    const monitor = new Monitor(names, first + web('192.0.2.21'), second + web('192.0.2.21'))
    await monitor.check()
    const late = Promise.withResolvers<string>()
    monitor.answers['192.0.2.2'] = late.promise
    const running = monitor.check()
    await expect.poll(() => monitor.connected).toContain('192.0.2.21:80')
    late.resolve(describeConfig(second + web('192.0.2.21') + web('192.0.2.22').replace('10 80', '10 81')))
    expect(await running).toContain('virtual server TCP 192.0.2.10:81 is missing from d1')
    expect(monitor.connected).toContain('192.0.2.10:81')
    expect(monitor.connected.filter(each => each === '192.0.2.21:80')).toHaveLength(1)
  })
})

test('an edit counts when keepalived has loaded it', async () => {
  const monitor = new Monitor(names, first, second)
  await monitor.compare()
  monitor.age(60)
  const edited = instance({ id: 52 })
  monitor.answers['192.0.2.2'] = describeConfig(edited, { loaded: 'no', loadedAgo: 3600 })
  for (const _ of [1, 2])
    expect(await monitor.compare()).toMatch(
      /OK - shop: d1 and d2 fit together.*keepalived on d2 has not loaded the last change/s,
    )
  monitor.cache.clear()
  expect(await monitor.compare()).toMatch(/51 on d1, but 52 on d2.*so it may still run other settings/s)
  monitor.load(first, edited)
  expect(await monitor.compare()).toContain('51 on d1, but 52 on d2')
})

test('a difference that only needs a reload says so', async () => {
  const monitor = new Monitor(names, first, second)
  await monitor.compare()
  const vips = ['192.0.2.10', '192.0.2.11']
  monitor.load(first, instance({ vips }))
  expect(await monitor.compare()).toContain('. Add it to d1, or remove it from d2')
  monitor.answers['192.0.2.1'] = describeConfig(instance({ priority: 150, vips }), {
    loaded: 'no',
    loadedAgo: 3600,
  })
  expect(await monitor.compare()).toContain('. Load the changed file on d1: systemctl reload keepalived')
  monitor.answers['192.0.2.1'] = describeConfig(instance({ priority: 150, vips }), {
    loaded: 'no',
    loadedAgo: 3600,
    manager: { isContainer: true, pid: 7 },
  })
  expect(await monitor.compare()).toContain('Load the changed file on d1: kill -HUP 7')
})

describe('a site file with copies', () => {
  const withCopies = (...configs: readonly string[]) => {
    const monitor = new Monitor(copies, ...configs)
    Object.assign(monitor.files, { '/etc/d1.conf': `# A comment\n${first}`, '/etc/d2.conf': second })
    return monitor
  }

  test('is quiet if they say the same', async () => {
    expect(await withCopies(first, second).compare()).toContain('OK - ')
  })

  test('reports an old copy, and the director wins', async () => {
    const vips = ['192.0.2.10', '192.0.2.11']
    const monitor = withCopies(instance({ priority: 150, vips }), instance({ vips }))
    expect(await monitor.compare()).toContain(
      'WARNING - the copy /etc/d1.conf differs from d1 in VIP 192.0.2.11 (and so does that of d2)',
    )
    expect(await monitor.objects('nagios')).toMatch(
      /shop-vip-192.0.2.11.*Note: the copy \/etc\/d1.conf was ignored/s,
    )
    expect(await monitor.objects('nagios', '--offline')).not.toContain('192.0.2.11')
  })

  test('works with older agents, and says so', async () => {
    const monitor = withCopies()
    monitor.answers = {
      '192.0.2.1': "NRPE: Command 'lvs_describe' not defined",
      '192.0.2.2': 'LVS CLUSTER UNKNOWN - unknown option',
    }
    const output = await monitor.check()
    expect(output).toContain('the copy /etc/d1.conf stands in for d1')
    expect(output).not.toContain('description-missing')
    monitor.files['/etc/shop.yaml'] = names
    expect(await monitor.check()).toContain('d2 does not report its configuration')
  })
})

describe('a change on the directors', () => {
  test.each(['nagios', 'icinga2'])('is reported until the files for %s are generated again', async format => {
    const monitor = new Monitor(names, first + web('192.0.2.21'), second + web('192.0.2.21'))
    const generate = async () => {
      const values = (await monitor.objects(format)).match(new RegExp(`${format}:[\\da-z]{4,}`, 'g')) ?? []
      // Cluster, Configuration and Redundancy.
      expect(values).toHaveLength(3)
      return ['--generated', values[0] ?? '']
    }
    const old = await generate()
    expect(await monitor.compare(...old)).toContain('OK - ')
    monitor.load(first + web('192.0.2.22'), second + web('192.0.2.22'))
    expect(await monitor.compare(...old)).toContain(
      `WARNING - the generated files do not monitor real server 192.0.2.22:80 (DR) of TCP 192.0.2.10:80 | faults=1;;;0 alarms=1;;;0;2\nhint: Generate them again: lvs-checks objects ${format} --site /etc/shop.yaml -o DIR`,
    )
    const command =
      'lvs-checks objects nagios --classic d1=192.0.2.1 d2=192.0.2.2 --monitoring ::1 -o /srv/lvs'
    expect(await monitor.compare(...old, '--regenerate', command)).toContain(
      `. Generate them again: ${command} | `,
    )
    expect(await monitor.compare(...(await generate()))).toContain('OK - ')
    monitor.load(
      first + web('192.0.2.21').replace(/}\n$/, 'real_server 192.0.2.24 80 {\n}\n}\n'),
      second + web('192.0.2.21'),
    )
    expect(await monitor.compare(...old, '--regenerate', command)).toMatch(/^[^\n]*192.0.2.24:80 .* d2.* d1/)
    monitor.load(first, second)
    expect(await monitor.compare(...old)).toContain(
      'WARNING - the generated files monitor 2 hosts or services that the cluster no longer has',
    )
  })

  test('needs no copy of the site file, and neither does the command that is printed', async () => {
    const monitor = new Monitor('directors: [{ config: a.conf }, { config: b.conf }]')
    const copy = (text: string, at: number) =>
      `global_defs {\nrouter_id d${at}\n}\n${text.replace('{\n', `{\nunicast_src_ip 192.0.2.${at}\n`)}${web('192.0.2.21')}`
    const copies = { '/etc/a.conf': copy(first, 1), '/etc/b.conf': copy(second, 2) }
    const site = monitor.files
    monitor.files = { ...site, ...copies }
    const objects: string = await monitor.objects('nagios', '--offline')
    const skipped = ['--skip-copy', 'a.conf=d1=192.0.2.1', '--skip-copy', 'b.conf=d2=192.0.2.2']
    for (const call of objects.match(/lvs-check_lvs_(?:cluster|failover)!.*/g) ?? [''])
      expect(call).toContain(skipped.join(' '))
    const words = [...skipped, '--generated', /nagios:\w+/.exec(objects)?.[0] ?? '']
    monitor.load(first + web('192.0.2.22'), second + web('192.0.2.22'))
    expect(await monitor.compare()).toContain('the copy /etc/a.conf differs from d1')
    const stale: string = await monitor.compare(...words)
    expect(stale).toMatch(/^[^\n]*WARNING - the generated files do not monitor real server 192.0.2.22:80/)
    expect(stale).toContain(`lvs-checks objects nagios --site /etc/shop.yaml ${skipped.join(' ')} -o DIR`)
    monitor.files = site
    expect(await monitor.compare(...words)).toBe(stale)
    const again: string = await monitor.objects('nagios', ...skipped)
    expect(again).toMatch(/host_name +d2\n[^}]*address +192.0.2.2\n/)
    expect(again).toContain(skipped.join(' '))
    // The user has replaced the copies in the site file since.
    monitor.files['/etc/shop.yaml'] = `cluster: shop\n${names}`
    expect(await monitor.compare(...words)).toBe(stale)
  })

  test('does not end the checks of what the site file names', async () => {
    const site = `${names}real-servers: { web1: [192.0.2.21] }\nservices: { "192.0.2.11:80": {} }`
    const monitor = new Monitor(site, first + web('192.0.2.22'), second + web('192.0.2.22'))
    expect(await monitor.check()).toContain('No director has 192.0.2.11:80 in its keepalived.conf')
    expect(monitor.connected).toEqual(expect.arrayContaining(['192.0.2.10:80', '192.0.2.11:80']))
    expect(await monitor.objects('nagios')).toContain(
      'UNKNOWN - services: the cluster does not have 192.0.2.11:80',
    )
  })
})

test('a VIP of the site file that the directors have lost is an outage, with its cause', async () => {
  const monitor = new Monitor(`${names}vips: { 192.0.2.11: {} }`, first, second)
  monitor.probes.ping = async ({ target }) => ping(target, target !== '192.0.2.11')
  expect(await monitor.check('--about', 'clients')).toMatch(
    /^LVS CLUSTER CRITICAL - Clients .*192.0.2.11. No director has 192.0.2.11 in its keepalived.conf/,
  )
})

test.each([
  [true, /^LVS CLUSTER OK/, 2],
  [undefined, /^LVS CLUSTER CRITICAL/, 1],
] as const)('a silent VIP that a director has just taken (%s)', async (isJustTaken, expected, looks) => {
  const monitor = new Monitor(names, first, second)
  const instances = [{ name: 'WEB', role: 'MASTER', held: ['192.0.2.10'], notHeld: [], isJustTaken }]
  monitor.results['192.0.2.2'] = JSON.stringify({ ...JSON.parse(healthy), view: { host: '', instances } })
  let pings = 0
  monitor.probes.ping = async ({ target }) => ping(target, target !== '192.0.2.10' || ++pings > 1)
  expect(await monitor.check()).toMatch(expected)
  expect(pings).toBe(looks)
})

test('a name that only ssh can resolve is no problem while the agent answers', async () => {
  const monitor = new Monitor('directors: [{ name: lb1 }]')
  monitor.probes.ping = monitor.probes.tcp = async () => failure('unresolved', 'the name has no address')
  expect(await monitor.check()).toContain('cannot check lb1')
  monitor.answers.lb1 = describeConfig(first)
  expect(await monitor.check()).not.toContain('cannot check lb1')
})

test('one host under two names is no split brain', async () => {
  const monitor = new Monitor(names)
  const answer = describeConfig(first, { addresses: ['192.0.2.1', '192.0.2.2'] })
  monitor.answers = { '192.0.2.1': answer, '192.0.2.2': answer }
  expect(await monitor.check()).toContain('UNKNOWN - d1 and d2 are the same host')
})

test('the monitoring system cannot choose the files for the agents, nor the command that root pastes', async () => {
  const monitor = new Monitor(names, first, second)
  await monitor.compare()
  monitor.probes.store.read = async name =>
    success({
      time: Date.now(),
      text: 'lvs-checks objects nagios; reboot',
      ...monitor.cache.get(name),
      isForeign: true,
    })
  expect(await monitor.compare('--generated', 'nagios:0000')).toContain(
    'again: lvs-checks objects nagios --site /etc/shop.yaml -o DIR',
  )
  monitor.load()
  expect(await monitor.objects('nagios')).toContain('define host')
  for (const format of ['nrpe', 'sudoers'])
    expect(await monitor.objects(format)).toContain('UNKNOWN - NRPE gets no description')
})

describe('one name', () => {
  const unicast = (priority: number, peer: string) =>
    instance({ priority, more: `unicast_peer {\n${peer}\n}` })

  test('is enough with unicast peers', async () => {
    const monitor = new Monitor('', unicast(150, '192.0.2.2'), unicast(100, '192.0.2.1'))
    expect(await monitor.compare('192.0.2.1')).toContain('OK - lvs: 192.0.2.1 and d2 fit together')
  })

  test('does not call a peer down that only the directors may reach', async () => {
    const output = await new Monitor('', unicast(150, '10.0.0.2')).check('192.0.2.1')
    expect(output).toContain(
      '192.0.2.1 has the unicast peer 10.0.0.2, which does not report its configuration',
    )
    expect(output).not.toContain('is down')
  })

  test('says that the others are unknown without them', async () => {
    expect(await new Monitor('', first).compare('192.0.2.1')).toContain('only one director is known')
  })
})

describe('options of the site file', () => {
  // lvs_readiness checks the host as a real server, which needs no file.
  const commandsOf = async (monitor: Monitor) =>
    (await monitor.objects('nrpe')).split('\n').filter(line => /^command\[(?!lvs_readiness)/.test(line))

  test('the path of a director is in each of its calls', async () => {
    const monitor = new Monitor(
      'directors: [{ name: d1, address: 192.0.2.1, file: /srv/lb.conf }]',
      first + web('192.0.2.1'),
    )
    expect(await monitor.compare()).toContain(
      'names /srv/lb.conf for d1, but its agent reads /etc/keepalived/keepalived.conf',
    )
    const commands = (await commandsOf(monitor)).filter(line => !line.startsWith('command[lvs_realserver'))
    expect(commands).toHaveLength(8)
    expect(commands.filter(line => !line.includes('/srv/lb.conf'))).toEqual([])
  })

  test('so are the path and the id that a director describes, but not in the call that asks for them', async () => {
    const monitor = new Monitor('directors: [{ name: d1, address: 192.0.2.1 }]')
    monitor.answers['192.0.2.1'] = describeConfig(first, { file: '/srv/lb.conf', configId: 'left' })
    const others = (await commandsOf(monitor)).filter(
      line => !/\/srv\/lb.conf .* left/.test(line.replace(/ -i /, ' x ')),
    )
    expect(others).toEqual([expect.stringContaining('command[lvs_describe]')])
  })

  test('an option for a check replaces its usual value', async () => {
    const options =
      'options: { check_vip_conflict: { config: /srv/lb.conf }, check_vip_service: { connections: 7 } }'
    const monitor = new Monitor(names + options, first + web('192.0.2.21'), second + web('192.0.2.21'))
    expect(await commandsOf(monitor)).toContainEqual(
      expect.stringMatching(/lvs_vip_conflict.*\/srv\/lb.conf/),
    )
    await monitor.check()
    expect(monitor.connected.filter(each => each === '192.0.2.10:80')).toHaveLength(7)
  })

  test('an option that cannot have an effect gets a note', async () => {
    const monitor = new Monitor(
      `${names}options: { check_lvs_realserver: { port: ["8080"] } }`,
      first + web('192.0.2.21'),
      second + web('192.0.2.21'),
    )
    const text = 'options: check_lvs_realserver: port has no effect'
    expect(await monitor.objects('nrpe')).toContain(`Note: ${text}`)
    expect(await monitor.compare()).toContain(text)
  })

  test.each(['check_lvs_cluster', 'check_keepalived_config'])(
    'a state for %s also counts for the comparison, in a call by hand',
    async check => {
      const monitor = new Monitor(
        `${names}options: { ${check}: { state: [pair-vrid=warning] } }`,
        first,
        instance({ id: 52 }),
      )
      expect(await monitor.compare()).toMatch(/WARNING - .*virtual_router_id/)
    },
  )
})
