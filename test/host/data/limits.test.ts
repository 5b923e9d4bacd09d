import { expect, test } from 'vitest'
import { findOutputLimit, outputLimits } from '../../../lib/host/data/limits.ts'
import { readOutput } from '../../../lib/host/probes/program-output.ts'

test.each([
  ['nft -j list ruleset', 'nft'],
  ['sudo -n /usr/bin/timeout -k 0.1 60 /usr/sbin/nft -j list ruleset', 'nft'],
  ['sudo -n /usr/bin/timeout -k 0.1 60 /usr/sbin/ip6tables-legacy-save', 'iptables'],
  ['ip -j -d address show', 'network'],
  ['ip -6 -j route show default', 'network'],
  ['ip tcp_metrics show', 'other'],
  ['ssh -T -- lb1 nft', 'other'],
] as const)('%s may print as much as %s', (command, kind) => {
  expect(findOutputLimit(command)).toBe(outputLimits[kind])
})

test('the message for a longer output names the limit', () => {
  const result = { exitCode: 0, signal: undefined, stdout: '', stderr: '', cut: true }
  expect(readOutput('iptables-save', result)).toMatchObject({
    text: 'the output of iptables-save is longer than the limit of 16 MB',
  })
})
