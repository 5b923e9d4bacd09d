/**
 * The first code in the binary. It starts the script of a check with its code cache, or else that of the program.
 * Every check runs it, so it must cost nothing. `require` is not used here, because NODE_DEBUG=module reports it.
 */
import { chooseCache, chooseScript, clusterChecks, programScript } from './choose.ts'
import { optimizing } from './late-optimizing.ts'

const { getBuiltinModule } = process
const { NODE_DEBUG, NODE_EXTRA_CA_CERTS, NODE_USE_SYSTEM_CA, NODE_V8_COVERAGE } = process.env
const { getRawAsset, getAssetKeys } = getBuiltinModule('node:sea')
const keys: string[] = getAssetKeys()

/** The check that was called, if any. Removes its name from the arguments. */
function takeCheck(): string | undefined {
  const isCheck = (name = '') =>
    clusterChecks.includes(name) || (name.startsWith('check_') && keys.includes(`script:${name}`))
  const called: string = getBuiltinModule('node:path').basename(process.argv0)
  if (isCheck(called)) return called
  // A file that was built for one check always runs this check, whatever its name is.
  const only: string | undefined = keys.find(key => key.startsWith('only:'))
  if (only !== undefined) return only.slice('only:'.length)
  return isCheck(process.argv[2]) ? process.argv.splice(2, 1)[0] : undefined
}

/** Icinga shows stderr before the first line of a check. Commands keep it, for their advice and their log. */
function silenceStderr(): void {
  const stream = { write: () => true, fd: 2 }
  // Node sets up this stream when a socket closes, only to compare the two.
  Object.defineProperty(process, 'stderr', { value: stream })
  // These variables make Node print. It reads some of them before our first line.
  if (NODE_DEBUG || NODE_EXTRA_CA_CERTS || NODE_USE_SYSTEM_CA || NODE_V8_COVERAGE) {
    const { closeSync, constants, openSync } = getBuiltinModule('node:fs')
    try {
      // A check that cannot write to stdout reports that here.
      const { O_WRONLY, O_APPEND, O_NONBLOCK, O_NOCTTY } = constants
      stream.fd = openSync('/proc/self/fd/2', O_WRONLY | O_APPEND | O_NONBLOCK | O_NOCTTY)
    } catch {
      // A socket cannot be opened again.
    }
    closeSync(2)
    openSync('/dev/null', 'w')
  }
}

function runScript(name: string): unknown {
  const { Script } = getBuiltinModule('node:vm')
  const asset = (key: string): Buffer => Buffer.from(getRawAsset(key) as ArrayBuffer)
  const cache: string | undefined = chooseCache(name, words, keys)
  // V8 silently ignores a cache that does not match the processor or the flags.
  const script = new Script(asset(`script:${name}`).toString('latin1'), {
    filename: 'lvs-checks.js',
    cachedData: cache === undefined ? undefined : asset(cache),
  })
  if (optimizesLate(name)) {
    // Node loads this one by itself.
    getBuiltinModule('node:perf_hooks')
    setFlags = getBuiltinModule('node:v8').setFlagsFromString
    setFlags(optimizing.late)
  }
  return script.runInThisContext()(load, check)
}

function optimizesLate(script: string): boolean {
  if (script === programScript) return check !== undefined
  return optimizing.scripts.some(each => each === script)
}

const loaded = new Map<string, unknown>()
let setFlags: ((flags: string) => void) | undefined

/** The `require` of the scripts. That of Node would also build an ES module for each of its modules. */
function load(name: string): unknown {
  if (!loaded.has(name)) {
    setFlags?.(optimizing.usual)
    loaded.set(name, keys.includes(`script:${name}`) ? runScript(name) : getBuiltinModule(name))
    setFlags?.(optimizing.late)
  }
  return loaded.get(name)
}

process.removeAllListeners('warning')
const check: string | undefined = takeCheck()
const words: string[] = process.argv.slice(2)
if (check !== undefined) silenceStderr()
// Otherwise Node writes coverage files when it exits, and hangs if it cannot.
if (NODE_V8_COVERAGE) getBuiltinModule('node:v8').stopCoverage()
runScript(chooseScript(check, words))
