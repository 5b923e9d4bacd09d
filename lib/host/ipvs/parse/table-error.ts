import type { Action, Hint } from '#findings/action.ts'

/** Why a text is not a whole IPVS table. */
export class TableError extends Error {
  readonly hint: Hint | undefined

  constructor(text: string, action?: Action) {
    super(text)
    this.hint = action && [action]
  }
}
