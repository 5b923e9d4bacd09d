import type { Probes } from '../probe/probes.ts'

/** Bytes of keepalived.conf: about 200 virtual servers. */
const large = 50_000

/**
 * The probes of a process that ends after one check. A large configuration makes V8 optimise hundreds of functions that never
 * run again. So V8 waits longer then, which saves a sixth of the CPU time.
 */
export function tuneForOneCheck(probes: Probes): Probes {
  const configFiles: Probes['configFiles'] = async (...asked) => {
    const files = await probes.configFiles(...asked)
    if (!files.ok) return files
    const { main, includes } = files.value.sources
    const bytes = [main, ...includes.values()].flat().reduce((sum, { text }) => sum + text.length, 0)
    if (bytes > large) optimiseLater()
    return files
  }
  return { ...probes, configFiles }
}

function optimiseLater(): void {
  // With other flags, Node cannot use the code cache of its modules any more.
  process.getBuiltinModule('node:child_process')
  const { setFlagsFromString } = process.getBuiltinModule('node:v8')
  setFlagsFromString('--invocation-count-for-maglev=2000 --invocation-count-for-turbofan=100000')
  setFlagsFromString('--invocation-count-for-osr=20000')
}
