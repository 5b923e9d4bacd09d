import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { writeSettings } from '../../../lib/checks/advice/persistent-fixes.ts'
import { repeatFor } from '../../../lib/host/findings/action.ts'

const listVips = (length: number) => Array.from({ length }, (_, at) => `192.0.2.${at + 1}/32`)
const run = (command: string) => execFileSync('sh', ['-c', command], { encoding: 'utf8' }).trim().split('\n')

test.each([1, 3, 4, 30])('a command for %i VIPs reaches each of them', length => {
  expect(run(repeatFor(listVips(length), vip => `echo ${vip}`))).toEqual(listVips(length))
})

test('a command for too many VIPs stays short, and reports that some are left', () => {
  const command = repeatFor(listVips(200), vip => `echo ${vip}`)
  expect(command.length).toBeLessThan(700)
  expect(run(command).at(-1)).toMatch(/again for the rest/)
})

test('the module of a setting is loaded at boot too', () => {
  expect(writeSettings([['net.netfilter.nf_conntrack_max', 9]])).toContain('modules-load.d/nf_conntrack.conf')
  expect(writeSettings([['net.ipv4.ip_forward', 1]])).not.toContain('modules-load.d')
})
