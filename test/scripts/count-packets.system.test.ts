import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { runProgram } from '../support/binary.ts'
import { need } from '../support/need.ts'

const script = fileURLToPath(new URL('../../scripts/gate/count-packets', import.meta.url))
const count = (...words: string[]) => runProgram([script, ...words], { cwd: '/usr', seconds: 60 })
const asNobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups']

need(
  'root',
  'netns',
  'ipv6',
  'setpriv',
  'tcpdump',
)('scripts/gate/count-packets', () => {
  test('passes if the command only uses the loopback, and keeps its directory', async () => {
    expect(await count('bash', '-ec', 'echo >/dev/udp/127.0.0.1/9; echo >/dev/udp/::1/9; pwd')).toMatchObject(
      {
        exitCode: 0,
        stdout: '/usr\nThe command has sent no packet beyond the loopback.\n',
        stderr: '',
      },
    )
  })

  test('returns the exit code of the command', async () => {
    expect((await count('sh', '-c', 'exit 7')).exitCode).toBe(7)
  })

  test.each([
    ['IPv4', 'echo >/dev/udp/192.0.2.1/9', '> 192.0.2.1.9: UDP'],
    ['IPv6', 'echo >/dev/udp/2001:db8::1/9', '> 2001:db8::1.9: UDP'],
    ['DNS', 'getent ahostsv4 lvs1.invalid. || true', 'A? lvs1.invalid.'],
  ])('fails after one packet of %s, and shows it', async (_, line, shown) => {
    const { exitCode, stderr } = await count(...asNobody, 'bash', '-c', line)
    expect(stderr).toMatch(/^failed: packets beyond the loopback: 1\n/)
    expect(stderr).toContain(shown)
    expect(exitCode).toBe(1)
  })

  test.each([
    ['root', []],
    ['nobody', asNobody],
  ])('%s cannot make a namespace inside', async (_, user) => {
    const lines = 'for kind in net mount user; do unshare --$kind true; done; true'
    const { stderr } = await count(...user, 'sh', '-c', lines)
    expect(stderr).toBe('unshare: unshare failed: Operation not permitted\n'.repeat(3))
  })

  test('changes neither the name server nor the limits of the machine', async () => {
    const files = ['/etc/resolv.conf', '/proc/sys/user/max_user_namespaces']
    const read = () => files.map(file => readFileSync(file, 'latin1'))
    const before = read()
    expect((await count('cat', '/etc/resolv.conf')).stdout).toContain('nameserver 198.19.255.1\n')
    expect(read()).toEqual(before)
  })
})
