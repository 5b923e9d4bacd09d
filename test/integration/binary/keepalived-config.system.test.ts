import { chmodSync, mkdirSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { makeHost, type NamespaceHost } from '../../support/hosts/namespaces.ts'
import * as configurations from '../../support/keepalived-config.ts'
import { need } from '../../support/need.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { check, goodConfig } from './run-keepalived-config.ts'

let folder: TemporaryDirectory
beforeAll(() => {
  folder = makeDirectory()
  chmodSync(folder.path, 0o755)
})
afterAll(() => folder[Symbol.dispose]())

need('root', 'setpriv')('a user who may not read it', () => {
  test('unknown: shows the command that grants access', async () => {
    const path = folder.write('secret.conf', goodConfig, 0o600)
    const { state, sentence, all } = await check([path], { user: 'nobody' })
    expect(state).toBe('UNKNOWN')
    expect(sentence).toContain(path)
    expect(all).toContain(`setfacl -m u:nobody:r,m::r ${path}`)
  })

  test('ok: a script in an unreadable directory is not reported as missing', async () => {
    mkdirSync(`${folder.path}/closed`)
    folder.write('closed/notify', '#!/bin/sh\n', 0o755)
    chmodSync(`${folder.path}/closed`, 0o700)
    const text = goodConfig.replace(
      '    state MASTER',
      `    notify ${folder.path}/closed/notify\n    state MASTER`,
    )
    const path = folder.write('open.conf', text)
    const { state, all } = await check([path], { user: 'nobody' })
    expect(state).toBe('OK')
    expect(all).toContain(`${folder.path}/closed/notify`)
  })
})

need(
  'root',
  'netns',
  'ip',
  'keepalived',
)('keepalived itself', () => {
  const { goodConfig } = configurations
  let namespace: NamespaceHost
  beforeAll(async () => {
    namespace = await makeHost('lvs1', { isolate: 'network' })
    namespace.ip('link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0-peer')
    namespace.ip('address', 'add', '192.0.2.1/24', 'dev', 'eth0')
    for (const name of ['eth0', 'eth0-peer']) namespace.ip('link', 'set', name, 'up')
  })
  afterAll(() => namespace[Symbol.asyncDispose]())

  test('ok: reports nothing about a good file', async () => {
    const path = folder.write('keepalived.conf', goodConfig)
    const { state, all } = await check([path, '--keepalived-test'], { inside: namespace.enter })
    expect(state).toBe('OK')
    expect(all).toMatch(/keepalived -t .*exit code 0/)
  })

  const inInstance = (lines: string) =>
    goodConfig.replace('    virtual_ipaddress {', `${lines}\n    virtual_ipaddress {`)

  test.each([
    ['of an instance', goodConfig.replace('eth0', 'eth7')],
    ['of a VIP', goodConfig.replace('192.0.2.10/32', '192.0.2.10/32 dev eth7')],
    ['that is tracked', inInstance('track_interface {\neth7\n}')],
    ['of a route', inInstance('virtual_routes {\n198.51.100.0/24 via 192.0.2.1 dev eth7\n}')],
    [
      'of a nexthop',
      inInstance('virtual_routes {\n198.51.100.0/24 no_track nexthop via 192.0.2.9 dev eth7\n}'),
    ],
    ['of a rule', inInstance('virtual_rules {\nfrom 192.0.2.0/24 iif eth7 table 100 preference 9\n}')],
    ['of a static address', `static_ipaddress {\n192.0.2.77/24 dev eth7\n}\n${goodConfig}`],
    ['of a garp_group', `garp_group {\ngarp_interval 1\ninterface eth7\n}\n${goodConfig}`],
    [
      'that keepalived creates later',
      inInstance('use_vmac eth7').replace('192.0.2.10/32', '192.0.2.10/32 dev eth7'),
    ],
  ])('critical: exits because of an interface %s', async (_, text) => {
    const path = folder.write('keepalived.conf', text)
    const { rules, sentence } = await check([path], { inside: namespace.enter })
    expect(rules).toEqual(['interface-missing'])
    expect(sentence).toContain('eth7')
    const tested = await check([path, '--keepalived-test'], { inside: namespace.enter })
    expect(tested).toMatchObject({ state: 'CRITICAL', sentence })
    expect(tested.all).toMatch(/keepalived -t .*exit code 5/)
    // With --copy, missing interfaces do not matter. A VIP on an interface that does not exist yet is wrong on every host.
    const copy = await check([path, '--keepalived-test', '--copy'], { inside: namespace.enter })
    expect(copy.state).toBe(text.includes('use_vmac') ? 'WARNING' : 'OK')
  })

  test('critical: the file has the unicast addresses of the other director', async () => {
    const unicast = (source: string, peer: string) =>
      folder.write('keepalived.conf', inInstance(`unicast_src_ip ${source}\nunicast_peer {\n${peer}\n}`))
    const options = { inside: namespace.enter }
    expect(await check([unicast('192.0.2.1', '192.0.2.2')], options)).toMatchObject({ state: 'OK' })
    const path = unicast('192.0.2.2', '192.0.2.1')
    const { state, rules } = await check([path], options)
    expect(state).toBe('CRITICAL')
    expect(rules).toEqual(['unicast-source-elsewhere', 'unicast-peer-here'])
    expect(await check([path, '--copy'], options)).toMatchObject({ state: 'OK' })
  })

  const misc = (lines: string) => goodConfig.replace(/TCP_CHECK \{.*?\}/s, `MISC_CHECK {\n${lines}\n}`)
  const script = (lines: string) =>
    `vrrp_script chk {\nscript "/bin/true"\n${lines}\n}\n${inInstance('track_script {\nchk\n}')}`
  const asUser = (user: string, text: string) =>
    text.replace('enable_script_security', `enable_script_security\n    script_user ${user}`)

  test.each([
    ['a user of a vrrp_script', script('user lvs-nosuch'), 'lvs-nosuch'],
    ['a user that is a number', script('user 65534'), '65534'],
    ['a user of a MISC_CHECK', misc('misc_path "/bin/true"\nuser lvs-nosuch'), 'lvs-nosuch'],
    ['a user of a notify script', inInstance('notify "/bin/true" lvs-nosuch'), 'lvs-nosuch'],
    ['a group of a notify script', inInstance('notify "/bin/true" nobody lvs-nosuch'), 'lvs-nosuch'],
    ['script_user', asUser('lvs-nosuch', script('')), 'lvs-nosuch'],
  ])('critical: %s does not exist, so keepalived runs no script', async (_, text, name) => {
    const path = folder.write('keepalived.conf', text)
    const { state, rules, sentence } = await check([path], { inside: namespace.enter })
    expect({ state, rules }).toEqual({ state: 'CRITICAL', rules: ['script-user-missing'] })
    expect(sentence).toContain(name)
    // keepalived -t reports nothing more.
    const tested = await check([path, '--keepalived-test'], { inside: namespace.enter })
    expect(tested).toMatchObject({ state: 'CRITICAL', rules, sentence })
    expect(await check([path, '--keepalived-test', '--copy'], { inside: namespace.enter })).toMatchObject({
      state: 'OK',
    })
  })

  test.each([
    ['the user of script_user', asUser('nobody', script(''))],
    ['the user of a vrrp_script', script('user nobody')],
    ['the user and the group of a notify script', inInstance('notify "/bin/true" nobody root')],
    ['root', asUser('root', script(''))],
    ['the user of a MISC_CHECK', misc('misc_path "/bin/true"\nuser nobody')],
    [
      'the user of a quorum script',
      goodConfig.replace('protocol TCP', 'protocol TCP\n    quorum_up "/bin/true" nobody'),
    ],
  ])('ok: scripts run as %s', async (_, text) => {
    const path = folder.write('keepalived.conf', text)
    // As root, keepalived -t ends itself. As another user, it considers all scripts insecure.
    for (const as of [{}, { user: 'nobody' }] as const) {
      const options = { inside: namespace.enter, ...as }
      expect(await check([path, '--keepalived-test'], options)).toMatchObject({ state: 'OK' })
    }
  })

  test.each([
    ['an unknown keyword', goodConfig.replace('advert_int 1', 'advert_intt 1')],
    ['a lost brace', goodConfig.replace('    virtual_ipaddress {', '    virtual_ipaddress')],
    ['no protocol', goodConfig.replace('    protocol TCP\n', '')],
    ['a long password', goodConfig.replace('hunter2', 'hunter2hunter2')],
    ['no real server', goodConfig.replace(/ {4}real_server.*\n}\n$/s, '}\n')],
  ])('reports nothing about %s that our rules do not report', async (_, text) => {
    const path = folder.write('keepalived.conf', text)
    const { rules } = await check([path, '--keepalived-test'], { inside: namespace.enter })
    expect(rules).not.toEqual([])
    expect(rules).not.toContain('keepalived-says')
  })
})
