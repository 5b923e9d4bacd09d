import { expect, test } from 'vitest'
import { diagnoseFaults } from '../../cluster/diagnose.ts'
import { type Console, findPlaceholder, follow } from './follow.ts'
import { labRecordings, pairRecordings, recorded } from './recorded.ts'

/** This recording has a step that the checks no longer print. To renew it: npm run lab -- --record service-frozen */
const outdated: string = 'service-frozen: ps -o pid,stat,wchan,cmd -p PID'

test.each([
  ['with IPVS', labRecordings],
  ['with a proxy', pairRecordings],
])('in the recorded scenes %s, each cause has a step, and no command has a placeholder', (_, recordings) => {
  const flaws = recordings.list().flatMap(name => {
    const { causes, explain } = diagnoseFaults(recordings.open(name))
    return causes.flatMap(fault => {
      const { steps } = explain(fault)
      if (steps.length === 0) return `${name}: ${fault.cause.rule} has no step`
      return steps.flatMap(({ command = '' }) => (findPlaceholder(command) ? `${name}: ${command}` : []))
    })
  })
  expect(recordings.list().length).toBeGreaterThan(100)
  expect(flaws.filter(flaw => flaw !== outdated)).toEqual([])
})

test.each([
  ['iptables -t mangle -A PREROUTING -d VIP -j MARK --set-mark 1', 'VIP'],
  ['modprobe ip_vs_SCHEDULER', 'SCHEDULER'],
  ['ip addr del 192.0.2.10/24 dev eth0; …', '…'],
  ["ip link set 'a > b' up", '›'],
  ['echo ip_vs > /etc/modules-load.d/lvs.conf', undefined],
  ['iptables -D INPUT -j DROP', undefined],
])('the placeholder of %s is %s', (command, placeholder) => {
  expect(findPlaceholder(command)).toBe(placeholder)
})

const ended = { exitCode: 0, signal: null, stdout: '', stderr: '' }
const healed: Console = {
  names: { all: ['d1', 'd2', 'r1', 'm'], directors: ['d1', 'd2'], monitor: 'm' },
  standIns: '',
  run: async () => ended,
  askClient: async () => undefined,
  askStatus: async () => recorded('reload'),
}

test.each<[string, Partial<Console>, string]>([
  ['all is well', {}, 'fixed'],
  ['the command fails', { run: async () => ({ ...ended, exitCode: 1 }) }, 'failed'],
  ['a client gets no answer', { askClient: async () => 'timeout' }, 'failed'],
])('a printed fix after which %s', async (_, stage, expected) => {
  const { outcome } = await follow(recorded('tunnel-down'), { ...healed, ...stage }, {})
  expect(outcome).toBe(expected)
})

test('the client must be served before any later step runs', async () => {
  const scripts: string[] = []
  const console: Console = {
    ...healed,
    run: async (_, script) => {
      scripts.push(script)
      return ended
    },
    askClient: async () => (scripts.length < 2 ? 'timeout' : undefined),
  }
  const { note } = await follow(recorded('real-server-answers-arp'), console, {})
  expect(note).toMatch(/^after the first step alone/)
  expect(scripts).toHaveLength(1)
})
