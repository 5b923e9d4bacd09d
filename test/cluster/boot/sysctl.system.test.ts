import fc from 'fast-check'
import { expect, test } from 'vitest'
import { findAssignment, readNumbers } from '../../../lib/host/boot/parse/sysctl-files.ts'
import { BootFiles } from '../../../lib/host/boot/probe/files.ts'
import { readKernelFiles } from '../../../lib/host/boot/probe/sysctl.ts'
import { matches } from '../../../lib/host/files/glob.ts'
import { runProgram } from '../../support/binary.ts'
import { makeManualDeadline } from '../../support/deadline.ts'
import { need } from '../../support/need.ts'
import { makeFileHost } from './file-host.ts'

const keys: readonly string[] = ['all', 'lo', 'eth0.5'].map(name => `net/ipv4/conf/${name}/arp_ignore`)
const name = fc.constantFrom(
  ...keys,
  ...['all', 'lo', 'eth0/5', '*', 'e*', '[al]*', 'l?'].map(each => `net.ipv4.conf.${each}.arp_ignore`),
  '/net/ipv4/conf/*/arp_*',
)
const line = fc
  .tuple(
    fc.constantFrom('', '', '', ' ', '-', '#', '; '),
    name,
    fc.constantFrom('=', ' = '),
    fc.integer({ min: 1, max: 4 }),
  )
  .chain(([start, key, equals, value]) =>
    fc
      .constantFrom('', '', '\r', ' # why', undefined)
      .map(end => `${start}${key}${end === undefined ? '' : `${equals}${value}${end}`}`),
  )
const path = fc.constantFrom(
  '/etc/sysctl.conf',
  ...['/etc', '/usr/lib'].flatMap(root =>
    ['10-a.conf', '9-b.conf', 'Z.conf', 'a.conf', 'a.conf.bak'].map(each => `${root}/sysctl.d/${each}`),
  ),
)
const files = fc.dictionary(
  path,
  fc.array(line, { maxLength: 4 }).map(lines => lines.join('\n')),
  { minKeys: 2, maxKeys: 6 },
)

/** systemd-sysctl only sees the files of the test, and only changes its own network namespace. */
const apply = `ip link add eth0.5 type veth peer name other
mount -t tmpfs none /run
for folder in /etc /usr/lib /usr/local/lib; do
  mkdir -p "$0$folder/sysctl.d"
  [ ! -d $folder/sysctl.d ] || mount --bind "$0$folder/sysctl.d" $folder/sysctl.d
done
[ /lib/sysctl.d -ef /usr/lib/sysctl.d ] || [ ! -d /lib/sysctl.d ] || mount -t tmpfs none /lib/sysctl.d
/lib/systemd/systemd-sysctl --prefix=/net/ipv4/conf || true
cd /proc/sys; cat ${keys.join(' ')}`

need('netns', 'journald')('random files in sysctl.d', () => {
  test('give the same values as with systemd-sysctl', async () => {
    const property = fc.asyncProperty(files, async contents => {
      using host = makeFileHost({ files: contents })
      const { assignments } = await readKernelFiles(new BootFiles(host.probes, makeManualDeadline()))
      const read = (key: string) => readNumbers(findAssignment(key, assignments, matches)?.value ?? '', 1)
      // The kernel copies the default to each interface without a value of its own.
      const predicted = keys.map(
        (key, at) => read(key) ?? (at > 0 ? read('net/ipv4/conf/default/arp_ignore') : '0') ?? '0',
      )
      const { stdout, stderr } = await runProgram([
        'unshare',
        '--mount',
        '--net',
        'sh',
        '-ec',
        apply,
        host.root,
      ])
      expect(predicted, stderr).toEqual(stdout.trim().split('\n'))
    })
    await fc.assert(property, { numRuns: 30 })
  }, 600_000)
})
