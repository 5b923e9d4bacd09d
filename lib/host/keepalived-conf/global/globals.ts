import type { Diagnostic } from '../diagnostic.ts'
import { globalKeywords } from '../keywords/global.ts'
import type { GlobalModel, Script } from '../model.ts'
import { readLines } from '../reader.ts'
import { createDiagnosticCollector } from '../report.ts'
import type { SyntaxTree } from '../tree.ts'
import type { GlobalDraft } from './draft.ts'

export interface Globals {
  readonly global: GlobalModel
  /** startup_script, shutdown_script and notify_fifo_script. */
  readonly scripts: readonly Script[]
  readonly diagnostics: readonly Diagnostic[]
}

/**
 * Reads global_defs and the keywords outside of all blocks. At a start, only keepalived's parent process reads
 * them (init_global_keywords() of global_parser.c). Its children inherit the result.
 */
export function readGlobals(tree: SyntaxTree, version: string): Globals {
  const rules = {
    value: 'global-value',
    misread: 'global-value',
    again: 'global-twice',
    deprecated: 'global-deprecated',
  } as const
  const { diagnostics, report } = createDiagnosticCollector(rules, version)
  const draft: GlobalDraft = { owner: '', taken: new Map(), report, scripts: [] }
  readLines(tree.statements, globalKeywords, draft)
  checkGlobals(tree, draft)
  return { global: toModel(draft, version), scripts: draft.scripts, diagnostics }
}

function checkGlobals(tree: SyntaxTree, { routerId, report }: GlobalDraft): void {
  const block = tree.statements.find(({ keyword }) => keyword === 'global_defs')
  if (routerId === undefined && block !== undefined) {
    const text = 'global_defs has no router_id: keepalived uses the name of the host'
    report('router-id-missing', block.words[0].mark, text, "Write router_id and this director's name")
  }
}

function toModel(draft: GlobalDraft, version: string): GlobalModel {
  return {
    version,
    routerId: draft.routerId,
    vrrpStrict: draft.strict?.value === true,
    vrrpVersion: draft.version?.value === 3 ? 3 : 2,
    scriptSecurity: draft.security !== undefined,
    ...(draft.scriptUser && { scriptUser: draft.scriptUser }),
    syncDaemon: draft.syncDaemon,
    ...(draft.timeouts && { timeouts: draft.timeouts }),
    nftablesIpvsStart: draft.nftablesIpvs ? draft.nftablesStart?.value : undefined,
    netNamespace: draft.netNamespace?.value,
    ...(draft.instance && { instance: draft.instance.value }),
    ipvsNamespace: draft.ipvsNamespace?.value,
    ...(draft.startupDelay === undefined && draft.delayAfterBoot === undefined
      ? {}
      : { delays: { startup: draft.startupDelay?.value, afterBoot: draft.delayAfterBoot?.value } }),
    dynamicInterfaces: draft.dynamicInterfaces === true,
    multicastGroups: draft.multicastGroups ?? {},
    ...(draft.vmacPrefix && { vmacPrefix: draft.vmacPrefix.value }),
  }
}
