import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { installedPrograms, readVersion } from '../../../../lib/host/keepalived/probe/version.ts'
import { need } from '../../../support/need.ts'

need('keepalived')('the installed keepalived', () => {
  test('has the version that it prints', () => {
    const { stderr } = spawnSync('keepalived', ['--version'], { encoding: 'utf8' })
    expect(stderr).toContain(`Keepalived v${readVersion(installedPrograms).version} `)
  })
})
