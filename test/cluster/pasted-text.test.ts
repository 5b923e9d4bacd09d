/** Each kind of input names each kind of pasted character, and leaves Chinese text alone. */

import { afterAll, describe, expect, test } from 'vitest'
import { reader as haproxy } from '../../lib/balancers/haproxy/reader.ts'
import { reader as nginx } from '../../lib/balancers/nginx/reader.ts'
import { testChange } from '../../lib/balancers/proxy/change.ts'
import { ProxyFiles } from '../../lib/balancers/proxy/files.ts'
import type { ProxyReader, RunningProxy } from '../../lib/balancers/proxy/proxy.ts'
import { readConfig } from '../../lib/balancers/proxy/running.ts'
import { answerBoot } from '../../lib/cluster/agent/boot/answer.ts'
import { readSite } from '../../lib/cluster/load/file/read-site.ts'
import { explainBootLoss } from '../../lib/cluster/predict/reboot/sentences.ts'
import { runCheck } from '../../lib/cluster/registry.ts'
import { readBootAnswer } from '../../lib/cluster/wire/boot.ts'
import { parseRulesFile } from '../../lib/host/ipvs/parse/rules-file.ts'
import { success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { UserError } from '../../lib/objects/site/user-error.ts'
import { makeManualDeadline, within } from '../support/deadline.ts'
import { startTcp } from '../support/tcp-server.ts'
import { makeDirectory } from '../support/temporary.ts'
import { makeFileHost } from './boot/file-host.ts'

const folder = makeDirectory()
const page = 'HTTP/1.0 200 OK\r\n\r\nok 欢迎，请登录。It’s “new”'
const server = await startTcp(socket => socket.resume().end(page))
afterAll(async () => {
  await server[Symbol.asyncDispose]()
  folder[Symbol.dispose]()
})
const { signal } = new AbortController()

async function check(...words: string[]): Promise<string> {
  return (await runCheck(words, signal, { probes: realProbes, colour: false, isTerminal: true })).stdout
}

const askServer = (...words: string[]): Promise<string> =>
  check('check_vip_service', '-H', server.host, '-p', `${server.port}`, ...words)

const checkConfig = (text: string): Promise<string> =>
  check('check_keepalived_config', '--copy', '-f', folder.write('keepalived.conf', text))

/** The lines follow those that each instance needs. */
const instance = (lines: string): string =>
  `vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 51\npriority 100\nvirtual_ipaddress {\n192.0.2.10\n}\n${lines}\n}\n`

const service = (lines: string): string =>
  `virtual_server 192.0.2.10 80 {\nlb_algo rr\nlb_kind DR\nprotocol TCP\n${lines}\n}\n`

async function readProxy(reader: ProxyReader, text: string): Promise<string> {
  const paths: string[] = [folder.write('proxy.cfg', text)]
  const config = await readConfig(reader, paths, new ProxyFiles(realProbes))
  if (!config.ok) return config.text
  const stderr = '[ALERT] invalid address'
  const probes: Probes = {
    ...realProbes,
    command: async () => success({ exitCode: 1, signal: undefined, stdout: '', stderr, cut: false }),
  }
  const proxy = {
    name: 'proxy',
    process: 'proxy',
    reader,
    words: [],
    paths,
    loaded: 0,
  } as unknown as RunningProxy
  return `${(await within(30, deadline => testChange(proxy, config.value, 1, probes, deadline)))?.error}`
}

async function boot(path: string, text: string): Promise<string> {
  const lo = { ifindex: 1, ifname: 'lo', flags: ['LOOPBACK', 'UP'], mtu: 1500, operstate: 'UP' }
  const addresses = [{ family: 'inet', local: '192.0.2.10', prefixlen: 32, scope: 'global' }]
  using host = makeFileHost({
    files: {
      '/run/systemd/system/.keep': '',
      '/lib/systemd/system/multi-user.target': '[Unit]\n',
      '/lib/systemd/system/rc-local.service': '[Service]\nType=forking\nExecStart=/etc/rc.local start\n',
      '/lib/systemd/system/systemd-sysctl.service': '[Service]\n',
      '/proc/sys/net/ipv4/conf/all/arp_ignore': '1\n',
      '/proc/sys/net/ipv4/conf/eth0/arp_ignore': '0\n',
      '/sbin/ip': '#!\0',
      '/bin/sh': '#!',
      [path]: text,
    },
    programs: {
      'ip -j -d address': JSON.stringify([
        { ...lo, addr_info: addresses },
        {
          ...lo,
          ifindex: 2,
          ifname: 'eth0',
          flags: ['BROADCAST', 'UP', 'LOWER_UP'],
          addr_info: [{ ...addresses[0], local: '192.0.2.21', prefixlen: 24 }],
        },
      ]),
      'ip -4 -j route show table': '[]',
    },
  })
  const calls = ['check_lvs_realserver --vip 192.0.2.10']
  const answer = readBootAnswer(await answerBoot(calls, host.probes, makeManualDeadline()))
  if (!answer?.ok) throw new Error(answer?.text)
  return answer.value.facts.map(explainBootLoss).join('\n')
}

/** Each reads a text, and returns what a user is told about it. */
const readers = {
  'keepalived.conf': checkConfig,
  instance: lines => checkConfig(instance(lines)),
  include: text => checkConfig(`include ${folder.write('part.conf', instance(text))}\n`),
  '--config': text => askServer('--config', folder.write('servers.conf', text)),
  'site file': async text => {
    try {
      return `${readSite(text, 'site.yaml').notes}`
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      return [error.message, ...(error.hint ?? []).map(each => `hint: ${each.text}`)].join('\n')
    }
  },
  // As a shell does, it splits words at spaces and removes quotes.
  'command line': line => askServer(...line.replace(/["']/g, '').split(' ')),
  'INI file': text => askServer(`--extra-opts=shop@${folder.write('plugins.ini', text)}`),
  'password file': text => askServer('--auth-file', folder.write('password', text)),
  'token file': text => askServer('--bearer-file', folder.write('token', text)),
  'haproxy.cfg': text => readProxy(haproxy, text),
  'nginx.conf': text => readProxy(nginx, text),
  'sysctl.d': text => boot('/etc/sysctl.d/lvs.conf', text),
  'rc.local': text => boot('/etc/rc.local', `#!/bin/sh\n${text}\n`),
} satisfies Record<string, (text: string) => Promise<string>>

type Row = readonly [input: keyof typeof readers, text: string]

/** The lookalikes of a character, besides its full-width form. */
const others: Readonly<Record<string, string>> = {
  '': '\u200b',
  ' ': '\u00a0\u2002\u202f\u3000',
  '-': '\u2013\u2014\u2212',
  '"': '\u201c\u201d',
  '.': '\u3002',
  ',': '\u3001',
  '[': '\u3010',
}

function listLookalikes(ascii: string): string[] {
  const fullWidth = ascii > ' ' ? [String.fromCharCode(ascii.charCodeAt(0) + 0xfee0)] : []
  return [...fullWidth, ...(others[ascii] ?? '')]
}

/** Each pair of ‹ › marks a character to replace. */
const mistakes: readonly Row[] = [
  ['instance', 'track_interface ‹{›\neth1\n‹}›'],
  ['instance', 'advert‹_›in‹›t‹ ›‹1›\n‹#› 注释'],
  ['instance', 'unicast_src_ip 192‹.›0.2.2\nunicast_peer {\n192.0.2.‹3›\n}'],
  ['instance', 'virtual_ipaddress_excluded {\n2001‹:›db8::10‹/›64 dev eth‹0›\n}'],
  ['instance', 'notify_master ‹"›‹/›bin/echo‹ ›master"'],
  ['instance', 'notify_master "/bin/echo ‹-›n‹ ›‹-›-all http‹:›//127.0.0.1/"'],
  ['instance', 'notify_master "/bin/echo 切换‹ ›-n ‹-›0"'],
  ['keepalived.conf', `vrrp_script a {\nscript "/bin/sh -c 'kill ‹-›0 1'"\n}\n${instance('')}`],
  ['keepalived.conf', service('real_server 127.0.0.1 80 {\nMISC_CHECK {\nmisc_path "/bin/ls ‹-›l"\n}\n}')],
  ['--config', service('real_server 127‹.›0.0.1‹ ›80 {\n}')],
  ['--config', instance('virtual_ipaddress_excluded {\n192‹.›0.2.77\n}')],
  ['command line', '--not-string o‹›k'],
  ['command line', '-k Cookie‹:›sid=secret -u /a‹?›token=secret ‹-›au:secret'],
  ['instance', 'authentication ‹{›\nauth_type ‹P›ASS\nauth_pass‹ ›secret\n}'],
  ['keepalived.conf', `${instance('')}include ‹/›etc/keepalived/none‹.›conf\n`],
  ['keepalived.conf', `vrrp_script 检查‹{›\nscript "/bin/true"\nweight ‹-›20\n}\n${instance('')}`],
  ['include', 'track_interface ‹{›\neth1\n‹}›\nadvert_int‹ ›1'],
  ['site file', 'clu‹›ster‹:› shop\ndirectors‹:›\n  ‹-› { name‹:› lvs1‹,› address: 192‹.›0.2.2 ‹}›'],
  ['site file', 'monitoring: ‹[›192.0.2.100‹,› 192.0.2.101]\nnrpe: ‹{› port: ‹5›666 }'],
  ['site file', '‹#› 注释\ncontacts: { groups: [admins‹,› ops] }'],
  ['command line', '‹-›‹u› ‹/›health‹ ›-‹-›timeout‹=›‹5› -w‹ ›1‹:›2‹›'],
  ['command line', '-a user‹:›secret -s o‹›k -e 200‹,›301 --state refused‹=›ok'],
  ['command line', '--ca-cert ‹/›etc/none‹.›pem -S'],
  ['INI file', '‹#› 注释\n‹[›sh‹›op‹]›\ntime‹›out‹=›‹5›\nwarning=1‹:›2\nauthorization‹=›user‹:›secret'],
  ['password file', '‹›user‹:›secret'],
  ['token file', 'secret‹-›se‹›cret'],
  ['haproxy.cfg', 'listen‹ ›web\n  bind 192‹.›0.2.10‹:›‹8›0\n  option‹› http‹-›keep-alive'],
  ['nginx.conf', 'http ‹{›\n  server {\n    listen‹ ›‹8›0‹;›\n  ‹}›\n}'],
  ['sysctl.d', 'net‹.›ipv4.conf.all.arp‹_›ignore‹›‹ ›‹=› ‹1›\n'],
  ['rc.local', 'ip ‹-›4 address‹ ›add 192‹.›0.2.10‹/›32 dev lo'],
]

const marked = /‹(.?)›/g

describe.each(mistakes)('%s: %j', (input, template) => {
  test('names nothing in ASCII', async () => {
    expect(await readers[input](template.replace(marked, '$1'))).not.toContain('U+')
  })

  test('names each lookalike, and no hint contains it', async () => {
    for (const { 1: ascii = '', index } of template.matchAll(marked))
      for (const character of listLookalikes(ascii)) {
        const text = template.replace(marked, (_, own, at) => (at === index ? character : own))
        const output: string = await readers[input](text)
        const code: string = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')
        expect.soft(output, text).toContain(`(U+${code})`)
        expect.soft(output.match(/hint: .*/g)?.join() ?? '', text).not.toContain(character)
        expect.soft(output, text).not.toContain('secret')
      }
  })
})

test.each<readonly [...Row, state: RegExp]>([
  ['instance', '# 主节点：优先级（高）“一”—　二\nadvert_int 1 ! 间隔，１秒', / OK /],
  ['instance', 'notify_master "/bin/echo 切换：成功，“主” — １"', / OK /],
  ['instance', 'notify_master "/bin/echo VIP\u3000MASTER\u3000—\u3000切换 ——VIP —主 10–20"', / OK /],
  ['command line', '--not-string 错误，请重试 -s “new”', / OK /],
  ['instance', 'authentication {\nauth_type PASS\nauth_pass １２，3\n}', / OK /],
  [
    'keepalived.conf',
    `global_defs {\nrouter_id 北京—一号，\n}\n${instance('').replace('VI_1', '主（A）')}`,
    / OK /,
  ],
  ['keepalived.conf', instance('advert_int x').replace('VI_1', 'VI＿１'), / WARNING /],
  [
    'site file',
    '# 商店：生产，“主”\noptions:\n  check_vip_service: { string: 欢迎，请登录。 } # 文本：',
    /^undefined$/,
  ],
  ['site file', 'options: { check_vip_service: { string: "“ok”，１", regex: It’s } }', /^undefined$/],
  ['command line', '-s 欢迎，请登录。', / OK /],
  ['command line', '-s “new” -r It’s', / OK /],
  ['command line', '-s 再见，朋友。', / CRITICAL /],
  ['command line', '-r 错误，请重试 --invert-regex', / OK /],
  ['INI file', '# 商店：生产\n[shop]\nstring=欢迎，请登录。\nauthorization=user:１，2', / OK /],
  ['password file', '# 账号：监控\nuser:密码，１', / OK /],
  [
    'haproxy.cfg',
    '# 前端：“网站”\nlisten web\n  description 商店，生产\n  http-request return string "１：２"',
    /invalid/,
  ],
  ['nginx.conf', 'http { # 网站｛\n  server { return 200 "好｝"; }\n}', /invalid/],
  ['sysctl.d', '# net.ipv4.conf.all.arp_ignore：１\n', /^\s*$/],
])('%s accepts %j', async (input, text, state) => {
  const output: string = await readers[input](text)
  expect(output).toMatch(state)
  expect(output).not.toContain('U+')
})

test.each<Row>([
  ['command line', '-s “好”'],
  ['command line', '-r “ok” --invert-regex'],
  ['command line', '--not-string “ok”'],
  ['INI file', '[shop]\nnot-string=“ok”'],
  ['site file', 'cluster: “shop”'],
  ['INI file', '[shop]\ntimeout=“5”'],
  ['password file', '“user:secret”'],
])('%s names the quotes in %j', async (input, text) => {
  expect(await readers[input](text)).toMatch(/typographic quote/)
})

test.each<readonly [words: string[], shown: string]>([
  [['-k', 'Authorization：Bearer Zq7'], 'U+FF1A'],
  [['-k', 'Authorization Bearer Zq7'], 'is not a header'],
  [['-k', '“Authorization:', 'Bearer', 'Zq7”'], 'U+201C'],
  [['-k', 'Authorization:', 'Bearer', 'Zq7'], 'in quotes'],
  [['–aZq7:Zq7'], "'–a' contains"],
  [['--authorization:u:Zq7'], 'unknown option'],
  [['-I', 'http://u:Zq7＠127.0.0.1/'], 'U+FF20'],
  [['-u', '/a?token=Zq7', '-u', '/b'], "'/b'"],
])('the mistake in %j does not reveal the secret', async (words, shown) => {
  const output: string = await askServer(...words)
  expect(output).toContain(shown)
  expect(output).not.toContain('Zq7')
})

test.each(['text', 'prometheus'])('the %s output omits a query after a full-width ?', async format => {
  const url = `http://${server.host}:${server.port}/a？token=Zq7`
  expect(await check('check_vip_service', url, '-e', '404', '-v', '--output', format)).not.toContain('Zq7')
})

test.each<readonly [...Row, replacement: string]>([
  ['command line', '-r error｜ok --invert-regex', 'an ASCII vertical bar'],
  ['command line', '-s ＜ok', 'an ASCII less-than sign'],
  ['command line', '—no-body', "'--'"],
  ['command line', '—N', "'-'"],
  ['instance', 'notify_master "/bin/ls —all"', "'--'"],
  ['instance', 'notify_master "/bin/ls –l"', "'-'"],
])('%s: %j needs %s', async (input, text, replacement) => {
  expect(await readers[input](text)).toContain(` with ${replacement}`)
})

test('keepalived.conf hides a word before #, but not a full-width brace', async () => {
  for (const line of ['Xéabc#secret', 'abc#secret', 'Xéabc secret'])
    expect(await readers.instance(line)).not.toMatch(/abc|secret/)
  const output: string = await readers.instance('authentication ｛\nauth_type PASS\nauth_pass ｛secret\n｝')
  expect(output).toContain('authentication ｛ has no opening brace')
  expect(output).not.toContain('secret')
})

test.each<readonly [text: string, note: string | undefined]>([
  [service('real_server 127.0.0.1：80 {\n}'), "servers.conf:5 contains a full-width ':'"],
  [instance('virtual_ipaddress_excluded {\n192.0.2.777\n}'), 'servers.conf:9 contains a mistake'],
  [`include none.conf\n${instance('')}`, 'servers.conf:1 contains a mistake'],
  [instance('advert_int x # 间隔：１秒'), undefined],
])('--config notes what keepalived drops from %j', async (text, note) => {
  const notes = (await readers['--config'](text)).match(/^note: .*/gm) ?? undefined
  expect(notes).toEqual(note && [expect.stringContaining(note)])
})

test('a rules file names the quotes around a scheduler, and means the scheduler', () => {
  const host = { findHost: () => '192.0.2.1', findPort: () => undefined }
  const { problems, services } = parseRulesFile('# 调度：“轮询”\n-A -t 192.0.2.10:80 -s “rr”\n', host)
  expect(problems).toEqual([{ effect: 'skips', line: 2, text: expect.stringContaining('(U+201C)') }])
  expect(services.map(({ scheduler }) => scheduler)).toEqual(['rr'])
})
