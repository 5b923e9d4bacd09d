import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { decode } from '../../../../lib/host/requests/http/decode.ts'
import { type Site, startSite } from '../../../support/http-server.ts'
import { startTcp } from '../../../support/tcp-server.ts'
import { startVipService } from '../../../support/vip-service.ts'

vi.mock('../../../../lib/host/requests/http/decode.ts', { spy: true })

let site: Site
beforeAll(async () => {
  site = await startSite()
})
afterAll(() => site.close())

/** The output of a call, and how often it has reached a decoder. */
async function call(words: string, port = site.port): Promise<{ stdout: string; decoded: number }> {
  vi.mocked(decode).mockClear()
  const { stdout } = await startVipService(`-H 127.0.0.1 -p ${port} ${words}`.split(' '))
  return { stdout, decoded: vi.mocked(decode).mock.calls.length }
}

test.each(['-v', '-vvv', '--output json', '-m 10:500', '-e 200', '-d content-encoding', '--connections 3'])(
  'a call with %s needs no content, and reaches no decoder',
  async words => {
    for (const path of ['/brotli', '/gzip', '/broken/gzip'])
      expect(await call(`-u ${path} ${words}`)).toEqual({ stdout: expect.stringContaining('OK'), decoded: 0 })
  },
)

test.each([
  ['/brotli -s Welcome', /^VIP SERVICE OK/],
  ['/deflate -r Wel+come', /^VIP SERVICE OK/],
  ['/gzip -R welcome', /^VIP SERVICE OK/],
  ['/gzip --not-string Welcome', /^VIP SERVICE CRITICAL.*unexpected text/],
  ['/gzip -B', /page: .*Welcome/],
  ['/gzip-bomb -s x --max-body 200000 -t 25', /^VIP SERVICE UNKNOWN.*first 200000 bytes/],
  ['/broken/gzip-cut -s x', /^VIP SERVICE CRITICAL.*gzip.*unexpected end of file/],
  ['/broken/encoding-unknown -s x', /^VIP SERVICE UNKNOWN.*'compress' is not supported/],
])('-u %s decodes the page', async (words, output) => {
  expect(await call(`-u ${words}`)).toEqual({ stdout: expect.stringMatching(output), decoded: 1 })
})

test('the page of a redirect that the check follows reaches no decoder', async () => {
  const location = `Location: http://127.0.0.1:${site.port}/`
  await using server = await startTcp(socket =>
    socket.once('data', () =>
      socket.end(`HTTP/1.1 302 Found\r\n${location}\r\nContent-Encoding: br\r\n\r\nx`),
    ),
  )
  expect(await call('-f follow -s Welcome', server.port)).toEqual({
    stdout: expect.stringMatching(/^VIP SERVICE OK/),
    decoded: 0,
  })
})
