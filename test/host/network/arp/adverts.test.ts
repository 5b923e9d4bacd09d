import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { listenForAdverts } from '../../../../lib/host/network/arp/capture-adverts.ts'
import { success } from '../../../../lib/host/probes/outcome.ts'
import type { CommandResult } from '../../../../lib/host/probes/programs/command.ts'
import { within } from '../../../support/deadline.ts'
import { onDebian } from '../../../support/probes.ts'

const stdout = readFileSync(new URL('../../../fixtures/arp/tcpdump/split-brain.txt', import.meta.url), 'utf8')
const stderr = `tcpdump: listening on eth0\n${stdout.match(/VRRPv/g)?.length} packets captured\n`

test.each<[string, Partial<CommandResult>, boolean]>([
  ['timeout of GNU', {}, true],
  ['timeout -k of uutils', { exitCode: 125 }, true],
  ['timeout after SIGKILL', { exitCode: 137 }, true],
  ['silence', { stdout: '', stderr: 'tcpdump: listening on eth0\n0 packets captured\n' }, true],
  ['timeout has failed', { exitCode: 125, stderr: `${stderr}timeout: failed to wait\n` }, false],
  ['the output is cut', { stdout: stdout.slice(0, stdout.length / 2) }, false],
  ['the adverts have another format', { stdout: stdout.replaceAll('vrid', 'router') }, false],
])('%s', async (_, change, isUnderstood) => {
  const probes = {
    command: async () => success({ exitCode: 124, signal: undefined, stdout, stderr, cut: false, ...change }),
    findProgram: async (name: string) => success(`/usr/bin/${name}`),
    thisHost: onDebian,
  }
  expect((await within(5, deadline => listenForAdverts('eth0', 4, probes, deadline))).ok).toBe(isUnderstood)
})
