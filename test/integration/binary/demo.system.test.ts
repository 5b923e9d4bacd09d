import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { expectDemo } from './run-demo.ts'

need('binaries', 'netns')('npm start', () => {
  test('works on a host that has only a loopback without IPv6, and no program but a shell', async () => {
    using folder = makeDirectory()
    const script = `ip link set lo up && sysctl -qw net.ipv6.conf.all.disable_ipv6=1 && cp -L /bin/sh "$0" &&
      mount --bind "$0" /usr/sbin && mount --bind "$0" /usr/bin && exec "$@"`
    const output = await expectDemo(['unshare', '--mount', '--net', 'sh', '-c', script, folder.path])
    expect(output).toContain('ping is not installed')
  }, 120_000)
})
