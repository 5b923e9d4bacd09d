/**
 * `npm run oracle -- qemu [--record]`: a cluster on Debian's kernel. It follows each hint, and asks a client whether it has helped.
 * With `--boot`, it plays boot.ts instead.
 */

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { statementsOf, worstFirst } from '../../../lib/plugin/result/finding.ts'
import { quoteWord } from '../../../lib/plugin/text/shell-word.ts'
import { readOptions } from '../../../scripts/options.ts'
import { bundleRecorder } from '../../checks/readers/bundle.ts'
import { type Recording, writeRecordings } from '../../checks/readers/recording.ts'
import type { Host } from '../../support/hosts/host.ts'
import { kernel } from '../../support/hosts/kernel.ts'
import { Network } from '../../support/hosts/network.ts'
import { bootQemu } from '../../support/hosts/qemu.ts'
import type { PublishedFinding } from '../../support/published.ts'
import { testBoot } from './boot.ts'
import { downloadDebian, makeDisk } from './disk.ts'
import { plan } from './plan.ts'
import { assertResult, type Situation, situations, type Title } from './situations.ts'

const { values: options } = readOptions('npm run oracle -- qemu [--record] [--boot]', {
  record: 'flag',
  boot: 'flag',
})
const project = join(import.meta.dirname, '../../..')
const began = Date.now()
const say = (text: string) => console.log(`${Math.round((Date.now() - began) / 1000)} s: ${text.trimEnd()}`)

downloadDebian()
execFileSync(process.execPath, ['scripts/build.ts', '--quiet'], { cwd: project, stdio: 'inherit' })
const folder = mkdtempSync(join(tmpdir(), 'lvs-vm-'))
process.on('exit', () => rmSync(folder, { recursive: true, force: true }))
process.on('SIGINT', () => process.exit(130))
if (options.boot) {
  await testBoot(folder, join(project, 'dist'), say)
  say('passed')
  process.exit()
}
const disk = makeDisk(folder, join(project, 'dist'), 'install.sh', await bundleRecorder())
say('the guest boots')
using qemu = await bootQemu(disk, folder, 'd1')
await using network = new Network(kernel(qemu), plan)
const [d1, m] = await Promise.all([
  network.boot('d1'),
  network.boot('m'),
  network.boot('r1'),
  network.boot('n1'),
])
const recordings = new Map<Title, Recording>()

/** Runs a script that uses guest/functions.sh. */
const withFunctions = (host: Host, script: string) => host.shell(`. /vm/functions.sh\n${script}`)
const untilServing = (director: Host, servers: number) =>
  withFunctions(director, `wait_until is_serving ${servers}`)

/** A run takes long, so it goes on after a wrong result of a check. */
function verify(test: () => void): void {
  try {
    test()
  } catch (error) {
    say(`FAILED: ${error}`)
    process.exitCode = 1
  }
}

/** Runs the built check, and returns the commands of its hints. */
async function check(title: Title): Promise<string[]> {
  const situation: Situation = situations[title]
  const { on, call } = situation
  const host = network.find(on)
  const { stdout, stderr } = await host.run(call.split(' '))
  const output = stdout + stderr
  say(`${title}\n${output.replace(/ \| .*/, '')}`)
  verify(() => assertResult(situation, output))
  if (options.record) {
    const lines = await host.shell(`date +%s%3N; node /usr/local/lib/recorder.cjs ${call}`)
    const [now = '', json = ''] = lines.split('\n')
    recordings.set(title, { ...JSON.parse(json), now: [now] })
  }
  // Without a terminal, the text lacks some commands.
  const { finding }: { finding: PublishedFinding } = JSON.parse(
    (await host.run([...call.split(' '), '--output', 'json'])).stdout,
  )
  const problems = worstFirst(statementsOf(finding)).filter(({ state }) => state !== 'OK')
  return problems.flatMap(({ actions = [] }) => actions.flatMap(({ command }) => command ?? []))
}

async function paste(host: Situation['on'], commands: readonly string[]): Promise<void> {
  for (const command of commands) await network.find(host).shell(`sh -c ${quoteWord(command)}`)
}

const services = {
  direct: ['192.0.2.10:80', '192.0.2.11:80', '192.0.2.11:443', '192.0.2.13:80'],
  nat: ['192.0.2.12:80'],
}
type Method = keyof typeof services

