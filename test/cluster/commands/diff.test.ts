import { expect, test } from 'vitest'
import { runDiff } from '../../../lib/cluster/commands/diff/command.ts'
import { writeSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import { failure, success } from '../../../lib/host/probes/outcome.ts'
import { deafProbes } from '../../support/probes.ts'
import { Monitor, section } from '../settings/support.ts'
import { healthy } from '../support.ts'

const monitor = new Monitor()
const tuned = [section('sysctl', { 'net.a': '2\x1b' })]
const snapshots = new Map([
  ['old', healthy],
  ['equal', await monitor.look('reload')],
  ['tuned', await monitor.look('reload', { d2: tuned, r2: tuned })],
  ['silent', await monitor.look('reload', { d2: 'silent' })],
  [
    'derived',
    await monitor.look('reload', { d2: [section('sysctl', { 'net.a': '1', 'net.ipv4.tcp_mem': '9' })] }),
  ],
])

function diff(words: string) {
  const readFile = async (name: string) =>
    success(Buffer.from(writeSavedSnapshot({ snapshot: snapshots.get(name) ?? healthy })))
  const probes = { ...deafProbes, readFile, listDirectory: async () => failure('missing', '') }
  return runDiff(words.split(' '), new AbortController().signal, {
    probes,
    checks: {},
    siteDirectory: '/none',
  })
}

test.each([
  ['--from equal', 0, /^$/],
  ['--from tuned', 1, /^net.a is 2\\x1b on d2, but 1 on d1\n$/],
  ['--from tuned r2 192.0.2.21', 1, /^net.a is 1 on r1, but 2\S+ on r2\n$/],
  [
    '--from tuned --since today 03:10:30',
    1,
    /^changed between 03:10 and 03:11, on d2 and r2: net.a from 1 to 2/,
  ],
  ['--from derived', 0, /^$/],
  ['--from derived --all', 1, /^net.ipv4.tcp_mem 9 exists on d2/],
  ['--from derived --since 03:10:30 r2', 0, /^$/],
  ['--from derived --since 03:10:30 r2 --all', 1, /from 1 to 2.*\n.* to 1\n$/],
  ['--from tuned --since 30s d1', 0, /^$/],
  ['--from tuned --since 1h d1', 3, /^not compared on d1: changes before 03:10:02/],
  ['--from equal --from tuned d2', 1, /^changed on d2: net.a from 1 to 2\S+\n$/],
  ['--from silent', 1, /on d2, but 1 on d1\nnot compared on d2: settings after 03:11:00/],
  ['--from old', 3, /^not compared on d1 and d2: settings: its agent has sent none/],
  ['--from equal d1', 3, /name two hosts, or use --since/],
  ['--from equal d1 dd2', 3, /unknown host 'dd2', did you mean d2/],
  ['--from equal --since 2030-01-01 00:00', 3, /this time is after the snapshot/],
  ['--from equal --from tuned --since 1h', 3, /either --since or a second --from/],
])('diff %s', async (words, exitCode, output) => {
  expect(await diff(words)).toMatchObject({ exitCode, stdout: expect.stringMatching(output) })
})

test('JSON has each difference, and what was compared', async () => {
  const { comparisons } = JSON.parse((await diff('--from tuned --output json')).stdout)
  expect(comparisons[0]).toMatchObject({
    ...{ with: 'host', host: 'd2', other: 'd1', compared: ['sysctl', 'route'], notCompared: [] },
    differences: [{ kind: 'sysctl', name: 'net.a', before: '1', after: '2\x1b' }],
  })
})
