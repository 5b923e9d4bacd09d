/** Runs one program of a table, by the first word of the command line. The other words go to that program. */
import { spawnSync } from 'node:child_process'

export interface Subcommand {
  readonly about: string
  readonly file: string
  /** It does not leave the network by itself. */
  readonly needsOffline?: true
}

/** Each program gets a fresh build. */
export function runSubcommand(script: string, table: Readonly<Record<string, Subcommand>>): void {
  const [name = '', ...words] = process.argv.slice(2)
  const chosen: Subcommand | undefined = Object.hasOwn(table, name) ? table[name] : undefined
  if (chosen === undefined) {
    const lines: string[] = Object.entries(table).map(([each, { about }]) => `  ${each.padEnd(15)}${about}`)
    console.log(`npm run ${script} -- NAME [WORD...]\n\n${lines.join('\n')}`)
    process.exit(['', '--help'].includes(name) ? 0 : 3)
  }
  run([process.execPath, 'scripts/build.ts', '--quiet'])
  run([...(chosen.needsOffline ? ['scripts/offline'] : []), process.execPath, chosen.file, ...words])
}

function run([command = '', ...words]: readonly string[]): void {
  const { status, error } = spawnSync(command, words, { stdio: 'inherit' })
  if (error !== undefined) throw error
  if (status !== 0) process.exit(status ?? 1)
}
