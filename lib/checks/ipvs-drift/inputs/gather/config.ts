import type { LineMark } from '@lvs/host/data'
import {
  type Config,
  type ConfigFiles,
  conceal,
  type Diagnostic,
  type KeepalivedProcessRole,
  linesOf,
  type Model,
  type Statement,
  type SyntaxTree,
  syncDaemonOf,
  type VirtualServer,
} from '@lvs/host/keepalived-conf'
import { uniq } from 'es-toolkit/array'
import type { ExpectedTableFacts } from '#shared/drift/facts.ts'

/**
 * Returns what keepalived should put into the table, from its parsed files. concealChecks() removes what users should not
 * send to others.
 * @param model the one that keepalived has loaded. The mistakes are always those of the present files
 */
export function readExpected(
  configFiles: ConfigFiles,
  { read, diagnostics }: Config,
  model: Model = read.model,
): ExpectedTableFacts {
  const { sources, configId } = configFiles
  const { nftablesIpvsStart, netNamespace, ipvsNamespace, instance } = model.global
  const lines = linesOf([{ files: configFiles, read }], diagnostics)
  const files = [...sources.main, ...[...sources.includes.values()].flat()]
  const tls = read.parsed.trees.checker.statements.find(({ keyword }) => keyword === 'SSL')
  return {
    configId,
    conditional: read.parsed.conditions.size > 0,
    files: uniq(files.filter(({ status }) => status === 'read').map(({ path }) => path)),
    global: { nftablesIpvsStart, netNamespace, ipvsNamespace, instance },
    timeouts: model.global.timeouts,
    syncDaemon: syncDaemonOf(model),
    virtualServers: model.virtualServers,
    ...(tls?.block?.statements.some(({ keyword }) => keyword === 'certificate') && {
      hasClientCertificate: true,
    }),
    errors: selectHidingErrors(diagnostics, read.parsed.trees).map(error => ({
      ...conceal(error, lines),
      related: undefined,
    })),
  }
}

/** Removes the requests from the health checks. The command line of a MISC_CHECK and the path of a URL may contain a password. */
export function concealChecks(server: VirtualServer): VirtualServer {
  const realServers = server.realServers.map(real => ({
    ...real,
    checkers: real.checkers.map(({ question: _, ...checker }) => ({ ...checker, subject: undefined })),
  }))
  return { ...server, realServers }
}

/** Errors that may hide any virtual server, wherever in the file they are. */
const errorsHidingAnywhere: ReadonlySet<string> = new Set([
  'utf-16',
  'not-text',
  'nul-byte',
  'byte-order-mark',
  'carriage-return',
  'main-executable',
  'endless-host',
  'missing-brace',
  'missing-open-brace',
  'extra-brace',
  'unexpected-brace',
  'definition-loop',
  'substitution-too-long',
  'too-much',
  'include-missing',
  'include-skipped',
  'include-unreadable',
  'include-cycle',
])

/** Errors that hide something only if keepalived's health checker reads their lines: not in a vrrp_instance. */
const errorsHidingInVirtualServers: ReadonlySet<string> = new Set([
  'unknown-block',
  'unmatched-quote',
  'missing-parameter',
  'missing-value-brace',
  'bad-sequence',
  // Of one virtual server or group.
  'invalid-virtual-server',
  'invalid-real-server',
  'invalid-group-entry',
  'empty-group',
  'unknown-group',
  'group-family',
  'mixed-group',
  'family-mismatch',
  'endless-range',
])

/**
 * Selects the errors that may hide a virtual server or a real server. An unknown keyword does not: only its line is lost.
 * @param trees the configuration as each process of keepalived reads it
 */
function selectHidingErrors(
  diagnostics: readonly Diagnostic[],
  trees: Readonly<Record<KeepalivedProcessRole, SyntaxTree>>,
): Diagnostic[] {
  // The health checker only counts the braces of these blocks.
  const foreign = [trees.parent, trees.vrrp, trees.bfd]
    .flatMap(({ statements }) => statements)
    .filter(({ keyword }) => !keyword.startsWith('virtual_server'))
  return diagnostics.filter(
    ({ rule, mark }) =>
      errorsHidingAnywhere.has(rule) ||
      (errorsHidingInVirtualServers.has(rule) && !foreign.some(statement => isInBlock(mark, statement))),
  )
}

function isInBlock(mark: LineMark | undefined, { words: [keyword], block }: Statement): boolean {
  const [from, to] = [keyword?.mark, block?.close]
  if (mark === undefined || from === undefined || to === undefined) return false
  return from.file === mark.file && to.file === mark.file && from.line < mark.line && mark.line <= to.line
}
