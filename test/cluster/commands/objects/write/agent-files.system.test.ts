import { spawnSync } from 'node:child_process'
import { chmodSync } from 'node:fs'
import { expect, test } from 'vitest'
import { renderSudoers } from '../../../../../lib/cluster/commands/objects/write/sudoers.ts'
import { checks } from '../../../../support/contract.ts'
import { need } from '../../../../support/need.ts'
import { makeDirectory } from '../../../../support/temporary.ts'

need('sudo')('visudo', () => {
  test('accepts the file, and its examples', () => {
    using folder = makeDirectory()
    const text = renderSudoers(checks)
    for (const [name, content] of [
      ['as-it-is', text],
      ['written-out', text.replaceAll('#nagios', 'nagios')],
    ] as const) {
      const path = folder.write(name, content)
      chmodSync(path, 0o440)
      const { status, stdout, stderr } = spawnSync('visudo', ['-cf', path], { encoding: 'utf8' })
      expect({ status, output: stdout + stderr }).toEqual({ status: 0, output: `${path}: parsed OK\n` })
    }
  })
})
