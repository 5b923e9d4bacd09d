import { expect, test } from 'vitest'
import { runProgram } from '../../support/binary.ts'

test.concurrent.each(['gather', 'later', 'judge'])(
  'endless computing ends at the deadline: %s',
  async HANG => {
    const words = [process.execPath, `${import.meta.dirname}/endless-check.ts`, '-t', '1']
    expect(await runProgram(words, { env: { HANG } })).toMatchObject({
      exitCode: 3,
      stdout: expect.stringMatching(
        /^ENDLESS UNKNOWN - check_endless did not finish within 1 s(?:\n$|: .* is overloaded\n)/,
      ),
      stderr: '',
    })
  },
)
