import { execFileSync } from 'node:child_process'
import { chmodSync, mkdirSync, symlinkSync, truncateSync, utimesSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { State } from '../../../lib/plugin/result/state.ts'
import * as configurations from '../../support/keepalived-config.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { anywhere, check, goodConfig } from './run-keepalived-config.ts'

// Runs the check as a monitoring daemon does, on files that editors, transfers or accidents have damaged.

const peerConfig = anywhere(configurations.peerConfig)

let folder: TemporaryDirectory
beforeAll(() => {
  folder = makeDirectory()
  chmodSync(folder.path, 0o755)
})
afterAll(() => folder[Symbol.dispose]())

/** Checks a file with this content. */
function checkFile(content: string | Buffer, ...argv: readonly string[]) {
  return check([folder.write('keepalived.conf', content), ...argv])
}

describe('a file', () => {
  test('ok: a good file', async () => {
    const { state, sentence } = await checkFile(goodConfig)
    expect(state).toBe('OK')
    expect(sentence).toMatch(/keepalived\.conf .*1 VRRP instance, 1 virtual server with 2 real servers$/)
  })

  test.each<[string, string | Buffer, State, string]>([
    ['UTF-16', Buffer.from(`\ufeff${goodConfig}`, 'utf16le'), 'UNKNOWN', 'utf-16'],
    ['CR alone', goodConfig.replaceAll('\n', '\r'), 'UNKNOWN', 'carriage-return'],
    ['a program', Buffer.from('7f454c46020101000000', 'hex'), 'UNKNOWN', 'not-text'],
    ['an empty file', '', 'CRITICAL', 'empty-configuration'],
    // The mark hides the first block. The test must keep dynamic_interfaces, because this host may lack eth0.
    ['a byte order mark', `\ufeffglobal_defs {\n}\n${goodConfig}`, 'CRITICAL', 'byte-order-mark'],
    ['CR LF', goodConfig.replaceAll('\n', '\r\n'), 'OK', 'crlf'],
  ])('%s: one finding, with a hint', async (_, content, state, rule) => {
    const output = await checkFile(content)
    expect(output).toMatchObject({ state, rules: [rule] })
    expect(output.all).toContain('hint: ')
  })

  test('critical: an executable file', async () => {
    const path = folder.write('executable.conf', goodConfig, 0o755)
    const { state, rules, all } = await check([path])
    expect({ state, rules }).toEqual({ state: 'CRITICAL', rules: ['main-executable'] })
    expect(all).toContain(`chmod a-x ${path}`)
  })

  test.each<[string, () => string]>([
    ['a missing file', () => `${folder.path}/nosuch.conf`],
    ['a directory', () => folder.path],
    ['a device', () => '/dev/zero'],
    [
      'a FIFO that nobody writes to',
      () => {
        execFileSync('mkfifo', [`${folder.path}/fifo`])
        return `${folder.path}/fifo`
      },
    ],
    [
      'two gigabytes of nothing',
      () => {
        const path = folder.write('sparse.conf', '')
        truncateSync(path, 2 ** 31)
        return path
      },
    ],
    [
      'a link that leads to itself',
      () => {
        symlinkSync('loop.conf', `${folder.path}/loop.conf`)
        return `${folder.path}/loop.conf`
      },
    ],
  ])('unknown: %s', async (_, make) => {
    const path = make()
    const { state, sentence, all } = await check([path])
    expect(state).toBe('UNKNOWN')
    expect(sentence).toContain(path)
    expect(all).toContain('\nhint: ')
  })

  test('unknown: no line has the id of --config-id', async () => {
    const text = goodConfig.replace('    priority 200', '    @lvs1 priority 200\n    @lvs2 priority 100')
    expect(await checkFile(text, '--config-id', 'lvs1')).toMatchObject({ state: 'OK' })
    expect(await checkFile(text, '--config-id', 'lvs3')).toMatchObject({ state: 'UNKNOWN' })
  })

  test('critical: a missing script, and a script with CR LF; ok: a good script', async () => {
    const good = folder.write('good.sh', '#!/bin/sh\nexit 0\n', 0o755)
    const windows = folder.write('windows.sh', '#!/bin/sh\r\nexit 0\r\n', 0o755)
    // The scripts belong to the user of the tests. Unless that is root, the check also reports their owner.
    const ofOwner: string[] = process.getuid?.() === 0 ? [] : ['script-insecure']
    const rulesFor = async (path: string) =>
      (await checkFile(goodConfig.replace('    state MASTER', `    notify ${path}\n$&`))).rules
    expect(await rulesFor(good)).toEqual(ofOwner)
    expect(await rulesFor(windows)).toEqual(['script-interpreter', ...ofOwner])
    expect(await rulesFor(`${folder.path}/nosuch.sh`)).toEqual(['script-missing'])
  })

  test('critical: a thousand files include each other', async () => {
    mkdirSync(`${folder.path}/bomb`)
    const path = folder.write('bomb/main.conf', `${goodConfig}include *.inc\n`)
    for (let at = 0; at < 1000; at++) folder.write(`bomb/${at}.inc`, 'include *.inc\n')
    const { state, sentence } = await check([path, '-t', '20'])
    expect(state).toBe('CRITICAL')
    expect(sentence).toMatch(/^'\*\.inc' includes .*\. See \S+\/0\.inc:1:9 /)
  })
})

describe('with another file', () => {
  test('ok, critical: the other director', async () => {
    const good = folder.write('peer.conf', peerConfig)
    const bad = folder.write('bad-peer.conf', peerConfig.replace('192.0.2.10/32', '192.0.2.20/32'))
    expect(await checkFile(goodConfig, '--peer', good)).toMatchObject({ state: 'OK' })
    const { state, sentence } = await checkFile(goodConfig, '--peer', bad)
    expect(state).toBe('CRITICAL')
    expect(sentence).toMatch(/192\.0\.2\.10.*VI_1.*keepalived\.conf:18:9 /)
  })

  test('ok, warning: a backup', async () => {
    const backup = folder.write('backup.conf', goodConfig)
    utimesSync(backup, 1, Math.floor(Date.now() / 1000) - 3 * 86_400)
    expect(await checkFile(goodConfig, '--backup', backup, '--backup-age', '7')).toMatchObject({
      state: 'OK',
    })
    expect(await checkFile(goodConfig, '--backup', backup, '--backup-age', '26h')).toMatchObject({
      state: 'WARNING',
    })
    expect(await checkFile(peerConfig, '--backup', backup)).toMatchObject({ state: 'WARNING' })
    expect(await checkFile(goodConfig, '--backup', `${folder.path}/nosuch`)).toMatchObject({
      state: 'WARNING',
    })
  })

  test('ok, warning: a directory of backups', async () => {
    mkdirSync(`${folder.path}/live/conf.d`, { recursive: true })
    mkdirSync(`${folder.path}/copies/conf.d`, { recursive: true })
    const text = `${goodConfig}include conf.d/*.conf\n`
    const path = folder.write('live/keepalived.conf', text)
    folder.write('copies/keepalived.conf', text)
    folder.write('live/conf.d/a.conf', '# a\n')
    folder.write('copies/conf.d/a.conf', '# a\n')
    expect(await check([path, '--backup', `${folder.path}/copies`])).toMatchObject({ state: 'OK' })
    folder.write('live/conf.d/b.conf', '# b\n')
    const { state, sentence } = await check([path, '--backup', `${folder.path}/copies`])
    expect(state).toBe('WARNING')
    expect(sentence).toContain(`${folder.path}/copies/conf.d/b.conf`)
  })
})
