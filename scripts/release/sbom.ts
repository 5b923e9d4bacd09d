/**
 * The software bill of materials (SBOM) of one binary, in CycloneDX 1.6.
 * `npm sbom` cannot write it: it fails on workspaces without a version, and knows neither what the bundler omits nor what Node.js contains.
 */
import { type Architecture, nodeVersion } from '../build/node-runtime.ts'
import { program } from '../build/output.ts'
import { type Library, listLibraries } from '../package/copyright.ts'
import { maintainer, packageName, type Release } from '../package/release.ts'
import { formatCpe, listNodeParts, type NodePart } from './node-parts.ts'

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

/** The same arguments always give the same text. */
export function renderSbom(origin: Origin, arch: Architecture, checksum: string): string {
  const node: Component = describeNode()
  const libraries: Component[] = listLibraries().map(describeLibrary)
  // `describeNode` has proved that this process is the Node.js of the binary.
  const parts: Component[] = listNodeParts(process.versions).map(describeNodePart)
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
    // The list is flat, so that a scanner need not read nested components.
    components: [node, ...parts, ...libraries],
    dependencies: [
      { ref: program, dependsOn: [node, ...libraries].map(component => component['bom-ref']) },
      { ref: node['bom-ref'], dependsOn: parts.map(component => component['bom-ref']) },
    ],
  }
  return `${JSON.stringify(sbom, undefined, 2)}\n`
}

function describeNode(): Component {
  const version: string = nodeVersion()
  const purl = `pkg:generic/node@${version}`
  return {
    'bom-ref': purl,
    type: 'platform',
    name: 'node',
    version,
    purl,
    // Vulnerability scanners find Node.js by this name.
    cpe: formatCpe('nodejs:node.js', version),
    licenses: [{ expression: 'MIT' }],
  }
}

function describeNodePart(part: NodePart): Component {
  return { 'bom-ref': `node/${part.name}`, type: 'library', ...part }
}

function describeLibrary({ name, version, license, path }: Library): Component {
  const purl = `pkg:npm/${name.replace('@', '%40')}@${version}`
  return { 'bom-ref': path, type: 'library', name, version, purl, licenses: [{ expression: license }] }
}
