import { readFileSync } from 'node:fs'

const control: string = readFileSync(new URL('../../packaging/deb/control', import.meta.url), 'utf8')

/** The packages that our own package brings with it. */
export const ourRelations: readonly string[] = [...control.matchAll(/^(?:Depends|Recommends): (.*)/gm)].map(
  ([, relations = '']) => relations,
)

/**
 * The packages that tests install in a bare root, written as in `Depends`. `npm run test:prepare` downloads them with their
 * dependencies and recommendations. Write one entry for each call of apt, because apt chooses among alternatives for each call.
 */
export const bareDownloads: readonly string[] = [
  ourRelations,
  // The tests of the archive, the .rpm and npm install these without recommendations.
  ['libatomic1', 'xz-utils', 'nodejs', 'git'],
].map(relations => relations.join(', '))
