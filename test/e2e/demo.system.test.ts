import { test } from 'vitest'
import { need } from '../support/need.ts'
import { makeFolder } from '../support/temporary.ts'
import { expectDemo } from './run-demo.ts'

need('binaries', 'netns')('the demo of npm start', () => {
  test('shows the same on a host that has only a loopback, and no program but a shell', () => {
    using folder = makeFolder()
    const script = `ip link set lo up && cp -L /bin/sh "$0" &&
      mount --bind "$0" /usr/sbin && mount --bind "$0" /usr/bin && exec "$@"`
    expectDemo(['unshare', '--mount', '--net', 'sh', '-c', script, folder.path])
  })
})
