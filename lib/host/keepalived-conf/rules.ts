import type { ConfigRule, ConfigRules } from './config-rule.ts'
import { bfdRules } from './rules/bfd.ts'
import { fileRules } from './rules/file.ts'
import { globalRules } from './rules/global.ts'
import { harmlessRules } from './rules/harmless.ts'
import { semanticRules } from './rules/semantics.ts'
import { syntaxRules } from './rules/syntax.ts'
import { virtualServerRules } from './rules/virtual-server.ts'
import { vrrpRules } from './rules/vrrp.ts'

/** The problems that the files of a configuration show by themselves. */
export const parserRules = addDefaultBasis({
  ...fileRules,
  ...syntaxRules,
  ...harmlessRules,
  ...globalRules,
  ...vrrpRules,
  ...virtualServerRules,
  ...bfdRules,
  ...semanticRules,
})

export type ParserRule = keyof typeof parserRules

type WithBasis<Table> = { readonly [Id in keyof Table]: Table[Id] & Pick<ConfigRule, 'basis'> }

function addDefaultBasis<Table extends ConfigRules>(table: Table): WithBasis<Table> {
  const entries = Object.entries(table).map(([id, rule]) => [id, { basis: 'lint', ...rule }])
  return Object.fromEntries(entries)
}
