import type { Diagnostic } from './diagnostic.ts'
import { readGlobals } from './global/globals.ts'
import { bfdKeywords } from './keywords/bfd.ts'
import { mergeDiagnostics } from './merge.ts'
import type { Model } from './model.ts'
import { type ParsedSyntax, type ParseOptions, parse } from './parse.ts'
import { readLines } from './reader.ts'
import { createDiagnosticCollector } from './report.ts'
import type { ConfigFiles, Sources } from './sources.ts'
import { findRepaired, foldConsequences } from './syntax/consequences.ts'
import type { SyntaxTree } from './tree.ts'
import { newestVersion } from './version.ts'
import { readVirtualServers } from './virtual-server/virtual-servers.ts'
import { readVrrp } from './vrrp/vrrp.ts'

/** A configuration that was read completely: its model and all problems. */
export interface ReadConfig {
  readonly model: Model
  /**
   * Problems in lines, blocks and values, and between them. Each is listed once, in the order in which it was found.
   */
  readonly diagnostics: readonly Diagnostic[]
  readonly parsed: ParsedSyntax
}

/** Files that have not changed since an earlier check, with what they contain. */
export interface KnownFiles extends ConfigFiles {
  readonly read: ReadConfig
}

/** Caches the parsed files, because a check and the notes about its file need the same result. */
const readings = new WeakMap<ConfigFiles, ReadConfig>()

/** Parses keepalived.conf with its includes. A second call with the same files returns the same result. */
export function readConfigOf(files: ConfigFiles | KnownFiles): ReadConfig {
  const { sources, configId, version } = files
  return 'read' in files
    ? files.read
    : readings.getOrInsertComputed(files, () => readConfig(sources, { configId, version }))
}

/**
 * Reads keepalived.conf as keepalived does. Never throws. Even broken files have a model: it contains what keepalived
 * would use, and diagnostics report the rest.
 */
export function readConfig(sources: Sources, options: ParseOptions): ReadConfig {
  const { model, diagnostics, parsed } = readWithConsequences(sources, options)
  const repaired = findRepaired(
    sources,
    diagnostics,
    source => readWithConsequences(source, options).diagnostics,
  )
  return { model, diagnostics: mergeDiagnostics(foldConsequences(parsed, diagnostics, repaired)), parsed }
}

const lostIncludes: readonly Diagnostic['rule'][] = [
  'include-missing',
  'include-skipped',
  'include-unreadable',
]

function readWithConsequences(sources: Sources, options: ParseOptions): ReadConfig {
  const { version = newestVersion } = options
  const parsed = parse(sources, options)
  const { parent, vrrp, checker, bfd } = parsed.trees
  const globals = readGlobals(parent, version)
  const instances = readVrrp(vrrp, globals.global, parent)
  const servers = readVirtualServers(checker, globals.global)
  const isIncomplete: boolean = parsed.diagnostics.some(({ rule }) => lostIncludes.includes(rule))
  const mayHideInstances: boolean = instances.instances.length === 0 && (parsed.mentionsVrrp || isIncomplete)
  return {
    model: {
      global: globals.global,
      instances: instances.instances,
      ...(mayHideInstances && { mayHideInstances }),
      syncGroups: instances.syncGroups,
      virtualServers: servers.virtualServers,
      scripts: [...globals.scripts, ...instances.scripts, ...servers.scripts],
      interfaces: instances.interfaces,
    },
    diagnostics: [
      ...parsed.diagnostics,
      ...globals.diagnostics,
      ...instances.diagnostics,
      ...servers.diagnostics,
      ...lintBfd(bfd, version),
    ],
    parsed,
  }
}

/** Finds the problems of the bfd_instance blocks, in the tree of the BFD process. */
function lintBfd(tree: SyntaxTree, version: string): Diagnostic[] {
  const rule = 'bfd-value'
  const { diagnostics, report } = createDiagnosticCollector(
    { value: rule, misread: rule, again: rule, deprecated: rule },
    version,
  )
  const world = { owner: '', taken: new Map(), report, names: new Set<string>(), sessions: new Map() }
  readLines(tree.statements, bfdKeywords, world)
  return diagnostics
}
