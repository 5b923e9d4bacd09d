import type { LineMark } from '#data/mark.ts'

/**
 * keepalived runs up to four processes. Each reads the whole configuration with its own set of keywords. To skip the
 * blocks of the others it only counts braces, so a missing brace affects each process differently.
 */
export type KeepalivedProcessRole = 'parent' | 'vrrp' | 'checker' | 'bfd'

/** One word of a statement, without its quotes. */
export interface Word {
  readonly text: string
  readonly mark: LineMark
}

/** Joins the words of a line with blanks. */
export function textOf(words: readonly Word[]): string {
  return words.map(({ text }) => text).join(' ')
}

/** A statement as keepalived reads it: a line, or the part of a line before or after a brace. */
export interface Statement {
  /** The first word. */
  readonly keyword: string
  /** All words, the keyword first, without an opening brace. */
  readonly words: readonly [Word, ...Word[]]
  /**
   * The line without comments and with definitions replaced. Some keywords read its quotes and backslashes like a
   * shell.
   */
  readonly raw: string
  /** Set if a block follows. */
  readonly block?: Block
}

export interface Block {
  /**
   * `statements`: the block contains keywords.
   * `values`: it contains other lines (virtual_ipaddress). The first word of each is its `keyword`.
   * `skipped`: keepalived skips the block, because it refuses the words before the brace.
   */
  readonly kind: 'statements' | 'values' | 'skipped'
  readonly statements: readonly Statement[]
  /** The closing brace; undefined if the configuration ends before it. */
  readonly close: LineMark | undefined
}

/** The configuration as one of keepalived's processes sees it. */
export interface SyntaxTree {
  readonly statements: readonly Statement[]
}
