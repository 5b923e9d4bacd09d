import { execFileSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import type { Call } from '../../../lib/checks/runtime/check.ts'
import { describeTarget } from '../../../lib/checks/runtime/target.ts'
import { check } from '../../../lib/checks/vip-service/check.ts'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { textsOf } from '../../../lib/plugin/options/parse.ts'
import { loadCall, readCall } from '../../../lib/plugin/run/call.ts'
import { examples } from '../../support/contract.ts'
import { startSite } from '../../support/http-server.ts'
import { behaviours, startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { startVipService } from '../../support/vip-service.ts'

const folder = makeDirectory()
afterAll(() => folder[Symbol.dispose]())

function withVariables(variables: Readonly<Record<string, string>>): Probes {
  return {
    ...realProbes,
    environment: name => (name in variables ? success(variables[name] ?? '') : failure('missing', 'not set')),
  }
}

/** Loads a call whose default file has this content. */
function load(content: string | Buffer, words: string) {
  const probes = withVariables({ MP_CONFIG_FILE: folder.write('default.ini', content) })
  return loadCall(check, words.split(' '), probes)
}

const meaningOf = ({ mode, values }: Call) => ({ mode: mode.flag, ...values, 'extra-opts': [] })

async function expectSame(loading: ReturnType<typeof loadCall<typeof check>>, words: string): Promise<void> {
  const [loaded, expected] = [await loading, readCall(check, words.split(' '))]
  if ('stdout' in loaded || 'stdout' in expected)
    throw new Error(JSON.stringify([loaded, expected].map(each => Object(each).stdout)))
  expect(meaningOf(loaded)).toEqual(meaningOf(expected))
}

test.each(examples)('a file can contain the whole call: $title', async ({ variant, argv }) => {
  const read = textsOf(variant.table, argv, variant.mode.positional)
  const entries = (read.ok ? read.given : []).filter(
    ({ name }) => variant.table[name]?.notInFile === undefined,
  )
  const others = (read.ok ? read.given : []).filter(each => !entries.includes(each))
  const lines = entries.map(({ name, value = '' }) => `${name}=${value}`)
  const file = folder.write('example.ini', [`[${variant.check.name}]`, 'verbose=0', ...lines].join('\n'))
  const words = [`--extra-opts=@${file}`, ...others.map(({ name, value }) => `--${name}=${value}`)]
  const loaded = (await loadCall(variant.check, words, realProbes)) as Call
  expect(Object(loaded).stdout).toBeUndefined()
  expect(meaningOf(loaded)).toEqual(meaningOf(readCall(variant.check, argv) as Call))
})

describe('the file and the command line together', () => {
  test.each([
    ['the default section', '[check_vip_service]\nurl=/a\n[b]\nurl=/b', '--extra-opts -Hx', '-Hx -u/a'],
    ['an empty value', '[check_vip_service]\nurl=/a', 'x --extra-opts=', '-Hx -u/a'],
    ['the section of check_http', '[check_http]\nurl=/a', 'x --extra-opts', '-Hx -u/a'],
    ['the own section comes first', '[check_http]\nurl=/a\n[check_vip_service]', 'x --extra-opts', '-Hx'],
    [
      'the section of check_tcp',
      '[check_http]\np=1\n[check_tcp]\np=2',
      '--tcp x --extra-opts',
      '--tcp x -p2',
    ],
    ['a section in the next word', '[a]\nurl=/a', '--extra-opts a x', '-Hx -u/a'],
    ['an abbreviation', '[a]\nurl=/a', '--extra=a x', '-Hx -u/a'],
    ['a section that appears twice', '[a]\nurl=/a\n[b]\nw=1\n[a]\nc=2', 'x --extra-opts=a', 'x -u/a -c2'],
    ['the command line wins', '[a]\nurl=/a\nhostname=y\nssl=1.2', 'x -u/b -S --extra-opts=a', 'x -u/b -S'],
    ['it wins for -s, as in check_http', '[a]\nstring=a\nstring=b', 'x -sc --extra-opts=a', 'x -sc'],
    ['-6 replaces -4', '[a]\nuse-ipv4=', 'x -6 --extra-opts=a', 'x -6'],
    ['the last key wins', '[a]\nurl=/a\nurl=/b', 'x --extra-opts=a', 'x -u/b'],
    ['the last section wins', '[a]\nu=/a\nw=1\n[b]\nu=/b', 'x --extra-opts=b --extra-opts=a', 'x -u/a -w1'],
    ['lists grow', '[a]\nheader=A:1\nheader=B:2\nv=', '-kC:3 -v x --extra-opts=a', 'x -kA:1 -kB:2 -kC:3 -vv'],
    [
      'flags',
      '[a]\nssl=\nno-verify\nshow-body=1\nE=yes\nverbose=2',
      'x --extra-opts=a',
      'x -S -BEvv --no-verify',
    ],
    ['flags that are off', '[a]\nssl=\nN=\n[b]\nssl=no\nN=0', 'x --extra-opts=a --extra-opts=b', 'x'],
    ['keys with dashes, and short keys', '[a]\n--url=/a\n-w=1\ncrit=2', 'x --extra-opts=a', 'x -u/a -w1 -c2'],
    ['odd passwords', '[a]\nauthorization = "u:#;=$x" ', 'x --extra-opts=a', 'x -a"u:#;=$x"'],
    [
      'the mode in the file',
      '[a]\ntcp=\nport=25',
      'x --extra-opts=a -e a -e b -j',
      '--tcp x -p25 -ea -eb -j',
    ],
    ['the mode on the command line wins', '[a]\ntcp=\nport=25', '--http x --extra-opts=a', '--http x -p25'],
    ['the word as a value', 'not read', 'x -s --extra-opts', 'x --string=--extra-opts'],
  ])('%s', (_, content, words, same) => expectSame(load(content, words), same))

  const saved = '; Shop\n\n[ a ] # web\n\turl =\u00a0/a  \n  # old\nstring=Grüße\n'
  test.each([
    ['CRLF', Buffer.from(saved.replaceAll('\n', '\r\n'))],
    ['CR', Buffer.from(saved.replaceAll('\n', '\r'))],
    ['a byte order mark', Buffer.from(`\ufeff${saved}`)],
    ['UTF-16', Buffer.from(`\ufeff${saved}`, 'utf16le')],
  ])('a file with %s', (_, bytes) => expectSame(load(bytes, 'x --extra-opts=a'), 'x -u/a -sGrüße'))
})

test('MP_CONFIG_FILE comes before the directories of NAGIOS_CONFIG_PATH', async () => {
  for (const name of ['first', 'second']) mkdirSync(join(folder.path, name))
  folder.write('first/nagios-plugins.ini', '[a]\nport=1')
  folder.write('first/plugins.ini', '[a]\nport=2')
  folder.write('second/monitoring-plugins.ini', '[a]\nport=3')
  const NAGIOS_CONFIG_PATH = ['none', 'first', 'second'].map(name => `:${folder.path}/${name}`).join('')
  const MP_CONFIG_FILE = folder.write('named.ini', '[a]\nport=4')
  const words = ['x', '--extra-opts=a']
  await expectSame(loadCall(check, words, withVariables({ NAGIOS_CONFIG_PATH })), 'x -p2')
  await expectSame(loadCall(check, words, withVariables({ NAGIOS_CONFIG_PATH, MP_CONFIG_FILE })), 'x -p4')
})

describe('a mistake names the line, but repeats nothing of the file', () => {
  test.each<[string | Buffer, string]>([
    ['root:hunter2:19000:0:99999:7:::\n', "line 1: expected a section such as '[a]'"],
    ['["hunter2"]\n', "has no section '[a]'"],
    ['[a]\n#string=hunter2\n[b]\nurl=/', 'has no option'],
    ['[a]\nhunter2', 'line 2: unknown option, see --help'],
    ['[a]\nhunter2==', 'line 2: unknown option, see --help'],
    ['[a]\n[hunter2', 'line 2: expected only the name of a section'],
    ['[a]\nauthorization: monitor:hunter2=', 'line 2: expected OPTION=VALUE'],
    ['[a]\n\nautorization=monitor:hunter2', 'line 3: unknown option, did you mean authorization?'],
    ['[a]\nauthorization=hunter2', 'the value of authorization is not USER:PASSWORD'],
    ['[a]\nheader=X-Key hunter2', 'the value of header is not a header'],
    ['[a]\nurl="/?key=hunter2"', 'remove the quotes'],
    ['[a]\nport=80 # hunter2', 'move the comment'],
    ['[a]\nIP-address=hunter2:80', 'the value of IP-address is not'],
    ['[a]\nno-body=hunter2', 'no-body takes no value'],
    [Buffer.from('[a]\nauthorization=monitor:hunter2ä', 'latin1'), 'save the file as UTF-8'],
    ['[a]\nextra-opts=hunter2', '--extra-opts is not allowed in a file'],
    ['[a]\nhelp=', '--help is not allowed in a file'],
    [`[a]\n${'header=X-Key: hunter2\n'.repeat(1_001)}`, 'at most 1000 options'],
    [`[a]\n${'#hunter2'.repeat(140_000)}`, 'is longer than the limit of 1 MiB'],
  ])('%#', async (content, expected) => {
    const result = await load(content, 'x -vvv --extra-opts=a')
    const text = expect.stringContaining(expected)
    expect(result).toEqual({ exitCode: 3, stdout: text, reason: text })
    expect(Object(result).stdout).not.toContain('hunter')
  })

  test.each([
    ['@/dev/zero', 'is not a regular file'],
    ['@FOLDER', 'is not a regular file'],
    ['@FOLDER/fifo', 'is not a regular file'],
    ['@FOLDER/none', 'cannot read'],
    ['@-', 'use a regular file'],
    ['FOLDER/default.ini', 'write @ before the file'],
  ])('--extra-opts=%s', async (locator, expected) => {
    if (locator.endsWith('fifo')) execFileSync('mkfifo', [join(folder.path, 'fifo')])
    const result = await load('', `x --extra-opts=${locator.replace('FOLDER', folder.path)}`)
    const text = expect.stringContaining(expected)
    expect(result).toEqual({ exitCode: 3, stdout: text, reason: text })
  })

  test('--help works without the file', async () => {
    expect(Object(await load('', '--extra-opts=a --help')).stdout).toMatch(/^check_vip_service \d/)
  })
})

describe('a server that repeats the secrets', () => {
  const outputs = [['-vvv'], ['-vvv', '--output=json'], ['--output=prometheus']]
  const traces = new RegExp(`hunter|${btoa('monitor:hunter2').slice(12, 18)}`)

  test('over HTTP', async () => {
    const site = await startSite()
    const lines = [
      'a=monitor:hunter2',
      'header=X-Key: hunter3',
      'url=/echo?k=hunter4',
      'post=p=hunter5',
      'B=',
    ]
    const file = folder.write('http.ini', ['[a]', ...lines].join('\n'))
    const call = [`127.0.0.1:${site.port}`, `--extra-opts=a@${file}`]
    const results = await Promise.all(outputs.map(output => startVipService([...call, ...output])))
    await site.close()
    expect(results[0]?.stdout).toMatch(/ OK - .*"X-Key","\*\*\*"/s)
    for (const { stdout } of results) expect(stdout).not.toMatch(traces)
  })

  test('over TCP, also inside check_lvs_cluster', async () => {
    const server = await startTcp(behaviours.echo)
    const file = folder.write(
      'tcp.ini',
      '[a]\ntcp=\nescape=\nsend=AUTH hunter2\\r\\n\nexpect=OK\nmaxbytes=14',
    )
    const call = [`127.0.0.1:${server.port}`, `--extra-opts=a@${file}`]
    const nested = ['check_lvs_cluster', '--call', ['check_vip_service', ...call].join(' ')]
    const results = await Promise.all([
      ...outputs.map(output => startVipService([...call, ...output])),
      ...outputs.map(output => runCheck([...nested, ...output], new AbortController().signal)),
    ])
    await server.close()
    for (const at of [0, 3]) expect(results[at]?.stdout).toContain("answers '…', expected 'OK'")
    for (const { stdout } of results) expect(stdout).not.toMatch(traces)
  })
})

test('the target of the metrics names the section instead of its values', async () => {
  expect(describeTarget((await load('[a]\nurl=/hook/hunter2', 'x --extra-opts=a')) as Call)).toBe('x a')
})

test('a file cannot pass a call to ssh', async () => {
  const file = folder.write('relay.ini', '[a]\ncall=check_vip_service -a monitor:hunter2')
  const words = ['check_lvs_cluster', '--relay', '--on', '127.0.0.1', `--extra-opts=a@${file}`]
  const { stdout } = await runCheck(words, new AbortController().signal)
  expect(stdout).toContain('line 2: --call is not allowed in a file')
})
