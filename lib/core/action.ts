/** One thing to do about a problem. */
export interface Action {
  /** `look` changes nothing: it finds out more. */
  readonly kind: 'fix' | 'look'
  /** One sentence that begins with the verb, without a full stop. */
  readonly text: string
  /** A command to paste. */
  readonly command?: string
  /** The command needs no words: the short form is the command alone. */
  readonly isSelfEvident?: true
  /** Do this instead of the action before it. */
  readonly isAlternative?: true
  /** Its text names the host. Other actions are for the host that the problem is on. */
  readonly isElsewhere?: true
}

/** One or two actions. */
export type Hint = readonly Action[]

export function fix(text: string, command?: string): Action {
  return { kind: 'fix', text, command }
}

export function look(text: string, command?: string): Action {
  return { kind: 'look', text, command }
}

/** A fix whose command needs no words. */
export function runCommand(command: string, text = 'Run'): Action {
  return { ...fix(text, command), isSelfEvident: true }
}

export function orElse(action: Action): Action {
  return { ...action, isAlternative: true }
}

export function elsewhere(action: Action): Action {
  return { ...action, isElsewhere: true }
}

/** An action as a sentence without a full stop, so that its command can be pasted. */
export function spellAction({ text, command, isAlternative }: Action): string {
  const words = isAlternative ? `Or ${text.charAt(0).toLowerCase()}${text.slice(1)}` : text
  return command === undefined ? words : `${words}: ${command}`
}

/** All actions in one line, as the key `hint` has them in JSON. */
export function spellHint(hint: Hint = []): string | undefined {
  return hint.map(spellAction).join('. ') || undefined
}
