import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { need } from '../../../support/need.ts'
import { startTcp } from '../../../support/tcp-server.ts'
import { digest, page } from './health-page.ts'

need('keepalived')('genhash, the program of keepalived', () => {
  test('shows the same digest', async () => {
    await using server = await startTcp(page('200 OK'))
    const argv = ['-s', '127.0.0.1', '-p', `${server.port}`, '-u', '/']
    const { stdout } = await promisify(execFile)('genhash', argv)
    expect(stdout).toContain(digest.replace('digest ', ''))
  })
})
