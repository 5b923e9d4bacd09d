import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { runProgram } from '../support/binary.ts'
import { need } from '../support/need.ts'
import { makeNamespace } from '../support/netns.ts'

const offline = fileURLToPath(new URL('../../scripts/offline', import.meta.url))

need('netns')('scripts/offline', () => {
  test('a command has a loopback, but no other interface of the host', async () => {
    using host = makeNamespace()
    host.ip('link', 'add', 'eth0', 'up', 'type', 'veth', 'peer', 'name', 'peer')
    host.ip('link', 'set', 'peer', 'up')
    const { stdout } = await runProgram([offline, 'ip', '-brief', 'link', 'show', 'up'], { netns: host.name })
    expect(stdout).toMatch(/^lo .*\n$/)
  })

  test('a command cannot reach the sockets of local resolvers', async () => {
    const script = `mount -t tmpfs tmpfs /run && mkdir -p /run/nscd /run/systemd/resolve &&
      touch /run/nscd/socket /run/systemd/resolve/io.systemd.Resolve /run/other && "$0" find /run -type f`
    const run = await runProgram(['unshare', '--mount', 'sh', '-c', script, offline])
    expect(run.stdout.replace(/^\/run\/mount\/.*\n/gm, '')).toBe('/run/other\n')
  })

  test('returns the exit code of the command', async () => {
    expect((await runProgram([offline, 'sh', '-c', 'exit 7'])).exitCode).toBe(7)
  })
})
