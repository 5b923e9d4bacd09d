import { Script } from 'node:vm'
import { expect, test } from 'vitest'
import { alignCaches, padCache } from '../../scripts/build/align-caches.ts'

test.each([0, 1, 7, 8, 13])('a code cache at offset %d is aligned, and V8 still accepts it', offset => {
  const cache = new Script('6 * 7', { filename: 'built.js' }).createCachedData()
  const asset = padCache(cache)
  const executable = Buffer.concat([Buffer.alloc(offset, 'x'), asset, Buffer.from('next')])
  alignCaches(executable, [asset])

  const start = offset + executable.readUInt8(offset)
  const cachedData = executable.subarray(start, offset + asset.length)
  expect(start % 8).toBe(0)
  expect(cachedData.subarray(0, cache.length)).toEqual(cache)
  expect(new Script('6 * 7', { cachedData }).cachedDataRejected).toBe(false)
  expect(executable.toString('latin1')).toMatch(new RegExp(`^x{${offset}}[^x].*next$`, 's'))
})
