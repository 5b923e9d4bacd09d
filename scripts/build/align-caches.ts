/**
 * V8 copies a code cache unless its address is a multiple of 8, and the copy costs a check 2 % of its start. Node.js does not
 * align its assets. So the asset of a cache has spare bytes, and its first byte says where the cache begins.
 */

const alignment = 8

/** The asset for a code cache. V8 ignores the bytes after its end. */
export function padCache(cache: Buffer, start: number = alignment): Buffer {
  return Buffer.concat([Buffer.alloc(start, start), cache], alignment + cache.length)
}

/** Moves each cache within its asset to an aligned place. Linux maps an executable in whole pages, so the address is aligned too. */
export function alignCaches(executable: Buffer, assets: readonly Buffer[]): void {
  for (const asset of assets) {
    const at = executable.lastIndexOf(asset)
    if (at < 0) throw new Error('the executable lacks a code cache')
    padCache(asset.subarray(alignment), alignment - (at % alignment)).copy(executable, at)
  }
}
