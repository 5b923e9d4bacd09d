/** `npm run oracle -- rulesets` lets the kernel judge what check_lvs_realserver says about random rules. It needs root. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import type { ForwardedService } from '../../../lib/checks/lvs-realserver/facts.ts'
import { selectFirewall } from '../../../lib/checks/lvs-realserver/firewall/gather/gather.ts'
import { judgeFirewall } from '../../../lib/checks/lvs-realserver/firewall/judge.ts'
import type { FirewallFacts } from '../../../lib/checks/shared/firewall/facts.ts'
import { readFirewallState } from '../../../lib/checks/shared/firewall/gather.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { realProbes } from '../../../lib/host/probes/real-probes.ts'
import { formatPhrase } from '../../../lib/plugin/result/phrase.ts'
import { readOptions } from '../../../scripts/options.ts'
import { within } from '../../support/deadline.ts'
import { makeRandom } from '../predictions/random.ts'
import type { Question } from './client.ts'
import { addresses, makeSample, type Sample } from './generate.ts'
import { listUsual, rareSets } from './usual.ts'

const usage: string = `npm run oracle -- rulesets [COUNT] [--seed N] [--verbose]

  --verbose  also prints the reason for each "not checked"`

const { values, positionals } = readOptions(usage, { seed: 'string', verbose: 'flag', inside: 'flag' }, 1)
// This process loads rules, so it needs a new namespace even if it has no network.
const offline = join(import.meta.dirname, '../../../scripts/offline')
if (!values.inside) {
  const words = [process.execPath, ...process.argv.slice(1), '--inside']
  process.exit(spawnSync(offline, words, { stdio: 'inherit' }).status ?? 1)
}
const count = Number(positionals[0] ?? 1_000)
const seed = Number(values.seed ?? process.env.TEST_SEED ?? randomInt(1_000_000))
if (!Number.isInteger(count) || !Number.isInteger(seed))
  throw new Error('COUNT and --seed must be whole numbers')

const services = [
  { protocol: 'TCP', port: 80 },
  { protocol: 'UDP', port: 53 },
] as const
const client = spawn('unshare', ['--net', process.execPath, join(import.meta.dirname, 'client.ts')], {
  stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
})
await once(client, 'message')
connectHosts()
// Rules may redirect to 8080, or to 8081, which is closed.
for (const port of [80, 8080])
  createServer(socket => socket.on('error', () => undefined).pipe(socket)).listen(port)
for (const family of [4, 6] as const) {
  const socket = createSocket(`udp${family}`, (text, from) =>
    socket.send(text, from.port, from.address, () => undefined),
  )
  socket.bind(53, addresses[family].vip)
}

/** A real server with direct routing: the VIPs are on its loopback. */
function connectHosts(): void {
  const run = (enter: readonly string[], own: number, other: number, lines: string) =>
    execFileSync('env', [...enter, 'ip', '-batch', '-'], {
      input: `${lines}
link set eth0 address 02:00:00:00:00:${own} up
address add 192.0.2.${own}/24 dev eth0
address add 2001:db8::${own}/64 dev eth0 nodad
neighbour add 192.0.2.${other} lladdr 02:00:00:00:00:${other} dev eth0
neighbour add 2001:db8::${other} lladdr 02:00:00:00:00:${other} dev eth0
route add default via 192.0.2.${other}
route add ::/0 via 2001:db8::${other}\n`,
    })
  const onLoopback = (...names: readonly ('vip' | 'friend' | 'stranger')[]) =>
    names
      .map(name => `address add ${addresses[4][name]} dev lo\naddress add ${addresses[6][name]} dev lo nodad`)
      .join('\n')
  run([], 21, 30, `link add eth0 type veth peer name eth0 netns ${client.pid}\n${onLoopback('vip')}`)
  run(['nsenter', '-t', `${client.pid}`, '-n'], 30, 21, `link set lo up\n${onLoopback('friend', 'stranger')}`)
  const routes = `route add ${addresses[4].vip} via 192.0.2.21\nroute add ${addresses[6].vip} via 2001:db8::21\n`
  execFileSync('nsenter', ['-t', `${client.pid}`, '-n', 'ip', '-batch', '-'], { input: routes })
}

