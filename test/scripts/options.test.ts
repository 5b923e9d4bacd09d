import { expect, test } from 'vitest'
import { type Run, runProgram } from '../support/binary.ts'

const script: string = `import { readOptions } from '${new URL('../../scripts/options.ts', import.meta.url)}'
const table = { quick: 'flag', seed: 'string', run: 'list' }
console.log(JSON.stringify(readOptions('the usage', table, 2)))`

/** With --eval, Node.js passes no path of a script, so `NAME` takes its place. */
function runScript(args: readonly string[]): Promise<Run> {
  return runProgram([process.execPath, '--input-type=module', '--eval', script, 'NAME', ...args])
}

test.each([
  [[], { quick: false }, []],
  [['--quick', '0.10', '--run', 'd1: ip -br a'], { quick: true, run: ['d1: ip -br a'] }, ['0.10']],
  [
    ['--seed', '1', '--seed=007', '--run', 'a', '--run', 'b', '--', '-t'],
    { quick: false, seed: '007', run: ['a', 'b'] },
    ['-t'],
  ],
])('reads %j', async (args, values, positionals) => {
  expect(JSON.parse((await runScript(args)).stdout)).toEqual({ values, positionals })
})

test('--help prints the usage, and the script does not continue', async () => {
  expect(await runScript(['--help'])).toMatchObject({ exitCode: 0, stdout: 'the usage\n' })
})

test.each([
  [['--quik'], "Unknown option '--quik'"],
  [['--seed', '--quick'], "Option '--seed' needs a value"],
  [['--no-run'], "Option '--run' needs a value"],
  [['a', 'b', 'c'], "Unexpected argument 'c'"],
])('refuses %j', async (args, error) => {
  expect(await runScript(args)).toMatchObject({ exitCode: 2, stdout: '', stderr: `${error}, see --help\n` })
})
