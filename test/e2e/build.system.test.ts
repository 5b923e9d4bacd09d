import { execFile } from 'node:child_process'
import { openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { runProgram } from '../support/binary.ts'
import { need } from '../support/need.ts'
import { say, startTcp } from '../support/tcp-server.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const run = promisify(execFile)

need('binaries', 'qemu')('the binary for arm64, built on this machine', () => {
  test('is a program for arm64, and its checks work', async () => {
    const words = [process.execPath, 'scripts/build.ts', '--arch', 'arm64', '--quiet']
    await run(words[0] ?? '', words.slice(1), { cwd: root })
    const binary = join(root, process.arch === 'arm64' ? 'dist' : 'dist/arm64', 'lvs-checks')
    // e_machine of the ELF header: 183 is EM_AARCH64.
    const header = Buffer.alloc(20)
    readSync(openSync(binary, 'r'), header)
    expect(header.readUInt16LE(18)).toBe(183)
    await using server = await startTcp(say('220 vip.example.com ESMTP\r\n'))
    const emulated = ['qemu-aarch64-static', '-L', '/usr/aarch64-linux-gnu', binary]
    const call = ['check_vip_service', '--tcp', '-H', server.host, '-p', String(server.port), '-e', '220']
    const { exitCode, stdout } = await runProgram([...emulated, ...call, '-t', '120'], { seconds: 300 })
    expect(stdout).toMatch(/^VIP SERVICE OK - /)
    expect(exitCode).toBe(0)
  }, 900_000)
})

// It needs nothing, but it takes too long for npm test.
need('binaries')('lvs-checks', () => {
  test('in hostile environments, each check still exits with 0 to 3 and prints only its result', async () => {
    const { stdout } = await run(process.execPath, ['scripts/verify-binary.ts'], { cwd: root }).catch(
      error => error,
    )
    expect(stdout).toMatch(/\d+ calls, 0 problems\n$/)
  }, 900_000)
})
