/**
 * The software bill of materials (SBOM) of one binary, in CycloneDX 1.6.
 * `npm sbom` cannot write it: it fails on workspaces without a version, and knows neither what the bundler omits nor what Node.js contains.
 */
import { type Architecture, nodeVersion } from '../build/node-runtime.ts'
import { program } from '../build/output.ts'
import { type Library, listLibraries } from '../package/copyright.ts'
import { maintainer, packageName, type Release } from '../package/release.ts'

/** What the files of a release are made from. */
export interface Origin extends Release {
  readonly commit: string
  /** The commit may be unfinished, or the build incomplete. */
  readonly isTrial: boolean
}

interface Component {
  readonly 'bom-ref': string
  readonly [key: string]: unknown
}

/** These keys of `process.versions` are Node.js itself, and the versions of its interfaces. */
const notLibraries: readonly string[] = ['node', 'modules', 'napi']

/** The same arguments always give the same text. */
export function renderSbom(origin: Origin, arch: Architecture, checksum: string): string {
  const components: Component[] = [describeNode(), ...listLibraries().map(describeLibrary)]
  const properties = { arch, commit: origin.commit, trial: String(origin.isTrial) }
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: {
      timestamp: origin.date.toISOString(),
      authors: [{ name: maintainer }],
      component: {
        'bom-ref': program,
        type: 'application',
        name: program,
        version: origin.version,
        hashes: [{ alg: 'SHA-256', content: checksum }],
        licenses: [{ expression: 'MIT' }],
        properties: Object.entries(properties).map(([key, value]) => ({
          name: `${packageName}:${key}`,
          value,
        })),
      },
    },
    components,
    dependencies: [{ ref: program, dependsOn: components.map(component => component['bom-ref']) }],
  }
  return `${JSON.stringify(sbom, undefined, 2)}\n`
}

/** Node.js with the libraries in it, such as OpenSSL. `nodeVersion` proves that this process has the same version. */
function describeNode(): Component {
  const version: string = nodeVersion()
  const purl = `pkg:generic/node@${version}`
  // A library that this build of Node.js lacks has an empty version.
  const parts = Object.entries(process.versions).filter(
    ([name, value]) => value && !notLibraries.includes(name),
  )
  return {
    'bom-ref': purl,
    type: 'platform',
    name: 'node',
    version,
    purl,
    // Vulnerability scanners find Node.js by this name.
    cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
    licenses: [{ expression: 'MIT' }],
    components: parts.map(([name, value]) => ({ type: 'library', name, version: value })),
  }
}

function describeLibrary({ name, version, license, path }: Library): Component {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`
  return { 'bom-ref': path, type: 'library', name, version, purl, licenses: [{ expression: license }] }
}
