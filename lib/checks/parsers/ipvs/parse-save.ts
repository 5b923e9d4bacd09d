import { formatService } from '#core/service.ts'
import { addServer, type ServiceDraft } from './drafts.ts'
import { refuseName } from './field.ts'
import { correctSaved, readRule } from './rule.ts'
import type { RuleContext } from './rule-values.ts'
import { TableError } from './table-error.ts'

/** A saved table shows what the kernel has, even if ipvsadm could not load it again. */
const ofSavedTable: RuleContext = { findHost: refuseName, findPort: refuseName, refuse: () => undefined }

/** Reads `ipvsadm -Sn`. It does not show connections, and shows `Local` as DR. */
export function readSavedLines(lines: Iterable<string>): ServiceDraft[] {
  const drafts = new Map<string, ServiceDraft>()
  for (const line of lines) {
    const rule = /^[ \t]*#/.test(line) ? undefined : readRule(correctSaved(line), ofSavedTable)
    if (rule === undefined) continue
    const { command, entry, server } = rule
    if (entry === undefined || !/^-[Aa]$/.test(command))
      throw new TableError(`a saved table has no ${command}, only -A and -a`)
    const key = formatService(entry.service)
    const draft = drafts.get(key)
    if (server === undefined) {
      if (draft !== undefined) throw new TableError(`virtual server ${key} is listed twice`)
      drafts.set(key, { ...entry, servers: new Map() })
    } else if (draft === undefined) throw new TableError(`no line before this one adds ${key} with -A`)
    else addServer(draft, server)
  }
  return [...drafts.values()]
}
