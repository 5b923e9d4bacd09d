/** `npm start` shows a demo. `npm start -- WORDS` becomes the built program, with these words. */

import { join } from 'node:path'

const program: string = join(import.meta.dirname, '../dist/lvs-checks')
const words: string[] = process.argv.slice(2)

if (words.length === 0) await (await import('./demo/tour.ts')).showTour()
else {
  // npm has changed to the folder of the project, but the user's paths begin in this one.
  const directory: string = process.env.INIT_CWD ?? process.cwd()
  process.chdir(directory)
  process.execve?.(program, [program, ...words], { ...process.env, PWD: directory })
}
