import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { runProgram } from '../support/binary.ts'
import { makeHost } from '../support/hosts/namespaces.ts'
import { need } from '../support/need.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const offline = `${root}scripts/offline`

need('netns')('scripts/offline', () => {
  test('a command has a loopback, but no other interface of the host', async () => {
    await using host = await makeHost('online', { isolate: 'network' })
    host.ip('link', 'add', 'eth0', 'up', 'type', 'veth', 'peer', 'name', 'peer')
    host.ip('link', 'set', 'peer', 'up')
    const { stdout } = await host.run([offline, 'ip', '-brief', 'link', 'show', 'up'])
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

need('netns', 'reachable')('a test that is started on a host with a network', () => {
  const program = `import { networkInterfaces } from 'node:os'
    import { stayOffline } from '${fileURLToPath(new URL('../support/offline.ts', import.meta.url))}'
    stayOffline()
    console.log(process.getuid(), ...Object.keys(networkInterfaces()))`

  /** Runs the words on such a host, after these lines of a shell. */
  async function start(lines: string, ...words: string[]) {
    const network =
      'ip link add eth0 up type veth peer name peer; ip link set peer up; ip address add 192.0.2.1/24 dev eth0'
    const script = `${network}\n${lines}\nexec "$@"`
    return runProgram([offline, 'sh', '-ec', script, 'sh', ...words], { cwd: root, seconds: 120 })
  }
  const node = [process.execPath, '--input-type=module', '--eval', program]
  const asNobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups']

  test('has only a loopback and stays the same user, even without root and iproute2', async () => {
    const run = await start('mount --bind /bin/false "$(command -v ip)"', ...asNobody, ...node)
    expect(run).toMatchObject({ exitCode: 0, stdout: '65534 lo\n' })
  })

  const noNamespace = 'mount --bind /bin/false "$(command -v unshare)"'
  const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run']
  const ofSystemTier = 'test/support/offline.system.test.ts'

  test('has only a loopback, even as root without CAP_SYS_ADMIN', async () => {
    const run = await start('', 'setpriv', '--bounding-set=-sys_admin', ...node)
    expect(run).toMatchObject({ exitCode: 0, stdout: '0 lo\n' })
  })

  test.each([
    ['root', [], 'fix: Give root the capabilities'],
    ['nobody', asNobody, 'fix: Run it as root.'],
  ])('does not run as %s if the host allows no namespace', async (_, user, fix) => {
    const run = await start(noNamespace, ...user, ...node)
    expect(run).toMatchObject({ exitCode: 1, stdout: '', stderr: expect.stringContaining(fix) })
  })

  test('leaves the network, also if Vitest is called directly', async () => {
    expect((await start('', ...vitest, ofSystemTier)).stdout).toContain('1 passed, 0 failed')
  }, 150_000)

  test('runs without a namespace only if it belongs to npm test', async () => {
    const run = await start(noNamespace, ...vitest, ofSystemTier, 'test/plugin/result/state.test.ts')
    expect(run.stderr).toMatch(/FAIL .*offline\.system\.test\.ts.*\n.*must run without a network/)
    expect(run.stdout).toMatch(/^[1-9]\d* passed, 1 failed/m)
  }, 150_000)
})
