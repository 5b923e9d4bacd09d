/** Parses the lines of keepalived.conf that name a script: the program, its arguments, and the user that runs it. */

import type { BlockDraft, Value } from '../keyword.ts'
import type { Account, Script } from '../model.ts'
import { valueMark } from '../report.ts'
import type { ParserRule } from '../rules.ts'
import type { Statement } from '../tree.ts'
import { inBlock, type Owner } from '../value.ts'
import { type ScriptWords, splitEscaped, splitScript } from './script-words.ts'

const hint = 'Put the program and its arguments into one pair of double quotes'

/**
 * Reads the program of a script line (`notify_master`, `quorum_up`, `misc_path`, `script`). Returns a problem
 * if keepalived finds no program. It does not check whether the file exists or may be executed.
 */
export function readScript(
  statement: Statement,
): Omit<Script, 'account'> | Extract<ScriptWords, { problem: string }> {
  const split = splitScript(statement.raw)
  if ('problem' in split) return split
  return { keyword: statement.keyword, words: split.words, mark: valueMark(statement) }
}

export function refuseScript(
  { owner, report }: Owner,
  statement: Statement,
  rule: ParserRule,
  problem: string,
  effect = 'it runs nothing',
): void {
  const text = `keepalived cannot read ${statement.keyword}, ${problem}: ${effect}${inBlock({ owner })}`
  report(rule, valueMark(statement), text, hint)
}

/**
 * Returns the parser for a notify script, which runs when a state changes. A user and a group may follow the program.
 * `rule` is reported if keepalived cannot read the program.
 */
export function notify(rule: ParserRule): Value<BlockDraft & { readonly scripts: Script[] }> {
  return {
    take: (draft, statement) => {
      const { keyword, raw, words } = statement
      // notify_deleted needs no program: alone it names a state.
      if (words.length === 1) return true
      const script = readScript(statement)
      if ('problem' in script) {
        // The parser has already reported a missing double quote.
        if (raw.split('"').length % 2 !== 0) refuseScript(draft, statement, rule, script.problem)
        return false
      }
      draft.scripts.push({ ...script, ...runAs(accountBehind(statement)) })
      const user = findMisplacedArgument(statement)
      if (user === undefined) return true
      const text = `keepalived does not run ${keyword}: it reads the first argument as the name of a user${inBlock(draft)}`
      draft.report('script-arguments', words[2]?.mark ?? valueMark(statement), text, hint)
      return true
    },
  }
}

/** Reports words after a program that keepalived uses neither as arguments nor as a user. */
export function reportLostArguments(draft: Owner, statement: Statement): void {
  const lost = wordsBehind(statement)
  if (lost.length === 0) return
  const text = `keepalived runs ${statement.keyword} without its arguments${inBlock(draft)}`
  draft.report('script-arguments', statement.words[2]?.mark ?? valueMark(statement), text, hint)
}

/** Returns the account as a property of a script; no property if the script has no account. */
export function runAs(account: Account | undefined): Pick<Script, 'account'> {
  return account === undefined ? {} : { account }
}

export function accountIn({ words: [, user, group] }: Statement): Account | undefined {
  if (user === undefined) return undefined
  return { user: user.text, ...(group === undefined ? {} : { group: group.text }), mark: user.mark }
}

/** Reads the user and the group after the program of a notify or quorum script. */
export function accountBehind(statement: Statement): Account | undefined {
  const [user, group] = wordsBehind(statement)
  // This word was probably meant as an argument: notify() reports it.
  if (user === undefined || findMisplacedArgument(statement) !== undefined) return undefined
  const mark = statement.words[2]?.mark
  return { user, ...(group === undefined ? {} : { group }), ...(mark === undefined ? {} : { mark }) }
}

/**
 * Returns the words after the program. keepalived ignores them in a vrrp_script. In other lines they are user
 * and group.
 */
function wordsBehind({ raw }: Statement): readonly string[] {
  const split = splitEscaped(raw)
  return 'words' in split ? split.words.slice(2) : []
}

/**
 * States of VRRP and of real servers. Scripts often get them as arguments, but hardly any user has such a name.
 */
const states = ['master', 'backup', 'fault', 'stop', 'up', 'down']

/** True if the word cannot be the name of a user, so that it must be an argument. */
function isArgument(word: string): boolean {
  return !/^[a-z_][a-z0-9_.-]*\$?$/.test(word) || states.includes(word)
}

/**
 * Returns the first word after the program of a notify or quorum script if it was meant as an argument.
 * keepalived reads it as a user that does not exist, so it does not run the script. A user and a group alone
 * are correct.
 */
function findMisplacedArgument(statement: Statement): string | undefined {
  const [user, , ...more] = wordsBehind(statement)
  return user !== undefined && (isArgument(user) || more.length > 0) ? user : undefined
}
