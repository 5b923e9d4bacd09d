import { chmodSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { makeDirectory, type TemporaryDirectory } from '../../support/temporary.ts'
import { fixtures, look } from './run-ipvs-drift.ts'

let folder: TemporaryDirectory
beforeAll(() => {
  folder = makeDirectory()
})
afterAll(() => folder[Symbol.dispose]())

need('root', 'setpriv')('a user who is not root', () => {
  test('unknown: the configuration is not readable, and the hint shows the command that grants access', async () => {
    const path = folder.write(
      'keepalived.conf',
      readFileSync(join(fixtures, 'running', 'keepalived.conf')),
      0o600,
    )
    chmodSync(folder.path, 0o755)
    const { exitCode, sentence, more } = await look(['--config', path], { user: 'nobody' })
    expect(exitCode).toBe(3)
    expect(sentence).toContain(path)
    expect(more.join('\n')).toMatch(/hint: .*setfacl/)
  })
})

need('root', 'ipvsadm')('the kernel of this host', () => {
  test('critical: the virtual server is missing, and the check has not loaded ip_vs', async () => {
    const path = folder.write(
      'one.conf',
      'virtual_server 192.0.2.10 80 {\nlb_kind DR\nprotocol TCP\nreal_server 192.0.2.11 80 {\n}\n}\n',
    )
    const before = existsSync('/proc/net/ip_vs')
    const { exitCode, sentence, more } = await look(['--config', path, '--ipvsadm'])
    expect(exitCode).toBe(2)
    expect(sentence).toContain('192.0.2.10:80 TCP')
    expect(more.join('\n')).toMatch(/hint: .*(modprobe ip_vs|systemctl)/)
    expect(existsSync('/proc/net/ip_vs')).toBe(before)
  })
})
