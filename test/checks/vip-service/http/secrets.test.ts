import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Site, startSite } from '../../../support/http-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { runVipService, startVipService } from '../../../support/vip-service.ts'

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterAll(() => site.close())

const folder = makeDirectory()
afterAll(() => folder[Symbol.dispose]())
const basicFile = folder.write('basic', 'monitor:s3cret\nignored\n', 0o600)
const windowsFile = folder.write('windows', 'monitor:s3cret\r\n', 0o600)
const tokenFile = folder.write('token', 't0ken\n', 0o600)
const environment = { VIP_AUTH: 'monitor:s3cret', VIP_TOKEN: 't0ken', VIP_WRONG: 'monitor' }

const at = () => ['-I', site.host, '-p', String(site.port)]
const run = (...argv: string[]) => runVipService([...at(), ...argv], environment)
const start = (...argv: string[]) => startVipService([...at(), ...argv], environment)

describe('credentials are sent', () => {
  test.each([
    ['/basic', ['-a', 'monitor:s3cret'], 0],
    ['/basic', ['--auth-file', basicFile], 0],
    ['/basic', ['--auth-file', windowsFile], 0],
    [
      '/basic',
      ['--auth-file', folder.write('typed', '\ufeff# user:password\n\n monitor:s3cret\u00a0\t\n')],
      0,
    ],
    ['/basic', ['--auth-file', folder.write('utf16', Buffer.from('\ufeffmonitor:s3cret\r\n', 'utf16le'))], 0],
    ['/bearer', ['--bearer-file', folder.write('header', 'Bearer t0ken \r')], 0],
    ['/basic', ['--auth-env', 'VIP_AUTH'], 0],
    ['/basic', ['-a', 'monitor:wrong'], 1],
    ['/basic', [], 1],
    ['/bearer', ['--bearer-file', tokenFile], 0],
    ['/bearer', ['--bearer-env', 'VIP_TOKEN'], 0],
    ['/bearer', ['-k', 'Authorization: Bearer t0ken'], 0],
    ['/bearer', [], 1],
  ])('%s with %j: exit %i', async (path, argv, exitCode) => {
    expect((await run('-u', path, ...argv)).exitCode).toBe(exitCode)
  })
})

describe('credentials that cannot be read: UNKNOWN, and no request is sent', () => {
  test.each([
    [['--auth-file', `${folder.path}/none`], /'.*none'/],
    [['--auth-env', 'VIP_NONE'], /VIP_NONE/],
    [['--auth-env', 'VIP_WRONG'], /USER:PASSWORD/],
    [['--bearer-file', folder.write('empty', '')], /'.*empty' is empty/],
    [['--auth-file', folder.write('latin1', Buffer.from('monitor:gr\u00fcn', 'latin1'))], /is not UTF-8/],
    [['--auth-file', folder.write('quoted', '\u201cmonitor:s3cret\u201d')], /is in (?:typographic )?quotes/],
    [['--bearer-file', folder.write('two', 'a b\n')], /bearer token/],
    [['--auth-file', folder.path], /'.*' is not a regular file/],
    [['-S', '--ca-cert', basicFile], /'.*basic' is not a PEM file/],
  ])('%j', async (argv, text) => {
    const before = site.connections
    const result = await run(...argv)
    expect(result).toMatchObject({ exitCode: 3, sentence: expect.stringMatching(text) })
    expect(result.more.at(-1)).toBe('more: lvs-checks explain cannot-ask')
    expect(site.connections).toBe(before)
  })
})

describe('secrets are not in the output, even if the page repeats them', () => {
  const encoded = Buffer.from('monitor:s3cret').toString('base64')
  test.each([
    ['-a on the command line', ['-a', 'monitor:s3cret']],
    ['a file', ['--auth-file', basicFile]],
    ['the environment', ['--auth-env', 'VIP_AUTH']],
    ['a bearer token', ['--bearer-file', tokenFile]],
    ['a proxy', ['-b', 'monitor:s3cret']],
  ])('%s', async (_, argv) => {
    for (const shown of [
      ['-vvv', '-B'],
      ['-vvv', '--output', 'json'],
    ]) {
      const { stdout } = await start('-u', '/echo', ...argv, ...shown)
      expect(stdout).toMatch(/(?:Basic|Bearer) \*\*\*/)
      for (const secret of ['s3cret', 't0ken', encoded]) expect(stdout).not.toContain(secret)
    }
  })

  test('the complaint about an invalid password does not show it', async () => {
    const result = await run('-a', 'hunter2')
    expect(result).toMatchObject({ exitCode: 3 })
    expect(result.stdout).not.toContain('hunter2')
  })
})
