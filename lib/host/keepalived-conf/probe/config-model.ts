import type { Deadline } from '@lvs/plugin'
import { defaultConfigs } from '#keepalived/command-line.ts'
import type { KeepalivedVersionSource } from '#keepalived/probe/version.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import type { Model } from '../model.ts'
import type { ReadConfig } from '../read.ts'
import { type ConfigFiles, listFiles } from '../sources.ts'

/**
 * Returns the model of keepalived.conf or of an ipvsadm rules file, for checks that need its names and addresses.
 * check_keepalived_config reports its errors.
 * The parser is loaded on demand, so that a check without --config starts faster. `configId` is keepalived's -i.
 * `reader` is the keepalived whose version applies: by default the installed one (undefined) for its usual file.
 * Any other file may be a copy from another host, so its version is unknown (`[]`).
 */
export async function readModel(
  path: string,
  configId: string | undefined,
  probes: Probes,
  deadline: Deadline,
  reader: KeepalivedVersionSource | undefined = defaultConfigs.some(config => config === path)
    ? undefined
    : [],
): Promise<Outcome<Model>> {
  const files = await probes.configFiles(path, configId, deadline, reader, 'unknown')
  if (!files.ok) return files
  const rules = await (await import('#ipvs/probe/rules-file.ts')).readRulesModel(
    files.value,
    probes,
    deadline,
  )
  if (rules !== undefined) return rules
  const read = await parseCompleteConfig(files.value)
  return read.ok ? success(read.value.model) : read
}

/** Matches a file in UTF-16, and one whose lines end in CR alone. The parser finds nothing in them, and neither does keepalived. */
const withoutLines = /^(?:\xff\xfe|\xfe\xff|[^\r\n]*\r+[^\r\n])/
/** The problems that hide a part of the configuration from the parser. */
const hidingRules: readonly string[] = ['too-much', 'utf-16', 'carriage-return']

/**
 * Parses a configuration, and fails if it is too large, or if one of its files cannot be read or split into lines.
 * A part of it would lead to false statements.
 */
export async function parseCompleteConfig(files: ConfigFiles): Promise<Outcome<ReadConfig>> {
  const { readConfigOf } = await import('../read.ts')
  const read = readConfigOf(files)
  const { sources, version } = files
  const ofFiles = listFiles(sources).some(({ text }) => withoutLines.test(text))
    ? (await import('../file/lint.ts')).lintFiles(sources, version)
    : []
  const hiding = [...files.diagnostics, ...ofFiles, ...read.parsed.diagnostics].find(({ rule }) =>
    hidingRules.includes(rule),
  )
  const denied = read.parsed.diagnostics.find(({ rule }) => rule === 'include-unreadable')
  if (hiding === undefined) return denied ? failure('denied', denied.text, denied.hint) : success(read)
  const { mark, text, hint } = hiding
  return failure('malformed', mark === undefined ? text : `${mark.file}:${mark.line}: ${text}`, hint)
}
