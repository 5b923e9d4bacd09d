import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { findProgram } from '../../lib/probe/command.ts'
import { need } from '../support/need.ts'
import { makeFolder } from '../support/temporary.ts'

const demo = [process.execPath, fileURLToPath(new URL('../../scripts/demo.ts', import.meta.url))]

function run([program = '', ...argv]: readonly string[]) {
  return spawnSync(program, argv, { encoding: 'utf8', timeout: 60_000 })
}

need(
  'binaries',
  'netns',
  'ping',
)('the demo of npm start', () => {
  test('shows checks that succeed and checks that find a fault', () => {
    const { status, stdout, stderr } = run(demo)
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
    expect(stdout).toContain('VIP PING OK - ')
    expect(stdout).toContain('VIP SERVICE CRITICAL - ')
    expect(stdout).not.toContain('UNKNOWN')
  })

  test('without a usable ping: skips this check, and shows the others', () => {
    using folder = makeFolder()
    // A separate mount namespace: the rest of the machine keeps its ping.
    const script = 'mount --bind "$0" "$1" && shift && exec "$@"'
    const ping = findProgram('ping') ?? ''
    const { status, stdout } = run([
      ...['unshare', '--mount', 'sh', '-c', script],
      ...[folder.write('ping', ''), ping, ...demo],
    ])
    expect(status).toBe(0)
    expect(stdout).toContain('the demo skips it: permission denied.')
    expect(stdout).toContain('VIP SERVICE CRITICAL - ')
    expect(stdout).not.toContain('UNKNOWN')
  })
})
