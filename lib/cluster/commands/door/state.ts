/** Inspects the state of the privileged helper on this host. */
import { existsSync, readFileSync } from 'node:fs'
import { hasSystemd, requestHelperOnce } from '@lvs/checks/runtime'
import type { Outcome } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import type { Result } from '@lvs/plugin/runner'
import { quote } from '@lvs/plugin/text'
import type { AgentAccount } from '../permissions/account.ts'
import { findChangeable } from './ownership.ts'
import { renderUnit, unitFile } from './unit.ts'

/** Returns a sentence that says why root must not start this binary, or undefined if it may. */
export function findRefusal(program: string): string | undefined {
  if (!process.getBuiltinModule('node:sea').isSea()) return 'the privileged helper needs the built binary'
  // systemd would read other characters in its own way.
  if (!/^[\w/.@+-]+$/.test(program))
    return `the privileged helper does not start, because the path ${quote(program)} has special characters`
  const changeable: string | undefined = findChangeable(program)
  return (
    changeable &&
    `the privileged helper does not start, because another user than root may change ${changeable}`
  )
}

export function isUnitCurrent(program: string): boolean {
  return !hasSystemd() || (existsSync(unitFile) && readFileSync(unitFile, 'utf8') === renderUnit(program))
}

/** Tests the privileged helper with a complete call that checks nothing. */
export function tryHelper(account: AgentAccount, deadline: Deadline): Promise<Outcome<Result>> {
  return requestHelperOnce(
    account,
    { words: ['check_lvs_cluster', '--version'], colour: false, isNrpe: false },
    deadline,
  )
}
