/** Builds the hints of findings: actions that fix or inspect a problem, with their commands. */

import type { Action as PluginAction } from '@lvs/plugin'
import { joinWords } from '@lvs/plugin/text'

/** An action, with what later steps need to know to merge it, order it or fit it to a host. */
export interface Action extends PluginAction {
  /** Set if the command needs no explanation: the short form is the command alone. */
  readonly isSelfEvident?: true
  /** Set if the text names the host. Other actions are for the host that the problem is on. */
  readonly isElsewhere?: true
  /** Set if the action compares keepalived.conf of the directors, which `lvs-checks status` may have done already. */
  readonly isComparison?: true
  /** Set for `rollOut`: the order in which the directors get an earlier fix. */
  readonly isRollout?: true
  /** Set if the action makes an earlier fix survive a reboot. It is not urgent. */
  readonly isLasting?: true
  /** The addresses that its command adds, deletes or moves. */
  readonly [changedAddresses]?: readonly string[]
  /** The steps that make this fix survive a reboot. addLastingSteps() lists them after all other actions. */
  readonly [lasting]?: Hint
  /**
   * The steps from which fit-hints.ts rewrites the command if keepalived runs in a container or another unit.
   * If no command exists there, the text becomes `lead` and a description of the steps. `text` has no warning yet.
   */
  readonly [intent]?: { readonly steps: Steps; readonly lead: string; readonly text: string }
}

/** The key of an action's steps. It is a symbol, so that no JSON contains it. */
export const intent: unique symbol = Symbol('intent')

/** The key under which an action names the addresses that it adds or removes. */
export const changedAddresses: unique symbol = Symbol('changedAddresses')

const lasting: unique symbol = Symbol('lasting')

/** What an action may ask systemd to do with keepalived. */
export type SystemctlVerb = 'start' | 'stop' | 'restart' | 'reload' | 'status' | 'cat'

/** A command that concerns keepalived. `wants` is its purpose, and `usual` is the command for keepalived.service. */
export type DaemonStep = Omit<DisruptiveStep, 'wants'> &
  (
    | { readonly wants: SystemctlVerb | 'lint' | 'files' }
    | { readonly wants: 'log'; readonly options: string }
    | { readonly wants: 'search'; readonly grep: string }
  )

/** A command that deletes or stops something which clients may use. */
export interface DisruptiveStep {
  readonly wants?: undefined
  readonly usual: string
  /** Each action with this step warns that it "cuts off the clients of" these: `192.0.2.13:80 with 450 connections`. */
  readonly cutsOff?: readonly string[]
}

/** Commands that run one after the other. */
export type Steps = readonly (string | DaemonStep | DisruptiveStep)[]
/** A shell command, a request to keepalived, or a list of them. */
export type Command = Steps[number] | Steps

/** Marks a command that deletes or stops something. `cutsOff` names the clients that it may affect. */
export function disruptiveStep(usual: string, cutsOff: string): DisruptiveStep {
  return { usual, cutsOff: [cutsOff] }
}

const systemctlStep = (wants: SystemctlVerb): DaemonStep => ({
  wants,
  usual: `systemctl ${wants} keepalived`,
})

/** The commands about keepalived. */
export const daemon = {
  start: systemctlStep('start'),
  stop: { ...systemctlStep('stop'), cutsOff: ['the director until another one takes over'] },
  restart: { ...systemctlStep('restart'), cutsOff: ['the director for a moment'] },
  /** Stops or restarts without a warning, for a step whose context already shows what clients notice. */
  planned: (verb: 'stop' | 'restart'): DaemonStep => systemctlStep(verb),
  reload: systemctlStep('reload'),
  status: systemctlStep('status'),
  cat: systemctlStep('cat'),
  log(limits: string, pattern?: string): DaemonStep {
    const options = [pattern && `-g ${pattern}`, limits].filter(Boolean).join(' ')
    return { wants: 'log', options, usual: `journalctl -u keepalived ${options}` }
  },
  lint: { wants: 'lint', usual: 'check_keepalived_config' } satisfies DaemonStep,
  search: (grep: string): DaemonStep => ({ wants: 'search', grep, usual: `${grep} /etc/keepalived` }),
  /** A command for files or programs as keepalived sees them. */
  inFiles: (usual: string): DaemonStep => ({ wants: 'files', usual }),
}

/** One or two actions, and the steps that make them survive a reboot. */
export type Hint = readonly Action[]

/** Makes an action that ends a problem, with its command if there is one. */
export function fix(text: string, command?: Command, lead = `${text}: `): Action {
  if (typeof command !== 'object') return { kind: 'fix', text, command }
  const steps = [command].flat()
  const usual = steps.map(step => (typeof step === 'string' ? step : step.usual))
  const action: Action = { kind: 'fix', text: addWarning(text, steps), command: usual.join('; ') }
  // A single step without `wants` does not concern keepalived, so fit-hints.ts has nothing to rewrite.
  return 'usual' in command && !command.wants ? action : { ...action, [intent]: { steps, lead, text } }
}

/** Returns the clients that these steps may cut off, each group once. */
export function listCutOff(steps: Steps): string[] {
  return [...new Set(steps.flatMap(step => (typeof step === 'string' ? [] : (step.cutsOff ?? []))))]
}

