import { expect, test } from 'vitest'
import { runProgram } from '../../../../support/binary.ts'
import { need } from '../../../../support/need.ts'
import { host, makeNagios, nagiosFilesOf, run, service } from './support.ts'

const rounds = 30

/** Hosts and services that call a command of this round only. So a mixture of two rounds is always invalid. */
function textOf(round: number): string {
  const names = Array.from({ length: 1 + ((round * 17) % 40) }, (_, at) => `real${at}`)
  const call = { check_command: `check${round}` }
  const objects = names.map(name => host(name) + service('a', name, call))
  const command = `define command {\n  command_name check${round}\n  command_line /bin/true\n}\n`
  // Nagios refuses every third file.
  return `${objects.join('')}${command}${round % 3 === 2 ? 'nonsense\n' : ''}`
}

need('nagios4', 'root')('reloads while files are published', () => {
  test('never meet a broken configuration', async () => {
    using live = makeNagios()
    const errors: string[] = []
    const written = { count: 0 }
    let isDone = false
    const publishing = async () => {
      for (let round = 0; round < rounds; round += 1) {
        const { written: paths, refused } = await run(nagiosFilesOf(live, { 'web.cfg': textOf(round) }))
        if (paths.length > 0) written.count += 1
        if (round % 3 !== 2 && refused.length > 0) errors.push(refused[0]?.message ?? '')
      }
      isDone = true
    }
    const reloading = async () => {
      let count = 0
      for (; !isDone; count += 1) {
        const { exitCode, stdout } = await runProgram(['nagios4', '-v', live.main])
        if (exitCode !== 0) errors.push(/Error.*/.exec(stdout)?.[0] ?? stdout)
      }
      return count
    }
    const [, reloads] = await Promise.all([publishing(), reloading()])
    expect(errors).toEqual([])
    expect(written.count).toBe(rounds - rounds / 3)
    expect(reloads).toBeGreaterThan(1)
  })
})
