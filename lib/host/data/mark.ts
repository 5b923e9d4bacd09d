import type { Span } from '@lvs/plugin/runner'

/** A part of one line of a text file. */
export interface LineMark extends Span {
  readonly length: number
}
