import { execFile } from 'node:child_process'
import { existsSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { registry } from '../../../lib/cluster/registry.ts'
import { runBinary, runProgram } from '../../support/binary.ts'
import { behaviours, startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'

const root = fileURLToPath(new URL('../../..', import.meta.url))
const run = promisify(execFile)

const names = Object.keys(registry)

describe('lvs-checks', () => {
  test('without arguments: lists the checks and exits with 3', async () => {
    const { exitCode, stdout } = await runBinary('lvs-checks', [])
    expect(exitCode).toBe(3)
    for (const name of names) expect(stdout).toContain(name)
  })
  test('an unknown check is UNKNOWN, and the message suggests the right one', async () => {
    const { exitCode, stdout } = await runBinary('lvs-checks', ['check_vip_pin', '-H', '192.0.2.10'])
    expect(stdout).toMatch(/^LVS UNKNOWN - .*'check_vip_pin'.* check_vip_ping\?\n$/)
    expect(exitCode).toBe(3)
  })
  test('a mistyped command is UNKNOWN, and the message suggests the right one', async () => {
    const { exitCode, stdout } = await runBinary('lvs-checks', ['permission'])
    expect(stdout).toBe("LVS UNKNOWN - unknown command 'permission', did you mean permissions?\n")
    expect(exitCode).toBe(3)
  })
  test('install makes a working link for each check, and can run again', async () => {
    using made = makeDirectory()
    const folder = made.path
    for (const _ of ['first', 'second']) {
      const { exitCode, stdout } = await runBinary('lvs-checks', ['install', folder])
      expect(stdout).toMatch(new RegExp(`^LVS OK - .* ${names.length} links`))
      expect(exitCode).toBe(0)
    }
    for (const name of names) {
      expect(readlinkSync(join(folder, name))).toBe(join(root, 'dist/lvs-checks'))
      const { exitCode, stdout } = await runProgram([join(folder, name), '-V'])
      expect(stdout).toMatch(new RegExp(`^${name} \\d`))
      expect(exitCode).toBe(3)
    }
  })
  test('install changes nothing if another file has the name of a check', async () => {
    using made = makeDirectory()
    const folder = made.path
    writeFileSync(join(folder, 'check_vip_service'), 'mine')
    symlinkSync('/bin/true', join(folder, 'other'))
    const { exitCode, stdout } = await runBinary('lvs-checks', ['install', folder])
    expect(stdout).toContain(`'${folder}/check_vip_service'`)
    expect(exitCode).toBe(3)
    expect(existsSync(join(folder, 'check_vip_ping'))).toBe(false)
  })
  test('check_vip_service loads the reader of keepalived.conf for --config', async () => {
    using folder = makeDirectory()
    await using server = await startTcp(behaviours.silent)
    const { port } = server
    const config = `virtual_server 127.0.0.1 ${port} {\n protocol TCP\n real_server 127.0.0.2 ${port} {\n }\n}\n`
    const words = ['--tcp', '-H', '127.0.0.1', '-p', `${port}`, '--config', folder.write('k.conf', config)]
    expect((await runBinary('check_vip_service', words)).stdout).toContain(`127.0.0.2:${port}`)
  })
  test('SHA256SUMS matches the files', async () => {
    await run('sha256sum', ['--check', '--quiet', 'SHA256SUMS'], { cwd: join(root, 'dist') })
  })
})

describe('npm run build', () => {
  test.each([
    [['--arch', 'mips'], 'build: --arch mips: use x64 or arm64'],
    [['--sepparate'], "Unknown option '--sepparate', see --help"],
  ])('%j is refused in one line', async (words, line) => {
    const { exitCode, stderr } = await runProgram([
      process.execPath,
      join(root, 'scripts/build.ts'),
      ...words,
    ])
    expect(stderr).toBe(`${line}\n`)
    expect(exitCode).toBe(2)
  })
})