/** Appends a warning to the text of an action, naming the clients that its commands cut off. */
export function addWarning(text: string, steps: Steps): string {
  const names: string[] = listCutOff(steps)
  if (names.length === 0) return text
  const warning = `cuts off the clients of ${joinWords(names, 3)}`
  return /\brun$/i.test(text) ? `${text} this, which ${warning}` : `${text} (this ${warning})`
}

/** Makes an action that changes nothing, and shows more about a problem. */
export function inspect(text: string, command?: Command, lead?: string): Action {
  return { ...fix(text, command, lead), kind: 'look' }
}

/**
 * Returns an action such as "Fix it, then run: COMMAND".
 * Without a command for a container, it becomes "Fix it, then start the container of keepalived".
 */
export function runAfter(lead: string, command: Command, kind: Action['kind'] = 'fix'): Action {
  return { ...fix(`${lead} run`, command, `${lead} `), kind }
}

/** Returns a fix that is only a command. It gets a text if it cuts off clients. */
export function runCommand(command: Command, text = 'Run'): Action {
  const action: Action = fix(text, command, '')
  return action.text === text ? { ...action, isSelfEvident: true } : action
}

/** Marks an action as an alternative to the one before it. */
export function orElse(action: Action): Action {
  return { ...action, isAlternative: true }
}

/** Marks an action that belongs on another host than the one of its finding. */
export function elsewhere(action: Action): Action {
  return { ...action, isElsewhere: true }
}

const rollOutOrder = 'reload the active director, then start the standby'

/** The warning before the advice to load an edited file. The check does not know what else the edit has changed. */
export const splitWarning: string = `If an edit touches VIPs, VRID, version, advert_int, authentication or peers, both directors become MASTER between their reloads: stop keepalived on the standby, ${rollOutOrder}.`

/** The action after each fix that changes a value on which the directors must agree, such as auth_pass. */
export const rollOut: Action = {
  kind: 'fix',
  text: `The directors must agree on this, or both become MASTER. Stop keepalived on the standby, change both files, ${rollOutOrder}`,
  isElsewhere: true,
  isRollout: true,
}

/** Marks a fix as lost at the next reboot, unless `step` is done too. advice/persistent-fixes.ts has the usual steps. */
export function untilReboot(action: Action, step: Action): Action {
  return { ...action, [lasting]: [...(action[lasting] ?? []), { ...step, isLasting: true }] }
}

/** Appends to a hint the steps that make its fixes survive a reboot. */
export function addLastingSteps(hint: Hint): Hint {
  const steps = hint.flatMap(action => action[lasting] ?? [])
  return steps.length === 0 ? hint : [...hint.map(({ [lasting]: _, ...action }) => action), ...steps]
}

/** The maximum length of joined commands. A hint must fit into the response of an agent. */
const maxJoinedLength = 600
const rerunNotice = 'echo Run the check again for the rest'

/** Repeats a command for each of these words, which must need no quotes. More than three words make a shell loop. */
export function repeatFor(words: readonly string[], write: (word: string) => string): string {
  if (words.length <= 3) return words.map(write).join('; ')
  const shown = fit(words)
  const loop = `for each in ${shown.join(' ')}; do ${write('$each')}; done`
  return shown.length < words.length ? `${loop}; ${rerunNotice}` : loop
}

/** Joins commands into one line, without duplicates. One that fails does not stop the others. */
export function joinCommands(commands: readonly string[]): string {
  const all = [...new Set(commands)]
  const shown = fit(all)
  return [...shown, ...(shown.length < all.length ? [rerunNotice] : [])].join('; ')
}

function fit(parts: readonly string[]): readonly string[] {
  let size = 0
  return parts.filter((part, at) => {
    size += part.length + 2
    return at === 0 || size <= maxJoinedLength
  })
}

/** Merges the hints of several findings of one fault on one host: the first hint, with the fixes of all. */
export function mergeHints([first = [], ...others]: readonly Hint[]): Hint {
  const isFix = ({ kind, command }: Action) => kind === 'fix' && command !== undefined
  // Findings of one rule have the same step at the same position. Only their lasting steps may move.
  const number = (hint: Hint) =>
    hint.map((action, at) => ({
      action,
      key: `${action.isLasting ? 'last' : at} ${isFix(action)} ${action.isAlternative}`,
    }))
  const known = new Set(first.map(({ command }) => command))
  const more = others
    .flatMap(number)
    .filter(({ action }) => action.isLasting || (isFix(action) && !known.has(action.command)))
  const merged = [...Map.groupBy([...number(first), ...more], ({ key }) => key).values()].flatMap(same => {
    const action = same[0]?.action
    if (action === undefined || !isFix(action)) return action ?? []
    const commands = same.flatMap(each => each.action.command ?? [])
    // An action with an intent is not merged, because fit-hints.ts would replace the joined command.
    if (action[intent] !== undefined || new Set(commands).size === 1) return action
    return { ...action, command: joinCommands(commands) }
  })
  return merged.toSorted((one, other) => Number(one.isLasting ?? 0) - Number(other.isLasting ?? 0))
}
