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
  /** It compares the files of the directors, which `lvs-checks status` may have done already. */
  readonly isComparison?: true
  /** From this, fit-hints.ts writes the command for a container or another unit. Without one, words follow `lead`. */
  readonly [intent]?: { readonly steps: Steps; readonly lead: string }
}

/** A symbol, so that no JSON contains it. */
export const intent: unique symbol = Symbol('intent')

export type Verb = 'start' | 'stop' | 'restart' | 'reload' | 'status' | 'cat'

/** What a command wants from keepalived. `usual` is the command for keepalived.service. */
export type DaemonStep = { readonly usual: string } & (
  | { readonly wants: Verb | 'lint' | 'files' }
  | { readonly wants: 'log'; readonly options: string; readonly pattern?: string }
  | { readonly wants: 'search'; readonly grep: string }
)

/** They run one after the other. */
export type Steps = readonly (string | DaemonStep)[]
export type Command = string | DaemonStep | Steps

const control = (wants: Verb): DaemonStep => ({ wants, usual: `systemctl ${wants} keepalived` })

/** The commands about keepalived. */
export const daemon = {
  start: control('start'),
  stop: control('stop'),
  restart: control('restart'),
  reload: control('reload'),
  status: control('status'),
  cat: control('cat'),
  log(limits: string, pattern?: string): DaemonStep {
    const options = [pattern && `-g ${pattern}`, limits].filter(Boolean).join(' ')
    return { wants: 'log', options, pattern, usual: `journalctl -u keepalived ${options}` }
  },
  lint: { wants: 'lint', usual: 'check_keepalived_config' } satisfies DaemonStep,
  search: (grep: string): DaemonStep => ({ wants: 'search', grep, usual: `${grep} /etc/keepalived` }),
  /** A command for files or programs as keepalived sees them. */
  inFiles: (usual: string): DaemonStep => ({ wants: 'files', usual }),
}

/** One or two actions. */
export type Hint = readonly Action[]

export function fix(text: string, command?: Command, lead = `${text}: `): Action {
  if (typeof command !== 'object') return { kind: 'fix', text, command }
  const steps = [command].flat()
  const usual = steps.map(step => (typeof step === 'string' ? step : step.usual))
  return { kind: 'fix', text, command: usual.join('; '), [intent]: { steps, lead } }
}

export function look(text: string, command?: Command, lead?: string): Action {
  return { ...fix(text, command, lead), kind: 'look' }
}

/** "Fix it, then run: COMMAND". Without a command for its container: "Fix it, then start the container of keepalived". */
export function runAfter(lead: string, command: Command, kind: Action['kind'] = 'fix'): Action {
  return { ...fix(`${lead} run`, command, `${lead} `), kind }
}

/** A fix whose command needs no words. */
export function runCommand(command: Command, text = 'Run'): Action {
  return { ...fix(text, command, ''), isSelfEvident: true }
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
