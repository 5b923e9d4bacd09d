/** What the check shows of a line with a typo, and which version of keepalived it assumes. */

import { afterAll, expect, test } from 'vitest'
import { runCheck } from '../../../lib/cluster/registry.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { makeDirectory } from '../../support/temporary.ts'

const folder = makeDirectory()
afterAll(() => folder[Symbol.dispose]())
const { signal } = new AbortController()

async function check(lines: string, ...words: string[]): Promise<string> {
  const text = `vrrp_instance VI_1 {\ninterface eth0\n${lines}\nvirtual_router_id 51\npriority 100\nvirtual_ipaddress {\n192.0.2.10\n}\n}\n`
  const call = ['check_keepalived_config', '--copy', '-f', folder.write('keepalived.conf', text), ...words]
  return (await runCheck(call, signal, { probes: realProbes, colour: false })).stdout
}

const authentication = (line: string): string => `authentication {\n${line}\n}`

test.each([
  'advert-int 1',
  'ADVERT-INT 1',
  'Advert_Int 1',
  'advert.int 1',
  'advrt-int 1',
  'advert_int: 1',
  'advert_int:1',
  'advert-int=1',
  'garp_master_refresh=3600',
  'priority150',
  'state=MASTER',
  'Sate MASTER',
  'no-preempt',
  'nopreempt;',
  'garpMasterRefreshRepeat 1',
])('shows %j, as keepalived -t does', async line => {
  const output: string = await check(line, '-v')
  expect(output).toContain(`unknown keyword '${line.split(' ')[0]}'`)
  expect(output).toContain(` ${line}\n`)
})

test.each([
  [authentication('auth-type PASS'), "'auth-type'"],
  [authentication('auth_type PAS'), "'PAS'"],
  [authentication('auth-pass Hunter2'), "'auth-pass'"],
  [authentication('auth_pass: Hunter2'), "'auth_pass:'"],
  [authentication('auth_pas=Hunter2'), "'auth_pas=********'"],
  [authentication('Auth-Pas Hunter2'), "'Auth-Pas'"],
  [authentication('auth-passHunter2'), "'********'"],
  [authentication('auth_type Hunter2'), "'********'"],
  [authentication('auth_pass\nHunter-2'), "'********'"],
  [authentication('Hunter'), "'********'"],
  ['auth_pass：Hunter2', "'auth_pass：********'"],
  [authentication('auth_pass\u00a0Hunter'), "'auth_pass\u00a0********'"],
  [authentication('auth_passhunter'), "'********'"],
  ['notify_master\u3000/bin/login\u3000Hunter', 'U+3000'],
  ['notify_master "/bin/login\u00a0Hunter"', 'U+00A0'],
  ['Hunter-Two', "'********'"],
  ['Hunter:Two', "'********'"],
  ['password=Hunter2', "'password=********'"],
  ['advert-int：Hunter2 # old', "'advert-int：********'"],
  ['key="Hunter2" # old', 'unknown keyword'],
  ['advrt_int Hunter#2', "'advrt_int'"],
  ['key=Hunter2', "'key=********'"],
  ['notify-master "/bin/login Hunter2"', "'notify-master'"],
  ['notify_master=/bin/login Hunter2', "'notify_master=/bin/login'"],
  ['advert-int Hunter2', "'advert-int'"],
])('hides the password in %j', async (lines, shown) => {
  const output: string = await check(lines, '-vvv')
  expect(output).toContain(shown)
  expect(output).not.toMatch(/hunter/i)
})

test('a copy names the assumed version, unless the call gives one', async () => {
  expect(await check('')).toMatch(/is correct: .*\nnote: .* 2\.4\.3 is assumed.*--keepalived-version/s)
  expect(await check('', '--keepalived-version', '2.2.7')).not.toContain('assumed')
})

test('with --keepalived-version, only a copy needs the directory of an included pattern', async () => {
  const config = folder.write('own.conf', `include ${folder.path}/absent/*.conf\n`)
  const call = ['check_keepalived_config', '--config', config, '--keepalived-version', '2.2.7']
  const run = async (...words: string[]): Promise<string> =>
    (await runCheck([...call, ...words], signal, { probes: realProbes, colour: false })).stdout
  expect(await run('--copy')).toContain('missing includes')
  expect(await run()).not.toContain('missing includes')
})

test('the first line names a version that reads the copy differently', async () => {
  expect(await check('advert_int 1 # C:\\')).toMatch(
    /^.* OK - .* for some versions of keepalived, but not for 2\.3\.4:/,
  )
  expect(await check('advert_int 1 # C:\\', '--keepalived-version', '2.3.4')).toMatch(/^.* WARNING - /)
})

test('another check reads a copy as the given version does', async () => {
  const server =
    'virtual_server 192.0.2.10 80 {\nlb_kind DR\nprotocol TCP # C:\\\nreal_server 127.0.0.1 80 {\n}\n}\n'
  const call = ['check_lvs_realserver', '--config', folder.write('servers.conf', server)]
  // The machine may lack ip.
  const stdout =
    '[{"ifindex":1,"ifname":"lo","flags":["LOOPBACK","UP"],"addr_info":[{"family":"inet","local":"127.0.0.1","prefixlen":8}]}]'
  const command = async (_: string, argv: readonly string[]) =>
    success({
      exitCode: 0,
      signal: undefined,
      stdout: argv.includes('address') ? stdout : '[]',
      stderr: '',
      cut: false,
    })
  const probes = { ...realProbes, command }
  const run = async (...words: string[]): Promise<string> =>
    (await runCheck([...call, ...words], signal, { probes, colour: false })).stdout
  const [assumed, older] = [await run(), await run('--keepalived-version', '2.2.7')]
  expect(assumed).toContain('2.4.3 is assumed')
  expect(older).not.toContain('assumed')
  expect(older.split('\n')[0]).not.toBe(assumed.split('\n')[0])
})