/** Whether the programs accept the rules. They refuse many combinations, such as TCP and UDP in one rule. */
function load({ steps }: Sample): boolean {
  execFileSync('nft', ['flush', 'ruleset'])
  return steps.every(({ command, text }) => {
    const [program = '', ...argv] = command.split(' ')
    // nft opens its input by name, which works only for a real pipe.
    return spawnSync('sh', ['-c', 'cat | "$0" "$@"', program, ...argv], { input: text }).status === 0
  })
}

type Verdict = 'passes' | 'blocked' | 'limited' | 'not checked'

/** The answers of tc and ip do not change. */
const unchanging = new Map<string, ReturnType<Probes['command']>>()
const probes: Probes = {
  ...realProbes,
  command: (program, argv, ...rest) =>
    program === 'tc' || program === 'ip'
      ? unchanging.getOrInsertComputed([program, ...argv].join(' '), () =>
          realProbes.command(program, argv, ...rest),
        )
      : realProbes.command(program, argv, ...rest),
}

async function judge(
  read: FirewallFacts,
  target: ForwardedService,
): Promise<{ verdict: Verdict; text: string }> {
  const gaps: string[] = []
  const noting: Probes = { ...probes, noteGap: ({ reason }) => void gaps.push(reason) }
  const about = { facing: { [target.vip ?? '']: ['eth0'] }, interfaces: success([]), directors: [] }
  const selected = await within(60, deadline => selectFirewall(read, [target], about, noting, deadline))
  const [found] = judgeFirewall(
    [target],
    { ...about, ...selected },
    {
      firewall: true,
      state: [],
    },
  )
  if (found?.state === 'CRITICAL') return { verdict: 'blocked', text: formatPhrase(found.text) }
  if (found?.state === 'WARNING') return { verdict: 'limited', text: formatPhrase(found.text) }
  const text = found === undefined ? gaps[0] : formatPhrase(found.text)
  return text === undefined ? { verdict: 'passes', text: 'OK' } : { verdict: 'not checked', text }
}

const score = {
  passes: 0,
  blocked: 0,
  limited: 0,
  'not checked': 0,
  'false all-clear': 0,
  'false alarm': 0,
  'usual set not checked': 0,
}

async function play(sample: Sample): Promise<void> {
  const { vip, friend, stranger } = addresses[sample.family]
  const read = await within(60, deadline => readFirewallState(true, true, probes, deadline))
  const results = await Promise.all(
    services.map(service => judge(read, { method: 'DR', vip, rip: undefined, service })),
  )
  // An answer takes a millisecond. Only an expected one gets time for a busy machine.
  const questions = services.map((service, at): Question => {
    const ms = { passes: 5_000, blocked: 60, limited: 0, 'not checked': 0 }[results[at]?.verdict ?? 'passes']
    return { ...service, host: vip, sources: ms === 0 ? [] : [stranger, friend], ms }
  })
  client.send(questions)
  const [answers] = (await once(client, 'message')) as [boolean[]]
  for (const [at, { verdict, text }] of results.entries()) {
    let kind: keyof typeof score = verdict
    if (verdict === 'passes' && !answers[at]) kind = 'false all-clear'
    if (verdict === 'blocked' && answers[at]) kind = 'false alarm'
    if (verdict === 'not checked' && sample.usual !== undefined) kind = 'usual set not checked'
    score[kind] += 1
    const rules = sample.usual ?? sample.steps.map(step => step.text).join('')
    if (kind !== verdict)
      console.log(`${kind}: IPv${sample.family}, ${services[at]?.protocol}: ${text}\n${rules}\n`)
    else if (values.verbose && verdict === 'not checked') console.log(`not checked: ${text}`)
  }
}

console.log(`seed ${seed}`)
for (const sample of [...listUsual(), ...rareSets]) {
  if (!load(sample)) throw new Error(`cannot load the rules of ${sample.usual}`)
  await play(sample)
}
const random = makeRandom(seed)
for (let played = 0; played < count; ) {
  const sample = makeSample(random)
  if (!load(sample)) continue
  await play(sample)
  played += 1
  if (played % 25 === 0) console.log(`${played} sets: ${JSON.stringify(score)}`)
}
console.log(JSON.stringify(score))
client.kill()
process.exit(score['false all-clear'] + score['false alarm'] + score['usual set not checked'] > 0 ? 1 : 0)
