import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { messagesOf, readLog, versions } from './logs.ts'
import { record } from './play.ts'
import { versionOf } from './program.ts'
import { scenes } from './scenes/index.ts'

/** One scene between the directors, and one with a fault of d1. */
const samples = ['auth-pass', 'script-fails'] as const

need(
  'netns',
  'keepalived',
  'busybox',
)('the recorder', () => {
  const version = versionOf('keepalived')

  test.concurrent.each(samples)(`keepalived ${version} logs the recorded messages: %s`, async name => {
    expect(versions, 'record this version: npm run record -- keepalived /usr/sbin/keepalived').toContain(
      version,
    )
    const scene = scenes[name]
    if (scene === undefined) throw new Error(`${name} is not a scene`)
    expect(messagesOf(await record(scene, 'keepalived'))).toEqual(messagesOf(readLog(version, name)))
  })
})
