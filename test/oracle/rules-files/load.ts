/** Loads rules files with the real ipvsadm-restore, in one guest of the lab. */

import { bootGuest } from '../../lab/machine/guest.ts'
import { hosts, services } from './generate.ts'

/** What ipvsadm has made of a file. */
export interface Loaded {
  readonly file: string
  /** The output of `ipvsadm -Sn` and `ipvsadm -Ln --thresholds`. */
  readonly saved: string
  readonly thresholds: string
  /** The line at which ipvsadm has ended. */
  readonly stop?: number
  /** The lines with an error after which it has continued. */
  readonly refused: readonly number[]
}

const filesPerScript: number = 25

export async function loadFiles(files: readonly string[]): Promise<Loaded[]> {
  await using guest = await bootGuest()
  const run = async (script: string): Promise<string> => {
    const { exitCode, stdout, stderr } = await guest.run('lab', script, 600)
    if (exitCode !== 0) throw new Error(`the guest has failed: ${stderr}`)
    return stdout
  }
  const names: string[] = Object.entries(hosts).map(([name, address]) => `${address} ${name}\n`)
  await run(`printf %s ${quote(names.join(''))} >>/etc/hosts; printf %s ${quote(services)} >/etc/services`)
  const loaded: Loaded[] = []
  for (let from = 0; from < files.length; from += filesPerScript) {
    const some: readonly string[] = files.slice(from, from + filesPerScript)
    const parts: string[] = (await run(some.map(writeScript).join(''))).split('@@\n')
    loaded.push(...some.map((file, at) => readResult(file, parts.slice(at * 3))))
  }
  return loaded
}

function quote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`
}

/**
 * Loads the file twice: as it is for the table, and with markers for the line numbers, which ipvsadm does not print.
 * A marker is an unknown option, so ipvsadm prints it and continues.
 */
function writeScript(file: string): string {
  const marked: string[] = file.split('\n').map((line, at) => `${line}\n-Z --after-${at + 1}\n`)
  return `printf %s ${quote(file)} | ipvsadm-restore >/dev/null 2>&1 || true
ipvsadm -Sn; echo @@
ipvsadm -Ln --thresholds; echo @@
printf %s ${quote(marked.join(''))} | ipvsadm-restore 2>&1 >/dev/null || true; echo @@
`
}

function readResult(file: string, [saved = '', thresholds = '', errors = '']: readonly string[]): Loaded {
  const messages: string[] = errors.split(/^--after-\d+: unknown option\n/m)
  const finished: number = messages.length - 1
  const refused: number[] = messages.slice(0, -1).flatMap((text, at) => (text === '' ? [] : at + 1))
  return {
    file,
    saved,
    thresholds,
    refused,
    stop: finished < file.split('\n').length ? finished + 1 : undefined,
  }
}
