import { readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { chooseStages } from '../../scripts/gate/steps.ts'
import { runProgram } from '../support/binary.ts'
import { makeDirectory } from '../support/temporary.ts'
import { localCommands } from './readme.ts'

// `objects` resolves the names of the directors, so this file needs a network namespace.
// readme.slow.test.ts plays the commands that need a cluster.

const isNpm = (command: string): boolean => command.startsWith('npm ')

test('the gate runs each npm command of the README, in its order', () => {
  const scripts: string[] = chooseStages(['test'])
    .flat()
    .map(({ script }) => script)
  expect(scripts.join('\n').match(/\bnpm \w+$/gm)).toEqual(localCommands.filter(isNpm))
})

test('its other commands work in a checkout with the built binary', async () => {
  using checkout = makeDirectory()
  for (const name of ['dist', 'nagios-cfg'])
    symlinkSync(join(import.meta.dirname, '../..', name), join(checkout.path, name))
  const script: string = ['cd "$0"', ...localCommands.filter(command => !isNpm(command))].join('\n')
  const { exitCode, stdout, stderr } = await runProgram(['sh', '-ec', script, checkout.path])
  expect(exitCode, stdout + stderr).toBe(0)
  expect(stdout).toContain('Next steps')
  expect(readdirSync(join(checkout.path, 'lvs')).sort()).toEqual(['nagios', 'nrpe', 'site.yaml'])
})
