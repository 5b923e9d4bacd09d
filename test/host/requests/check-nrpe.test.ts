import { expect, test } from 'vitest'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import type { CommandResult } from '../../../lib/host/probes/programs/command.ts'
import { runNrpe } from '../../../lib/host/requests/check-nrpe.ts'
import { within } from '../../support/deadline.ts'
import { deafProbes, makeStateDirectory } from '../../support/probes.ts'

const cut = `${'x'.repeat(1_023)}\n`
const whole = `${'x'.repeat(3_000)}\n`

test.each([
  ['a longer answer replaces it', whole, whole],
  ['an error does not', 'CHECK_NRPE: Error\n', cut],
])(
  'after a cut answer, the other version of the protocol is tried: %s',
  async (_, withVersion3, expected) => {
    const probes: Probes = {
      ...deafProbes,
      store: makeStateDirectory(new Map()),
      command: async (_program, words) =>
        success({
          exitCode: 0,
          stdout: words.includes('-3') ? withVersion3 : cut,
          stderr: '',
        } as CommandResult),
    }
    const request = { address: '192.0.2.2', port: 5666, command: 'lvs', seconds: 5 }
    const answer = await within(10, deadline => runNrpe('check_nrpe', request, probes, deadline))
    expect(answer).toMatchObject({ value: { stdout: expected } })
  },
)
