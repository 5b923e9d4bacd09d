import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { decode } from '../../../../lib/host/requests/http/decode.ts'

const page = 'Welcome to the shop. '.repeat(500)
const size = page.length

describe('encodings', () => {
  test.each([
    ['gzip', gzipSync(page)],
    ['x-gzip', gzipSync(page)],
    [' GZip ', gzipSync(page)],
    ['deflate', deflateSync(page)],
    ['deflate', deflateRawSync(page)],
    ['br', brotliCompressSync(page)],
  ])('%s', async (encoding, body) => {
    const decoded = await decode(body, encoding, 100_000, false)
    expect({ ...decoded, body: decoded.body.toString() }).toEqual({ body: page, bodyCut: false })
  })

  test.each([
    ['gzip', Buffer.from('plain'), /gzip .*incorrect header/],
    ['gzip', gzipSync(page).subarray(0, 30), /gzip .*unexpected end/],
    ['deflate', deflateSync(page).subarray(0, 30), /deflate .*unexpected end/],
    ['br', brotliCompressSync(page).subarray(0, 10), /\bbr\b/],
    ['rot13|<b>', Buffer.from('x'), /'rot13¦‹b›'/],
  ])('%s, invalid: the body is unchanged, with the reason', async (encoding, body, problem) => {
    const decoded = await decode(body, encoding, 100_000, false)
    expect(decoded.body).toEqual(body)
    expect(decoded.decodeProblem).toMatch(problem)
  })
})

describe('limits', () => {
  test.each([
    ['gzip', gzipSync(page)],
    ['deflate', deflateSync(page)],
    ['br', brotliCompressSync(page)],
  ])('%s ends at the limit', async (encoding, body) => {
    const decoded = await decode(body, encoding, 1_000, false)
    expect(decoded).toEqual({ body: Buffer.from(page.slice(0, 1_000)), bodyCut: true })
  })

  test('the beginning of a long page is right', async () => {
    const long = Buffer.from(`${noise()}${page.repeat(30)}`.repeat(3))
    const { body, ...rest } = await decode(brotliCompressSync(long), 'br', 190_000, false)
    expect(rest).toEqual({ bodyCut: true })
    expect(body.equals(long.subarray(0, 190_000))).toBe(true)
  })

  test('a page of exactly the limit is complete', async () => {
    expect(await decode(gzipSync(page), 'gzip', size, false)).toMatchObject({ bodyCut: false })
  })

  test.each([
    ['gzip', gzipSync(noise()).subarray(0, 5_000)],
    ['br', brotliCompressSync(noise()).subarray(0, 5_000)],
  ])('of an incomplete %s body, the beginning is decoded', async (encoding, body) => {
    const { body: beginning, bodyCut, ...rest } = await decode(body, encoding, 100_000, true)
    expect(rest).toEqual({})
    expect(bodyCut).toBe(true)
    expect(beginning.length).toBeGreaterThan(1_000)
    expect(noise().startsWith(beginning.toString())).toBe(true)
  })
})

/** Text that does not compress well. */
function noise(): string {
  let state = 1
  return Array.from({ length: 20_000 }, () => {
    state = (state * 48_271) % 2_147_483_647
    return String.fromCharCode(33 + (state % 90))
  }).join('')
}
