/**
 * The first code in the binary. It silences the runtime, then starts the script of the check with its code cache.
 * Every check runs it, so it must cost nothing.
 */
const { getBuiltinModule } = process
const { NODE_DEBUG, NODE_EXTRA_CA_CERTS, NODE_USE_SYSTEM_CA, NODE_V8_COVERAGE } = process.env

/**
 * Icinga shows stderr before the first line of a check. These variables make Node print to stderr or write files. Node
 * reads some of them before our first line, so stderr is redirected. `require` is not used here, because
 * NODE_DEBUG=module reports it.
 */
function quietRuntime(): void {
  const { closeSync, openSync } = getBuiltinModule('node:fs')
  // `lvs-checks serve` writes its log there.
  if (process.argv[2] !== 'serve') {
    closeSync(2)
    openSync('/dev/null', 'w')
  }
  // Otherwise Node writes coverage files when it exits, and hangs if it cannot.
  if (NODE_V8_COVERAGE) getBuiltinModule('node:v8').stopCoverage()
}

function startBundle(): void {
  const { getRawAsset, getAssetKeys } = getBuiltinModule('node:sea')
  const { Script } = getBuiltinModule('node:vm')
  const { basename } = getBuiltinModule('node:path')
  const keys = getAssetKeys()
  const bytes = (key: string): Buffer => Buffer.from(getRawAsset(key) as ArrayBuffer)
  const called = basename(process.argv0)
  const linked = keys.includes(`check:${called}`)
  // A file that was built for one check always runs this check, whatever its name is.
  const only = keys.find(key => key.startsWith('only:'))
  if (only !== undefined && !linked) process.argv.splice(2, 0, only.slice('only:'.length))
  const name = linked ? called : process.argv[2]
  // Some options (--tcp, --help) select another path through the check, which has its own script.
  const paths = process.argv.map(word => `${name} ${word === '-h' ? '--help' : word}`)
  const key = [...paths, name].find(each => keys.includes(`check:${each}`))
  const cachedData = key === undefined ? Buffer.alloc(0) : bytes(`cache:${key}`)
  // V8 silently ignores a cache that does not match the processor or the flags.
  const script = new Script(bytes(key === undefined ? 'bundle' : `check:${key}`).toString('latin1'), {
    filename: 'lvs-checks.js',
    ...(cachedData.length > 0 && { cachedData }),
  })
  // `require` would also build an ES module for each module of Node.
  script.runInThisContext()(getBuiltinModule, {}, {}, bytes)
}

process.removeAllListeners('warning')
if (NODE_DEBUG || NODE_EXTRA_CA_CERTS || NODE_USE_SYSTEM_CA || NODE_V8_COVERAGE) quietRuntime()
// Node sets up this stream when a socket closes, only to compare the two. Checks do not use it.
if (process.argv[2] !== 'serve') Object.defineProperty(process, 'stderr', { value: { write: () => true } })
startBundle()

export {}
