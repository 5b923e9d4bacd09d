import { expect, test } from 'vitest'
import { gatherFirewall } from '../../../../lib/checks/shared/firewall/gather.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../../lib/host/probes/probes.ts'
import { within } from '../../../support/deadline.ts'
import { onDebian, probesThatAnswer } from '../../../support/probes.ts'

const missing = failure('missing', 'it does not exist')

test.each([
  ['nft prints no rules', '{"nftables": []}', []],
  ['the output of nft is cut', '{"nftables": [', ['the firewall']],
  ['nft is missing', undefined, ['a part of the firewall']],
])('as root without --firewall: %s', async (_, stdout, expected) => {
  const subjects: string[] = []
  const probes: Probes = {
    ...probesThatAnswer(missing),
    thisHost: onDebian,
    noteGap: ({ subject }) => void subjects.push(subject),
    readFile: async path =>
      path === '/proc/self/status'
        ? success(Buffer.from('Name:\tnode\nCapEff:\t0000000000001000\n'))
        : missing,
    command: async program =>
      program === 'nft' && stdout !== undefined
        ? success({ exitCode: 0, signal: undefined, stdout, stderr: '', cut: false })
        : missing,
  }
  await within(5, deadline => gatherFirewall(false, probes, deadline))
  expect(subjects.filter(each => each.endsWith('firewall'))).toEqual(expected)
})
