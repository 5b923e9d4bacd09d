/** undici has its HTTP parser as 72 KB of base64. The binary contains the bytes as an asset, so no check has to decode them. */
import { createRequire } from 'node:module'
import type { Plugin } from 'esbuild'

/** The name of this asset. */
export const PARSER = 'llhttp'

export function parserBytes(): Uint8Array {
  return createRequire(import.meta.url)('undici/lib/llhttp/llhttp-wasm.js')
}

export const parserAsAsset: Plugin = {
  name: 'http-parser',
  setup: build =>
    build.onLoad({ filter: /\/llhttp-wasm\.js$/ }, () => ({ contents: `export default asset('${PARSER}')` })),
}
