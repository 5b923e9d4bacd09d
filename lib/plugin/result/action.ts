/** One thing to do about a problem. The output shows it as a hint. */
export interface Action {
  /** `fix` changes something. `look` only inspects, to find out more. Both words are documented values of the JSON. */
  readonly kind: 'fix' | 'look'
  /** One sentence that begins with the verb, without a full stop. */
  readonly text: string
  /** A command to paste. */
  readonly command?: string
  /** Do this instead of the action before it. */
  readonly isAlternative?: true
}

/** Formats an action as a sentence without a full stop, so that its command can be pasted. */
export function formatAction({ text, command, isAlternative }: Action): string {
  const words = isAlternative ? `Or ${text.charAt(0).toLowerCase()}${text.slice(1)}` : text
  return command === undefined ? words : `${words}: ${command}`
}

/** Joins all actions into one line, as the key `hint` has them in JSON. */
export function formatHint(hint: readonly Action[] = []): string | undefined {
  return hint.map(formatAction).join('. ').replaceAll('?. ', '? ') || undefined
}
