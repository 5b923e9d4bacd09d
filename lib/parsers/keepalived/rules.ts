import { bfdRules } from './rules/bfd.ts'
import { fileRules } from './rules/file.ts'
import { globalRules } from './rules/global.ts'
import { harmlessRules } from './rules/harmless.ts'
import { meaningRules } from './rules/meaning.ts'
import { syntaxRules } from './rules/syntax.ts'
import { virtualServerRules } from './rules/virtual-server.ts'
import { vrrpRules } from './rules/vrrp.ts'

/** The problems that the files of a configuration show by themselves. */
export const parserRules = {
  ...fileRules,
  ...syntaxRules,
  ...harmlessRules,
  ...globalRules,
  ...vrrpRules,
  ...virtualServerRules,
  ...bfdRules,
  ...meaningRules,
} as const

export type ParserRule = keyof typeof parserRules
