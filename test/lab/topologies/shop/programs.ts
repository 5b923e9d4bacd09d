/** Brings the programs of programs/ to a host. */
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { write } from '../lvs/cluster.ts'

export type Program = 'application' | 'clients'

const bundles = new Map<Program, string>()

const locateProgram = (name: Program): string => `/usr/local/lib/${name}.cjs`

/** A script that writes the program. */
export function installProgram(name: Program): string {
  const text: string = bundles.getOrInsertComputed(name, () => {
    const entryPoints: string[] = [join(import.meta.dirname, `programs/${name}.ts`)]
    const { outputFiles } = buildSync({
      entryPoints,
      bundle: true,
      write: false,
      format: 'cjs',
      platform: 'node',
    })
    return outputFiles[0]?.text ?? ''
  })
  return write(locateProgram(name), text)
}

/** A script that runs `command`, and waits until the program is ready. */
function awaitStart(name: Program, command: string): string {
  return `rm -f /run/${name}.pid\n${command}\nuntil [ -s /run/${name}.pid ]; do sleep 0.3; done\n`
}

/** A script that starts the program on a host of a guest. */
export function startInGuest(name: Program, words: string = ''): string {
  const node: string = '. /share/node-settings\nenv $node_env /lab/node $node_options'
  return awaitStart(name, `${node} ${locateProgram(name)} ${words} >/var/log/${name}.log 2>&1 &`)
}

export const bootedNode: string = '/usr/local/bin/node'

/** A script that starts the program on a booted host, as a unit with its name. */
export function startAsUnit(name: Program, words: string = ''): string {
  return awaitStart(
    name,
    `systemd-run -q --collect --unit ${name} ${bootedNode} --no-opt ${locateProgram(name)} ${words}`,
  )
}

export function writeJson(file: string, value: unknown): string {
  return write(file, `${JSON.stringify(value)}\n`)
}
