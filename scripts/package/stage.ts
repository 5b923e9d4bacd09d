import { chmodSync, copyFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Content } from './content.ts'

/** Writes the files of a package into FOLDER. */
export function stage(content: Content, directory: string): void {
  process.umask(0o022)
  for (const [path, item] of content) {
    const target = join(directory, path)
    mkdirSync(dirname(target), { recursive: true })
    if ('linkTo' in item) symlinkSync(item.linkTo, target)
    else if ('text' in item) writeFileSync(target, item.text)
    else {
      copyFileSync(item.copyOf, target)
      chmodSync(target, 0o755)
    }
  }
}
