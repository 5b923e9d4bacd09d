import { appendFileSync, copyFileSync, mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { describePlan, publishFiles } from '../../../../lib/cluster/commands/objects/describe.ts'
import { type Format, formats } from '../../../../lib/cluster/commands/objects/files.ts'
import { runObjects } from '../../../../lib/cluster/commands/objects/objects.ts'
import type { PublishSettings } from '../../../../lib/cluster/commands/objects/publish/publication.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { renderText } from '../../../../lib/plugin/output/render.ts'
import { exitCodes, type State } from '../../../../lib/plugin/result/state.ts'
import { within } from '../../../support/deadline.ts'
import { checks, pair, planOf } from '../../../support/plan.ts'
import { makeDirectory, type TemporaryDirectory } from '../../../support/temporary.ts'

// The wording is that on a Debian without a monitoring system, whatever this host has.
vi.mock(import('../../../../lib/cluster/commands/objects/publish/verification.ts'), async load => {
  const real = await load()
  return { ...real, isInstalled: (program: string) => program.includes('/') && real.isInstalled(program) }
})
vi.mock(import('../../../../lib/host/probes/this-host.ts'), async load => ({
  ...(await load()),
  findFamily: () => 'debian' as const,
}))

/** A call of `lvs-checks objects`, and what it must report. The sentences are reviewed in wording.txt. */
interface Situation {
  /** Words of the command line. DIR is the folder of the test. */
  readonly call: string
  /** The site file, which the call then uses. */
  readonly site?: string
  /** Steps before the call. `run` calls `lvs-checks objects` too. */
  readonly before?: (folder: TemporaryDirectory, run: (call: string) => Promise<unknown>) => unknown
  /** The result of check_keepalived_config. Default: OK. */
  readonly check?: string
  readonly state: State
  /** Values that the first line names. */
  readonly names: readonly string[]
}

const server = (vip: string, port: number, rip: string) =>
  `virtual_server ${vip} ${port} {\n protocol TCP\n lb_kind DR\n real_server ${rip} ${port} {\n }\n}\n`
const frontend = (name: string) =>
  `global_defs {\n router_id ${name}\n}\nvrrp_instance VI_1 {\n interface eth0\n virtual_router_id 51\n unicast_src_ip 192.0.2.2\n unicast_peer {\n  192.0.2.3\n }\n virtual_ipaddress {\n  192.0.2.10\n }\n}\n`
const director = (name: string, more = '') =>
  `${frontend(name)}${server('192.0.2.10', 80, '192.0.2.21')}${more}`

const nagios = 'nagios DIR/lvs1.conf'
const publish = `${nagios} -o DIR/out`
const ours = 'out/lvs-lvs.cfg'

const situations: Readonly<Record<string, Situation>> = {
  'objects are written': {
    call: 'nrpe DIR/lvs1.conf -o DIR/out',
    site: 'monitoring: [192.0.2.5]',
    state: 'OK',
    names: ['2 files', 'DIR/out', '1 director', '1 VIP'],
  },
  'a pair without virtual servers': {
    call: 'nagios DIR/lvs2.conf -o DIR/out',
    before: folder => folder.write('lvs2.conf', frontend('lvs2')),
    state: 'OK',
    names: ['1 director', '1 VIP'],
  },
  'a pair without virtual servers, with a site file': {
    call: 'nagios DIR/lvs2.conf -o DIR/out',
    site: 'services: { "192.0.2.10:80": {} }',
    before: folder =>
      folder.write('lvs2.conf', frontend('lvs2').replace('192.0.2.10', '192.0.2.10\n  192.0.2.11')),
    state: 'OK',
    names: ['1 director', '2 VIPs'],
  },
  'nobody may ask the agents': {
    call: 'nrpe DIR/lvs1.conf -o DIR/out',
    state: 'OK',
    names: ['2 files'],
  },
  'directors without an address': {
    call: 'nagios DIR/a/keepalived.conf lvs2=DIR/b.conf -o DIR/out',
    before: folder => {
      const text = director('LVS_DEVEL').replace(/ unicast_src_ip.*\n unicast_peer \{\n.*\n \}\n/, '')
      mkdirSync(join(folder.path, 'a'))
      folder.write('a/keepalived.conf', text)
      folder.write('b.conf', text)
    },
    state: 'OK',
    names: ['2 directors'],
  },
  'HTTPS without a host name': {
    call: 'nagios DIR/lvs1.conf -o DIR/out',
    site: 'services: { "192.0.2.10:80": { check: https } }',
    state: 'OK',
    names: ['1 VIP'],
  },
  'real servers that may have both families': {
    call: 'nagios DIR/lvs1.conf -o DIR/out',
    before: folder => folder.write('lvs1.conf', director('lvs1', server('2001:db8::10', 80, '2001:db8::a'))),
    state: 'OK',
    names: ['2 real servers'],
  },
  'nothing has changed': {
    call: publish,
    before: (_, run) => run(publish),
    state: 'OK',
    names: ['2 files', 'DIR/out'],
  },
  'objects are up to date': {
    call: `${publish} --check`,
    before: (_, run) => run(publish),
    state: 'OK',
    names: ['2 files', 'DIR/out'],
  },
  'objects are out of date': {
    call: `${publish} --check`,
    before: async (folder, run) => {
      await run(publish)
      folder.write('lvs1.conf', director('lvs1', server('192.0.2.10', 443, '192.0.2.21')))
    },
    state: 'WARNING',
    names: [`DIR/${ours}`],
  },
  'a real server is gone': {
    call: 'nrpe DIR/lvs1.conf -o DIR/out --check',
    before: async (folder, run) => {
      folder.write('lvs1.conf', director('lvs1', server('192.0.2.10', 443, '192.0.2.22')))
      await run('nrpe DIR/lvs1.conf -o DIR/out')
      folder.write('lvs1.conf', director('lvs1'))
    },
    state: 'WARNING',
    names: ['DIR/out/lvs-rs-192.0.2.22.cfg'],
  },
  'a file was changed by hand': {
    call: publish,
    before: async (folder, run) => {
      await run(publish)
      appendFileSync(join(folder.path, ours), '# mine\n')
    },
    state: 'UNKNOWN',
    names: [`DIR/${ours}`],
  },
  'an obsolete file was changed by hand': {
    call: 'nrpe DIR/lvs1.conf -o DIR/out',
    before: async (folder, run) => {
      folder.write('lvs1.conf', director('lvs1', server('192.0.2.10', 443, '192.0.2.22')))
      await run('nrpe DIR/lvs1.conf -o DIR/out')
      folder.write('lvs1.conf', director('lvs1'))
      appendFileSync(join(folder.path, 'out/lvs-rs-192.0.2.22.cfg'), '# mine\n')
    },
    state: 'OK',
    names: ['DIR/out'],
  },
  'first without a site file, then with one': {
    call: publish,
    site: 'cluster: shop',
    before: (_, run) => run(publish),
    state: 'UNKNOWN',
    names: [`DIR/${ours}`, 'cluster lvs'],
  },
  'the same for the agents': {
    call: 'nrpe DIR/lvs1.conf -o DIR/out',
    site: 'cluster: shop',
    before: (_, run) => run('nrpe DIR/lvs1.conf -o DIR/out'),
    state: 'UNKNOWN',
    names: ['DIR/out/lvs1.cfg', 'cluster lvs'],
  },
  'somebody else has made a file': {
    call: publish,
    before: folder => folder.write(ours, 'mine\n'),
    state: 'UNKNOWN',
    names: [`DIR/${ours}`],
  },
  'a file is a copy': {
    call: 'nrpe DIR/lvs1.conf -o DIR/out',
    before: async (folder, run) => {
      await run('nrpe DIR/lvs1.conf -o DIR/out')
      copyFileSync(join(folder.path, 'out/lvs-rs-192.0.2.21.cfg'), join(folder.path, 'out/lvs1.cfg'))
    },
    state: 'UNKNOWN',
    names: ['DIR/out/lvs1.cfg', 'lvs-rs-192.0.2.21.cfg'],
  },
  'a file belongs to another format': {
    call: `${nagios} -o DIR/out`,
    before: async (folder, run) => {
      folder.write('lvs2.conf', director('lvs-lvs'))
      await run('nrpe DIR/lvs2.conf -o DIR/out')
    },
    state: 'UNKNOWN',
    names: [`DIR/${ours}`, 'nrpe', 'nagios'],
  },
  'a file is a link': {
    call: publish,
    before: folder => symlinkSync('elsewhere', join(folder.path, ours)),
    state: 'UNKNOWN',
    names: [`DIR/${ours}`],
  },
  'a directory is a link': {
    call: 'icinga2 DIR/lvs1.conf -o DIR/out',
    site: 'icinga2: { zone: shop }',
    before: folder => {
      mkdirSync(join(folder.path, 'elsewhere/shop'), { recursive: true })
      symlinkSync('../elsewhere', join(folder.path, 'out/zones.d'))
    },
    state: 'UNKNOWN',
    names: ['DIR/out/zones.d/shop'],
  },
  'several files are refused': {
    call: publish,
    before: folder => {
      folder.write(ours, 'mine\n')
      folder.write('out/lvs-commands.cfg', 'mine\n')
    },
    state: 'UNKNOWN',
    names: ['DIR/out/lvs-commands.cfg'],
  },
  'the directory does not exist': { call: `${nagios} -o DIR/no`, state: 'UNKNOWN', names: ['DIR/no'] },
  'the directory is a file': {
    call: `${nagios} -o DIR/lvs1.conf`,
    state: 'UNKNOWN',
    names: ['DIR/lvs1.conf'],
  },

  'a dashboard': { call: 'grafana -o DIR/out', state: 'OK', names: ['1 file', 'dashboard'] },
  'a dashboard is up to date': {
    call: 'grafana -o DIR/out --check',
    before: (_, run) => run('grafana -o DIR/out'),
    state: 'OK',
    names: ['1 file'],
  },
  'a dashboard was changed by hand': {
    call: 'grafana -o DIR/out',
    before: async (folder, run) => {
      await run('grafana -o DIR/out')
      appendFileSync(join(folder.path, 'out/lvs-lvs.json'), '\n')
    },
    state: 'UNKNOWN',
    names: ['changed by hand'],
  },
  'alert rules beside those of another cluster': {
    call: 'prometheus DIR/lvs1.conf --cluster shop -o DIR/out',
    before: (_, run) => run('prometheus DIR/lvs1.conf --cluster mail -o DIR/out'),
    state: 'OK',
    names: ['3 files', 'shop'],
  },
  'alert rules without a director': { call: 'prometheus', state: 'UNKNOWN', names: ['director'] },
  'alert rules among the site files': {
    call: 'prometheus DIR/lvs1.conf -o /etc/lvs-checks/ --check',
    state: 'UNKNOWN',
    names: ['site file'],
  },
  'a directory of node_exporter for Nagios': {
    call: `${nagios} --textfile-folder /srv/metrics`,
    state: 'UNKNOWN',
    names: ['--textfile-folder'],
  },
  'a verified dashboard': { call: 'grafana -o DIR/out --verify', state: 'UNKNOWN', names: ['--verify'] },
  'a main file for Grafana': { call: 'grafana --main x', state: 'UNKNOWN', names: ['--main'] },

  'an unknown format': { call: 'nagos DIR/lvs1.conf', state: 'UNKNOWN', names: ['nagos', 'nagios'] },
  'an unknown option on the command line': {
    call: `${nagios} --outt x`,
    state: 'UNKNOWN',
    names: ['--outt'],
  },
  'no director': { call: 'nagios', state: 'UNKNOWN', names: ['director'] },
  'a missing keepalived.conf': { call: 'nagios DIR/no.conf', state: 'UNKNOWN', names: ['DIR/no.conf'] },
  'a keepalived.conf with a mistake': {
    call: nagios,
    check: 'KEEPALIVED CONFIG CRITICAL - DIR/lvs1.conf:7:1: the block has no end (and 2 more) | lines=20',
    state: 'UNKNOWN',
    names: ['DIR/lvs1.conf:7:1'],
  },
  'a missing site file': { call: 'nagios --site DIR/no.yaml', state: 'UNKNOWN', names: ['DIR/no.yaml'] },
  'directors in two places': {
    call: nagios,
    site: 'directors: [{ config: lvs1.conf }]',
    state: 'UNKNOWN',
    names: ['directors'],
  },
  'too many configuration ids': {
    call: `${nagios} --config-id a --config-id b`,
    state: 'UNKNOWN',
    names: ['--config-id'],
  },
  'an invalid cluster name': { call: `${nagios} --cluster a/b`, state: 'UNKNOWN', names: ['a/b'] },
  '--check without a directory': { call: `${nagios} --check`, state: 'UNKNOWN', names: ['-o'] },

  'invalid YAML': { call: nagios, site: 'cluster: [', state: 'UNKNOWN', names: ['DIR/site.yaml:2:1'] },
  'a tab in YAML': {
    call: nagios,
    site: 'services:\n\t"192.0.2.10:80": {}',
    state: 'UNKNOWN',
    names: ['DIR/site.yaml:2:1'],
  },
  'an IPv6 address without quotes': {
    call: nagios,
    site: 'services:\n  [2001:db8::10]:80: {}',
    state: 'UNKNOWN',
    names: ['DIR/site.yaml:2:17'],
  },
  'a setting twice': {
    call: nagios,
    site: 'period: day\nshare: true\nperiod: night',
    state: 'UNKNOWN',
    names: ['DIR/site.yaml:3:1'],
  },
  'a file relative to the site file': {
    call: 'nagios',
    site: 'directors: [{ config: elsewhere/lvs1.conf }]',
    state: 'UNKNOWN',
    names: ['lvs1.conf'],
  },
  'an option of a check in the wrong place': {
    call: nagios,
    site: 'services:\n  "192.0.2.10:80":\n    url: /health',
    state: 'UNKNOWN',
    names: ['services.192.0.2.10:80.url'],
  },
  'a setting in the wrong place': {
    call: nagios,
    site: 'timeout: 5',
    state: 'UNKNOWN',
    names: ['nrpe.timeout'],
  },
  'a text instead of settings': {
    call: nagios,
    site: 'services: { "192.0.2.10:80": https }',
    state: 'UNKNOWN',
    names: ['check: https'],
  },
  'a mistyped value': {
    call: nagios,
    site: 'services: { "192.0.2.10:80": { check: htps } }',
    state: 'UNKNOWN',
    names: ['htps', 'https'],
  },
  'the same file twice': { call: `${nagios} DIR/lvs1.conf`, state: 'UNKNOWN', names: ['lvs1'] },
  'an unknown setting': {
    call: nagios,
    site: 'nrpe:\n  prot: 5666',
    state: 'UNKNOWN',
    names: ['DIR/site.yaml:2:9', 'nrpe.prot'],
  },
  'an invalid setting': {
    call: nagios,
    site: 'cluster: a shop',
    state: 'UNKNOWN',
    names: ['DIR/site.yaml:1:10', 'cluster'],
  },
  'an unknown virtual server': {
    call: nagios,
    site: 'services: { "192.0.2.10:81": {} }',
    state: 'UNKNOWN',
    names: ['192.0.2.10:81', '192.0.2.10:80'],
  },
  'a service without a port': {
    call: nagios,
    site: 'services: { 192.0.2.10: {} }',
    state: 'UNKNOWN',
    names: ['192.0.2.10'],
  },
  'an unknown real server': {
    call: nagios,
    site: 'real-servers: { web1: [198.51.100.99] }',
    state: 'UNKNOWN',
    names: ['198.51.100.99'],
  },
  'an unknown VIP': {
    call: nagios,
    site: 'vips: { 198.51.100.99: {} }',
    state: 'UNKNOWN',
    names: ['198.51.100.99', '192.0.2.10'],
  },
  'an unknown host': {
    call: nagios,
    site: 'existing-hosts: [lvs9]',
    state: 'UNKNOWN',
    names: ['lvs9', 'lvs1'],
  },
  'a real server without an address': {
    call: nagios,
    site: 'real-servers: { web1: [web1.example.com] }',
    state: 'UNKNOWN',
    names: ['web1.example.com'],
  },
  'a real server with two names': {
    call: nagios,
    site: 'real-servers: { a: [192.0.2.21], b: [192.0.2.21] }',
    state: 'UNKNOWN',
    names: ['192.0.2.21', 'a', 'b'],
  },
  'two hosts with the same name': {
    call: nagios,
    site: 'vips: { 192.0.2.10: { name: lvs1 } }',
    state: 'UNKNOWN',
    names: ['lvs1', '192.0.2.10'],
  },
  'an unknown check': {
    call: nagios,
    site: 'options: { check_vip_pin: {} }',
    state: 'UNKNOWN',
    names: ['check_vip_pin'],
  },
  'an unknown option': {
    call: nagios,
    site: 'options: { check_vip_ping: { warming: "3" } }',
    state: 'UNKNOWN',
    names: ['check_vip_ping', 'warming'],
  },
  'an option of HTTP for a service that is checked with TCP': {
    call: nagios,
    site: 'services: { "192.0.2.10:80": { check: tcp, options: { url: /health } } }',
    state: 'UNKNOWN',
    names: ['url', 'check: http'],
  },
  'a text that Nagios cannot read': {
    call: nagios,
    site: 'period: "two\\nlines"',
    state: 'UNKNOWN',
    names: ['period'],
  },
  'a command that is too long for NRPE': {
    call: 'nrpe DIR/lvs1.conf',
    site: `options: { check_lvs_director: { log: "/${'x'.repeat(2_100)}" } }`,
    state: 'UNKNOWN',
    names: ['lvs1', '2046'],
  },
}

/** Scripts in place of the programs that verify. The second argument of Nagios is the copy of nagios.cfg or DIR/main. */
const verifications: Readonly<
  Record<string, readonly [Format, script: string, State, settings?: PublishSettings]>
> = {
  'promtool accepts the new rules': ['prometheus', 'exit 0', 'OK'],
  'promtool rejects the new rules': ['prometheus', 'echo "FAILED: unknown function" >&2; exit 1', 'UNKNOWN'],
  'Nagios accepts the new files': ['nagios', 'exit 0', 'OK'],
  'Nagios rejects the new files': [
    'nagios',
    'test "$2" = DIR/main || { echo "Error: Could not find any host"; exit 1; }',
    'UNKNOWN',
  ],
  'Nagios rejects the current files too': [
    'nagios',
    'echo "Error: Could not find any host"; exit 1',
    'UNKNOWN',
  ],
  'Nagios warns about the new files': [
    'nagios',
    'test "$2" = DIR/main || echo "Warning: Duplicate definition found"',
    'UNKNOWN',
  ],
  'Nagios takes too long': ['nagios', 'sleep 30', 'UNKNOWN'],
  'Icinga 2 rejects the new files': ['icinga2', 'echo "critical/config: syntax error"; exit 1', 'UNKNOWN'],
  'Icinga 2 cannot read the new files': [
    'icinga2',
    `echo "warning/config: Cannot compile file 'DIR/out/a.conf'"`,
    'UNKNOWN',
  ],
  'Icinga 2 does not use the new files': [
    'icinga2',
    'for word; do case $word in *CacheDir=*) : >"${word#*=}/icinga2.debug" ;; esac; done',
    'OK',
  ],
  'visudo rejects the new files': ['sudoers', 'echo "syntax error"; exit 1', 'UNKNOWN'],
  'nobody can verify the new files': ['sudoers', '', 'OK', { program: '/no/such/visudo' }],
  'nobody can verify the new files, but somebody must': [
    'sudoers',
    '',
    'UNKNOWN',
    { program: '/no/such/visudo', verify: true },
  ],
}

/** Runs `lvs-checks objects` on files in a folder. */
async function call(
  words: string,
  folder: TemporaryDirectory,
  check = 'KEEPALIVED CONFIG OK',
): Promise<string> {
  const argv = words.replaceAll('DIR', folder.path).split(' ')
  const exitCode = check.includes(' CRITICAL ') ? exitCodes.CRITICAL : exitCodes.OK
  const runCheck = async () => ({ exitCode, stdout: `${check}\n` })
  const program = { checks: [...checks.values()], probes: realProbes, colour: false, runCheck }
  const { stdout } = await runObjects(argv, new AbortController().signal, program)
  // The address of this machine is in the advice for the NRPE agents.
  return stdout.replaceAll(folder.path, 'DIR').replace(/^ {2}- "[\da-f.:]+"$/m, '  - "OWN ADDRESS"')
}

async function callIn({ call: words, site, before, check }: Situation): Promise<string> {
  using folder = makeDirectory()
  mkdirSync(join(folder.path, 'out'))
  folder.write('lvs1.conf', director('lvs1'))
  await before?.(folder, each => call(each, folder))
  if (site === undefined) return await call(words, folder, check)
  folder.write('site.yaml', `${site}\n`)
  return await call(`${words} --site DIR/site.yaml`, folder, check)
}

async function verify(format: Format, script: string, settings: PublishSettings = {}): Promise<string> {
  using folder = makeDirectory()
  const out = join(folder.path, 'out')
  mkdirSync(out)
  const program = folder.write('program', `#!/bin/sh\n${script.replaceAll('DIR', folder.path)}\n`, 0o755)
  const publication = {
    folder: out,
    cluster: 'lvs',
    format,
    files: [{ path: `a${formats[format].extension}`, text: '' }],
    main: folder.write('main', 'cfg_dir=out\n'),
  }
  const finding = await within(3, deadline =>
    publishFiles(publication, describePlan(planOf(pair)), { program, ...settings }, deadline),
  )
  const output = renderText(finding, { service: 'LVS OBJECTS', verbosity: 1, colour: false })
  return output.replaceAll(folder.path, 'DIR')
}

test('the wording', async () => {
  const all = new Map<string, string>()
  for (const [title, situation] of Object.entries(situations)) {
    const output = await callIn(situation)
    const [line] = output.split('\n', 1)
    expect.soft(line, title).toMatch(new RegExp(`^LVS OBJECTS ${situation.state} - `))
    for (const name of situation.names) expect(line, title).toContain(name)
    all.set(title, output)
  }
  for (const [title, [format, script, state, settings]] of Object.entries(verifications)) {
    const output = await verify(format, script, settings)
    expect.soft(output, title).toMatch(new RegExp(`^LVS OBJECTS ${state} - `))
    all.set(title, output)
  }
  const text = [...all]
    .map(([title, output]) => `${title}\n${output.replaceAll(/^(?=.)/gm, '  ')}`)
    .join('\n')
  await expect(text).toMatchFileSnapshot('wording.txt')
})