async function expectClients(expected: Partial<Record<Method, 'works' | 'never ends' | 'no answer'>>) {
  const lines = Object.entries(expected).flatMap(([method, result]) =>
    services[method as Method].map(service => ({ service, text: `${service} ${result}\n` })),
  )
  const output = await withFunctions(
    m,
    lines.map(({ service }) => `echo ${service} $(try_service ${service})`).join('\n'),
  )
  assert.equal(output, lines.map(({ text }) => text).join(''))
  say(`clients: ${JSON.stringify(expected)}`)
}

const countServers = (methods: readonly Method[]) =>
  methods.reduce((sum, each) => sum + (each === 'nat' ? 1 : 3), 0)

/** Gives d1 these services, and takes back the earlier fixes. */
async function startAfresh(...methods: readonly Method[]): Promise<void> {
  await d1.shell(`rm -f /etc/sysctl.d/99-zz-net.ipv4.vs.conntrack.conf /etc/modules-load.d/ip_vs.conf
    sysctl -qw net.ipv4.vs.conntrack=0
    if [ -e /etc/firewalld/direct.xml ]; then rm /etc/firewalld/direct.xml; firewall-cmd --reload; fi`)
  await configure(...methods)
}

async function configure(...methods: readonly Method[]): Promise<void> {
  await withFunctions(
    d1,
    `print_config 150 ${methods.join(' ')} >/etc/keepalived/keepalived.conf
    systemctl reload keepalived`,
  )
  await untilServing(d1, countServers(methods))
}

async function askStatus(): Promise<string> {
  const { stdout, stderr } = await m.run(['lvs-checks', 'status', 'd1', 'd2', '--ssh', '-t', '200'], {
    env: { HOME: '/root' },
  })
  const output = stdout + stderr
  say(`status\n${output}`)
  return output
}

const reload = () => d1.shell('firewall-cmd --reload')
const waitForBoot = () => d1.shell('systemctl is-system-running --wait')
const allWork = { direct: 'works', nat: 'works' } as const

await waitForBoot()
await untilServing(d1, 1)
await expectClients({ nat: 'no answer' })
await paste('d1', await check('firewalld with NAT'))
await reload()
await expectClients({ nat: 'works' })

await startAfresh('direct')
await expectClients({ direct: 'never ends' })
await paste('d1', await check('firewalld with DR and TUN'))
await reload()
await expectClients({ direct: 'works' })

await configure('direct', 'nat')
await expectClients({ direct: 'works', nat: 'no answer' })
await paste('d1', await check('firewalld once DR and TUN are exempt'))
await expectClients(allWork)

await startAfresh('direct', 'nat')
const d2 = await network.boot('d2')
await expectClients({ direct: 'never ends', nat: 'no answer' })
const hints = await check('firewalld with all methods')
const causes = await askStatus()
for (const cause of [/drops answers of/, /drops each FIN/, /net\.ipv4\.vs\.conntrack=1/])
  verify(() => assert.match(causes, cause))
// The first hint must fix both faults, and the second must make that last.
await paste('d1', hints.slice(0, 2))
await expectClients(allWork)
await reload()
await expectClients(allWork)

await d1.shell('systemctl stop keepalived')
await untilServing(d2, 4)
await expectClients({ direct: 'never ends', nat: 'no answer' })
await paste('d2', await check('ufw with all methods'))
await expectClients({ direct: 'works', nat: 'never ends' })
await paste('d2', await check('ufw once it allows the answers'))
await expectClients(allWork)

say('the guest reboots')
await d1.reboot()
await waitForBoot()
await untilServing(d1, 4)
await expectClients(allWork)
for (const [title, { rules }] of Object.entries<Situation>(situations)) {
  if (rules === undefined) await check(title as Title)
}
const healthy = await askStatus()
verify(() => assert.match(healthy, /^lvs is OK: /))
verify(() => assert.doesNotMatch(healthy, /not checked/))
await d1.shell('systemctl stop keepalived')
await untilServing(d2, 4)
await expectClients(allWork)

if (options.record) writeRecordings([...recordings], 'vm')
say(process.exitCode === 1 ? 'failed' : 'passed')
