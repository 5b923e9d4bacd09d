/** Writes the files that the package for npm needs beside the program. packaging/npm/prepare calls it. */
import { writeFileSync } from 'node:fs'
import { machine } from 'node:os'
import { join } from 'node:path'
import { root } from '../build/bundle.ts'
import { renderCopyright } from './copyright.ts'

writeFileSync(join(root, 'dist/LICENSE'), renderCopyright())
writeFileSync(join(root, 'dist/MACHINE'), `${machine()}\n`)
