import { expect } from 'vitest'
import { listCalls } from '../../../scripts/build/binary-cases.ts'
import { runProgram } from '../../support/binary.ts'
import { startSite } from '../../support/http-server.ts'

/** Runs an installed check in another root, with the calls that work on any machine. */
export async function expectWorks(program: string, check: string, inside: readonly string[]): Promise<void> {
  await using site = await startSite()
  for (const { argv, exitCodes } of listCalls(check)) {
    const words = argv.map(word => (word === 'PORT' ? String(site.port) : word))
    const { exitCode, stdout, stderr } = await runProgram([program, ...words], { inside })
    expect(stderr).toBe('')
    expect(stdout).toMatch(/^[A-Z ]+ (?:OK|WARNING|CRITICAL|UNKNOWN) - /)
    expect(exitCodes, `${check} ${words.join(' ')}\n${stdout}`).toContain(exitCode)
  }
}
