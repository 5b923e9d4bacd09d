import { expect, test } from 'vitest'
import { readSysctl } from '../../../../lib/host/network/probe/sysctl.ts'
import { failure, success } from '../../../../lib/host/probes/outcome.ts'
import { realProbes } from '../../../../lib/host/probes/real-probes.ts'

test('a setting of the running kernel', async () => {
  expect(await readSysctl(['net', 'ipv4', 'ip_forward'], realProbes)).toMatchObject({
    ok: true,
    value: expect.toBeOneOf([0, 1]),
  })
})

test('a setting that the kernel does not have is missing', async () => {
  expect(await readSysctl(['net', 'ipv4', 'no_such_setting'], realProbes)).toMatchObject({
    ok: false,
    kind: 'missing',
  })
})

test('the name of an interface may contain a dot', async () => {
  const asked: string[] = []
  const readFile = (path: string) => {
    asked.push(path)
    return Promise.resolve(success(Buffer.from('2\n')))
  }
  const words = ['net', 'ipv4', 'conf', 'eth0.5', 'arp_announce']
  expect(await readSysctl(words, { readFile })).toEqual({ ok: true, value: 2 })
  expect(asked).toEqual(['/proc/sys/net/ipv4/conf/eth0.5/arp_announce'])
})

test.each([['cubic\n'], ['4096\t87380\t6291456\n'], [''], ['1e3'], ['0x1']])(
  '%j is not a number',
  async text => {
    const readFile = () => Promise.resolve(success(Buffer.from(text)))
    expect(await readSysctl(['net', 'x'], { readFile })).toMatchObject({ ok: false, kind: 'malformed' })
  },
)

test('the failure to read a file is returned unchanged', async () => {
  const denied = failure('denied', "cannot read '/proc/sys/net/x': permission denied")
  expect(await readSysctl(['net', 'x'], { readFile: () => Promise.resolve(denied) })).toBe(denied)
})
