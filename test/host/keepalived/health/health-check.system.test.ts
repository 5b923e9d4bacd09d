import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { repeatCheck } from '../../../../lib/host/keepalived/health/repeat.ts'
import { readFiles } from '../../../../lib/host/keepalived-conf/read-config.ts'
import { newestVersion } from '../../../../lib/host/keepalived-conf/version.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'
import { sourcesOf } from '../../../support/config-sources.ts'
import { within } from '../../../support/deadline.ts'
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

need('keepalived')('as root, the script of a MISC_CHECK', () => {
  /** Repeats a check that only passes if the script runs with these ids. */
  async function repeat(ids: string, globals: string, own = '') {
    const script = `/bin/sh -c 'test $(id -u):$(id -g) = ${ids}'`
    const config = `global_defs {\n${globals}\n}\nvirtual_server 192.0.2.10 80 {\nreal_server 127.0.0.1 80 {\nMISC_CHECK {\nmisc_path "${script}"\n${own}\n}\n}\n}`
    const files = { sources: sourcesOf(config), configId: 'd1', version: newestVersion, diagnostics: [] }
    const [checker] = readFiles(files).read.model.virtualServers[0]?.realServers[0]?.checkers ?? []
    if (checker === undefined) throw new Error('no check')
    return (await within(10, deadline => repeatCheck(checker, 10, realProbes, deadline))).result
  }

  test('runs as script_user, with the group of that user', async () => {
    expect(await repeat('65534:65534', 'script_user nobody')).toBe('passed')
    expect(await repeat('0:0', 'script_user nobody')).toBe('failed')
  })

  test('prefers its own user and group', async () => {
    expect(await repeat('1:65534', 'script_user nobody', 'user daemon nogroup')).toBe('passed')
    expect(await repeat('0:0', 'script_user nobody', 'user root')).toBe('passed')
  })

  test('does not run if its user is missing', async () => {
    expect(await repeat('0:0', 'script_user absent')).toBe('unknown')
  })

  test('without the user keepalived_script, runs as root only without script security', async () => {
    expect(await repeat('0:0', '')).toBe('passed')
    expect(await repeat('0:0', 'enable_script_security')).toBe('unknown')
  })
})
