/**
 * Runs pkg for one binary in its own process, because pkg changes the working directory, prints messages and looks
 * for Node in $HOME.
 *
 *     node scripts/build/pack.ts '{"main": ..., "output": ..., "arch": ..., "version": ..., "assets": {...}}'
 */
import { createRequire } from 'node:module'

/** The order for pack.ts, as JSON. */
export interface PackOptions {
  readonly main: string
  /** Absolute, because pkg changes the working directory. */
  readonly output: string
  readonly arch: string
  readonly version: string
  readonly assets: Readonly<Record<string, string>>
}

/** Most flags of V8 would make it discard each code cache, ours and that of Node. A test compares its tag. */
export const nodeFlags: readonly string[] = [
  // A broken OPENSSL_CONF could end the program before its first line.
  '--openssl-config=/dev/null',
  // A check allocates less than 16 MB, so it runs without garbage collection. This saves 3 ms.
  '--min-semi-space-size=16',
  '--max-semi-space-size=16',
  // With a large configuration, one thread collects for less CPU time than several.
  '--no-parallel-scavenge',
  // A short check would wake a thread for a few functions.
  '--no-concurrent-sparkplug',
  // The other threads of V8 would have no work, but each costs time at the start.
  '--v8-pool-size=1',
  // Node prepares these at each start, but no check uses them.
  '--disable-sigusr1',
  '--no-warnings',
  '--no-experimental-websocket',
  '--no-experimental-global-navigator',
  '--no-global-search-paths',
]

interface Sea {
  default(entry: string, options: object): Promise<void>
}

if (import.meta.main) {
  const order = JSON.parse(process.argv[2] ?? '') as PackOptions
  // The command line of pkg ignores seaConfig, but this function accepts it.
  const { default: makeSea } = createRequire(import.meta.url)('@yao-pkg/pkg/lib-es5/sea') as Sea
  const target = {
    nodeRange: `node${order.version}`,
    platform: 'linux',
    arch: order.arch,
    output: order.output,
  }
  await makeSea(order.main, {
    signature: false,
    targets: [target],
    seaConfig: {
      // If Node cannot use this code cache, it prints a warning to stderr. The cache of the checks is an asset instead.
      useCodeCache: false,
      assets: order.assets,
      // A NODE_OPTIONS for another program could end this one before its first line.
      execArgvExtension: 'none',
      execArgv: nodeFlags,
    },
  })
}
