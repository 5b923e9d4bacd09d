import { hash } from 'node:crypto'
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { BoundedBytes } from '../../../../lib/host/requests/http/bounded-bytes.ts'
import { PageDigest } from '../../../../lib/host/requests/http/page-digest.ts'
import { StreamSearch } from '../../../../lib/host/requests/http/stream-search.ts'

const text = fc.stringMatching(/^[ab]{0,6}$/)

test('texts are found and bytes are kept, wherever the stream is cut', () => {
  fc.assert(
    fc.property(fc.array(text), fc.array(text), fc.nat(30), (parts, sought, limit) => {
      const [finder, kept] = [new StreamSearch(sought), new BoundedBytes(limit)]
      for (const part of parts) for (const reader of [finder, kept]) reader.add(Buffer.from(part))
      expect(finder.found).toEqual(sought.map(each => parts.join('').includes(each)))
      expect(kept.bytes.toString()).toBe(parts.join('').slice(0, limit))
    }),
  )
})

test.each([1, 2, 3, 7, 100])('the digest of a page that comes in parts of %i bytes', size => {
  const answer = Buffer.from('HTTP/1.0 200 OK\r\nContent-Length: 5\r\n\r\nhello, and more')
  const digest = new PageDigest()
  for (let at = 0; at < answer.length; at += size) digest.add(answer.subarray(at, at + size))
  expect(digest.finish()).toBe(hash('md5', 'hello'))
})
