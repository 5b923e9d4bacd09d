/** The names by which vulnerability scanners know the libraries in Node.js. */

interface PartNames {
  /** The package URL, without the version. */
  readonly purl: string
  /** Vendor and product in the National Vulnerability Database. Most scanners match C libraries only by these. */
  readonly cpe?: string
}

/** By the keys of `process.versions`. */
const parts: Readonly<Record<string, PartNames>> = {
  acorn: { purl: 'npm/acorn' },
  ada: { purl: 'generic/ada', cpe: 'ada-url:ada' },
  amaro: { purl: 'npm/amaro' },
  ares: { purl: 'generic/c-ares', cpe: 'c-ares:c-ares' },
  brotli: { purl: 'generic/brotli', cpe: 'google:brotli' },
  cldr: { purl: 'generic/cldr' },
  icu: { purl: 'generic/icu', cpe: 'unicode:international_components_for_unicode' },
  libffi: { purl: 'generic/libffi', cpe: 'libffi_project:libffi' },
  lief: { purl: 'generic/lief' },
  llhttp: { purl: 'npm/llhttp', cpe: 'llhttp:llhttp' },
  merve: { purl: 'generic/merve' },
  nbytes: { purl: 'generic/nbytes' },
  ncrypto: { purl: 'generic/ncrypto' },
  nghttp2: { purl: 'generic/nghttp2', cpe: 'nghttp2:nghttp2' },
  openssl: { purl: 'generic/openssl', cpe: 'openssl:openssl' },
  simdjson: { purl: 'generic/simdjson', cpe: 'simdjson:simdjson' },
  simdutf: { purl: 'generic/simdutf', cpe: 'simdutf:simdutf' },
  sqlite: { purl: 'generic/sqlite', cpe: 'sqlite:sqlite' },
  tz: { purl: 'generic/tzdata' },
  undici: { purl: 'npm/undici', cpe: 'nodejs:undici' },
  unicode: { purl: 'generic/unicode' },
  uv: { purl: 'generic/libuv', cpe: 'libuv:libuv' },
  uvwasi: { purl: 'generic/uvwasi' },
  v8: { purl: 'generic/v8', cpe: 'google:v8' },
  zlib: { purl: 'generic/zlib', cpe: 'zlib:zlib' },
  zstd: { purl: 'generic/zstd', cpe: 'facebook:zstandard' },
}

/** These keys of `process.versions` are Node.js itself, and the versions of its interfaces. */
const notLibraries: readonly string[] = ['node', 'modules', 'napi']

export interface NodePart {
  readonly name: string
  readonly version: string
  readonly purl: string
  readonly cpe?: string
}

/** @throws an error if Node.js has a library that is not in the table */
export function listNodeParts(versions: Readonly<Record<string, string | undefined>>): NodePart[] {
  return Object.entries(versions).flatMap(([key, fullVersion]) => {
    // A library that this build of Node.js lacks has an empty version.
    if (!fullVersion || notLibraries.includes(key)) return []
    const names: PartNames | undefined = parts[key]
    if (names === undefined)
      throw new Error(`Node.js contains ${key}: add its purl and its cpe to scripts/release/node-parts.ts`)
    // A suffix such as "-node.59" marks a fork. A scanner would take it for a pre-release, or match nothing.
    const version: string = fullVersion.replace(/[-+].*/, '')
    return {
      name: names.purl.replace(/.*\//, ''),
      version,
      purl: `pkg:${names.purl}@${version}`,
      cpe: names.cpe && formatCpe(names.cpe, version),
    }
  })
}

export function formatCpe(vendorAndProduct: string, version: string): string {
  return `cpe:2.3:a:${vendorAndProduct}:${version}:*:*:*:*:*:*:*`
}
