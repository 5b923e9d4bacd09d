import { afterAll, expect, test } from 'vitest'
import { runObjects } from '../../lib/cluster/commands/objects/objects.ts'
import { runWhatIf } from '../../lib/cluster/commands/what-if/command.ts'
import { directorsOptions } from '../../lib/cluster/load/options/directors-options.ts'
import { expandWords } from '../../lib/cluster/load/options/positional-arguments.ts'
import { registry, runCheck } from '../../lib/cluster/registry.ts'
import { failure, success } from '../../lib/host/probes/outcome.ts'
import type { Probes } from '../../lib/host/probes/probes.ts'
import { realProbes } from '../../lib/host/probes/real-probes.ts'
import { parseTypedHost } from '../../lib/objects/site/typed-host.ts'
import { defaultsOf } from '../../lib/plugin/options/assign.ts'
import { makeStateDirectory } from '../support/probes.ts'
import { makeDirectory } from '../support/temporary.ts'

const folder = makeDirectory()
afterAll(() => folder[Symbol.dispose]())
const keepalived =
  'vrrp_instance VI_1 {\ninterface eth0\nvirtual_router_id 51\nauthentication {\nauth_pass hunter2\n}\nvirtual_ipaddress {\n127.0.0.10\n}\n}\n'
const config: string = folder.write('lvs1.conf', keepalived)
const site: string = folder.write(
  'shop.yaml',
  'cluster: shop\ndirectors: [{ name: lvs1, config: lvs1.conf }]\n',
)
const { signal } = new AbortController()

/** Runs check_lvs_cluster against agents that all fail with this message. Returns the calls of ssh and check_nrpe too. */
async function ask(
  words: readonly string[],
  message = 'Connection refused',
): Promise<{ stdout: string; calls: string[] }> {
  const calls: string[] = []
  const probes: Probes = {
    ...realProbes,
    findProgram: async path =>
      path.endsWith('check_nrpe') ? success('check_nrpe') : failure('missing', 'not installed'),
    command: async (program, argv, deadline) => {
      calls.push([program, ...argv].join(' '))
      return realProbes.command('sh', ['-c', 'echo "$0" >&2; exit 255', message], deadline)
    },
    store: makeStateDirectory(),
  }
  const { stdout } = await runCheck(['check_lvs_cluster', '--configuration', ...words], signal, {
    probes,
    colour: false,
  })
  return { stdout, calls }
}

test.each([
  ['lvs1:2222 --ssh', [/^ssh -T -o Port=2222 .* -- lvs1 /]],
  ['ssh://jane%40corp.example@lvs1:2222/', [/^ssh .*Port=2222 -o User=jane@corp\.example .* -- lvs1 /]],
  ['CORP\\jane@[2001:db8::1] --ssh', [/^ssh -T -o User=CORP\\jane -o (?!Port).* -- 2001:db8::1 /]],
  ['[::1]:5667', [/^check_nrpe -H ::1 -p 5667 /]],
  ['lvs1:5667,lvs2', [/-H lvs1 -p 5667 /, /-H lvs2 -p 5666 /]],
  ['lvs1:2222, lvs2:2223 --ssh', [/-T -o Port=2222 .* -- lvs1 /, /-T -o Port=2223 .* -- lvs2 /]],
])('%s reaches the agent', async (line, expected) => {
  const { calls } = await ask(line.split(' '))
  for (const call of expected) expect(calls).toContainEqual(expect.stringMatching(call))
})

test.each([
  '-oProxyCommand=x',
  '-l@lvs1',
  'root@-lvs1',
  'a b@lvs1',
  '$(id)@lvs1',
  "o'hara@lvs1",
  'jane\\@lvs1',
  '%u@lvs1',
  'ssh://a%0ab@lvs1',
  'lvs1\n',
  'lvs1:0',
])('%j is not a host', word => {
  expect(parseTypedHost(word)).toBeUndefined()
})

test.each([
  [['192.0.2.2/24'], /is neither a host nor a file.*Use 192\.0\.2\.2\n/s],
  [['https://lvs1/status'], /Use lvs1\n/],
  [['lvs1:/etc/keepalived/keepalived.conf'], /Use lvs1\n/],
  [['lvs1:99999'], /port from 1 to 65535/],
  [['root:hunter2@lvs1'], /'root:\*\*\*@lvs1'.*Remove the password/s],
  [['root:123/x@lvs1'], /'root:\*\*\*@lvs1'.*Remove the password/s],
  [['lvs1:2222', '--ssh'], /connection refused on port 2222/],
  [['localhost:2222', 'localhost:2223', '--ssh'], /address of its own/],
  [['lvs1', '\u2013ssh'], /typographic dash/],
  [['-H', 'lvs1'], /name the directors without an option/],
  [['--site', config], /configuration of keepalived, not a site file/],
  [[site, site], /second site file/],
  [['backup/lvs1.conf'], /no such file/],
])('%j names its mistake', async (words, expected) => {
  const { stdout } = await ask(words)
  expect(stdout).toMatch(expected)
  expect(stdout).not.toContain('hunter2')
})

test.each([[[]], [['--ssh']]])('with %j, an unknown name needs no site file', async words => {
  const { stdout } = await ask(['lvs9', ...words], 'Could not resolve hostname lvs9')
  expect(stdout).toMatch(/its name has no address.*Correct the name/s)
})

test('a file keeps its meaning, whatever its name is', async () => {
  const config: string[] = ['a,b', 'copy.yaml'].map(name => folder.write(name, keepalived))
  const given = { ...defaultsOf(directorsOptions), config }
  expect(await expandWords(given, realProbes)).toEqual(given)
})

test('a site file needs no --site', async () => {
  const checks = await Promise.all(Object.values(registry).map(load => load()))
  const program = { probes: realProbes, colour: false }
  const answer = (...words: string[]) =>
    Promise.all([
      runObjects(['nagios', '--offline', ...words], signal, { ...program, checks, runCheck }),
      runWhatIf(['--files-only', ...words], signal, {
        ...program,
        checks: registry,
        siteDirectory: '/nowhere',
      }),
    ])
  const expected = await answer('--site', site)
  expect(expected[0].exitCode).toBe(0)
  expect(await answer(site)).toEqual(expected)
  expect((await ask([site])).stdout).toBe((await ask(['--site', site])).stdout)
})

test.each([
  [
    'transport: ssh\nssh: { ports: { lvs1: 2222 } }',
    [/--on=?.? ?'?127\.0\.0\.2:2222/, /check_lvs_director_alive!.*2222/],
  ],
  ['share: false\nnrpe: { ports: { lvs1: 5667 } }', [/lvs_nrpe!5667!/, /check_lvs_director_alive!.*5667/]],
])('generated calls use the port of %j', async (settings, expected) => {
  const checks = await Promise.all(Object.values(registry).map(load => load()))
  const path = folder.write(
    'ports.yaml',
    `directors: [{ name: lvs1, address: 127.0.0.2, config: lvs1.conf }]\n${settings}\n`,
  )
  const { stdout } = await runObjects(['nagios', '--offline', path], signal, {
    checks,
    runCheck,
    probes: realProbes,
    colour: false,
  })
  for (const call of expected) expect(stdout).toMatch(call)
})
