import { makeDirectory, type TemporaryDirectory } from '../../../support/temporary.ts'

/** A plugin folder whose programs only print their command line. It shows how a monitoring system expands a command. */
export function makeRecorders(): TemporaryDirectory {
  const folder: TemporaryDirectory = makeDirectory()
  for (const name of ['check_http', 'check_tcp', 'check_udp', 'check_ping'])
    folder.write(name, `#!/bin/sh\nprintf '[%s]' ${name} "$@"\n`, 0o755)
  return folder
}

/** The words that a recorder has printed, beginning with the name of the plugin. */
export function readRecorded(output: string): string[] {
  return output.slice(1, -1).split('][')
}
