import { fileURLToPath } from 'node:url'
import type {
  Publication,
  PublishSettings,
} from '../../../../../lib/cluster/commands/objects/publish/publication.ts'

const program = fileURLToPath(new URL('publish-process.ts', import.meta.url))

/** The command that publishes in a separate process. */
export function wordsFor(publication: Publication, settings: PublishSettings = {}, seconds = 20): string[] {
  return [process.execPath, program, JSON.stringify({ publication, settings, seconds })]
}
