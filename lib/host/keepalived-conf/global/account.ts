/** The account that a script runs as: set_script_params_array() of keepalived's notify.c. */

import type { Account, GlobalModel, Script } from '../model.ts'

/** The default user of scripts. */
export const usualUser = 'keepalived_script'

/** The settings of global_defs that choose the account of a script without its own. */
export type AccountDefaults = Pick<GlobalModel, 'scriptUser' | 'scriptSecurity'>

/**
 * The account without which keepalived does not run a script.
 * Undefined means that it uses `usualUser`, or root if that user does not exist.
 */
export function requiredAccount(
  { account }: Pick<Script, 'account'>,
  { scriptUser, scriptSecurity }: AccountDefaults,
): Account | undefined {
  return account ?? scriptUser ?? (scriptSecurity ? { user: usualUser } : undefined)
}
