import { join } from 'node:path'
import { configRules } from '../../lib/checks/keepalived-config/rules.ts'
import type { Rules } from '../../lib/host/findings/rule.ts'
import { lintFiles } from '../../lib/host/keepalived-conf/file/lint.ts'
import { readConfigFiles } from '../../lib/host/keepalived-conf/probe/config-files.ts'
import { type ReadConfig, readConfig } from '../../lib/host/keepalived-conf/read.ts'
import type { Ours } from './compare.ts'
import { configId } from './keepalived.ts'

/** Reads a configuration from disk as the check does. Returns all diagnostics that do not depend on the host. */
export function readOurs(
  folder: string,
  main: string,
  version = '2.2.7',
): Ours & { readonly config: ReadConfig } {
  const deadline = { signal: new AbortController().signal, seconds: 60, elapsed: () => 0, today: () => 0 }
  const files = readConfigFiles(join(folder, main), configId, deadline, version)
  if (!files.ok) throw new Error(files.text)
  const { sources } = files.value
  const config = readConfig(sources, { configId, version })
  return {
    config,
    diagnostics: [...files.value.diagnostics, ...lintFiles(sources, version), ...config.diagnostics],
    isSilent: rule => {
      const table: Rules = configRules
      const known = Object.hasOwn(table, rule) ? table[rule] : undefined
      if (known === undefined) throw new Error(`${rule} is not in the table of rules`)
      return known.silence !== undefined
    },
  }
}
