/** Adapts the commands in hints to how keepalived is run on a host: in a container, by another unit, or by hand. */

import {
  type Action,
  addWarning,
  type DaemonStep,
  daemon,
  elsewhere,
  inspect,
  intent,
  type Steps,
  type SystemctlVerb,
} from '@lvs/host/findings'
import type { KeepalivedManager } from '@lvs/host/keepalived'
import { joinWords, quoteWord } from '@lvs/plugin/text'
import type { FindingOf } from '#core/finding.ts'
import { commandToStart } from './persistent-fixes.ts'

/** Rewrites the keepalived commands in a finding and its children. `manager` is undefined for a plain keepalived.service. */
export function fitHints<Id extends string, Values extends object>(
  finding: FindingOf<Id, Values>,
  manager: KeepalivedManager | undefined,
): FindingOf<Id, Values> {
  if (manager === undefined) return finding
  const actions = finding.actions?.map(action => fitAction(action, manager))
  const children = finding.children.map(child => fitHints(child, manager))
  return { ...finding, ...(actions && { actions }), children }
}

/** Returns one action for each different command that these directors need. `write` builds the action for a group of them. */
export function fitToDirectors(
  directors: readonly { readonly host: string; readonly manager?: KeepalivedManager }[],
  write: (names: string, isAll: boolean) => Action,
): Action[] {
  const groups = Map.groupBy(directors, ({ manager }) => fitAction(write('', true), manager).command)
  return [...groups.values()].map(group => {
    const names = joinWords(group.map(({ host }) => host))
    return elsewhere(fitAction(write(names, groups.size === 1), group[0]?.manager))
  })
}

/** Wraps a command so that it sees the files of the container with this process. */
export function runInside(pid: number | string, command: string): string {
  return `nsenter -t ${pid} -m -r ${command.includes('&&') ? `sh -c ${quoteWord(command)}` : command}`
}

/**
 * Rewrites one action from its `intent`. Each step there is a plain command, or has a purpose (`wants`) and the command for
 * keepalived.service (`usual`). A step without a command for this host becomes a sentence, which follows `lead`.
 * `isElsewhere`: the action is for another host. `isSelfEvident`: the command needs no text.
 */
function fitAction(action: Action, manager: KeepalivedManager | undefined): Action {
  const { steps, lead, text = '' } = action[intent] ?? {}
  if (steps === undefined || manager === undefined || action.isElsewhere) return action
  const wanted = steps.map(step => (typeof step === 'string' ? undefined : step.wants))
  if (wanted[0] === 'files' && manager.isContainer && manager.pid === undefined)
    return { ...action, text: `${action.text}, in the container` }
  if (wanted[0] === 'start' && manager.engine === 'cri' && action.isSelfEvident)
    return inspect('Find out why the kubelet does not start it', listContainers)
  const commands = steps.map(step => writeCommand(step, manager))
  const isRestart: boolean = wanted.includes('reload') && !canReload(manager)
  const done: Steps = isRestart ? [daemon.restart, ...steps] : steps
  const missing = commands.indexOf(undefined)
  if (missing < 0) {
    const warned = isRestart && { text: addWarning(text, done), isSelfEvident: undefined }
    return { ...action, ...warned, command: commands.join('; ') }
  }
  const words = addWarning(inWords[wanted[missing] as keyof typeof inWords], done)
  const before = commands.slice(0, missing).join('; ')
  if (missing > 0) return { kind: action.kind, text: `Run this, then ${words}`, command: before }
  return { kind: action.kind, text: lead ? lead + words : words.charAt(0).toUpperCase() + words.slice(1) }
}

/** True if keepalived can be reloaded. Otherwise only a restart loads the file, as in a container with a copy of it. */
function canReload({ isContainer, isCopied, unit, pid }: KeepalivedManager): boolean {
  return !isCopied && (pid !== undefined || (!isContainer && unit !== undefined))
}

function writeCommand(step: Steps[number], manager: KeepalivedManager): string | undefined {
  if (typeof step === 'string') return step
  if (step.wants === undefined) return step.usual
  const { isContainer, pid, config, folder } = manager
  if (step.wants === 'log') return showLog(step, manager)
  if (step.wants === 'search') return folder === undefined ? step.usual : `${step.grep} ${quoteWord(folder)}`
  if (step.wants === 'lint') return config === undefined ? step.usual : `${step.usual} ${quoteWord(config)}`
  if (step.wants === 'files')
    return isContainer && pid !== undefined ? runInside(pid, step.usual) : step.usual
  return writeControlCommand(step.wants === 'reload' && !canReload(manager) ? 'restart' : step.wants, manager)
}

/** Instructions in place of commands, for a container whose engine is unknown. */
const inWords = {
  start: 'start the container of keepalived',
  stop: 'stop the container of keepalived',
  restart: 'restart the container of keepalived',
  reload: 'restart the container of keepalived',
  status: 'check the container of keepalived',
  cat: 'see how its container is started',
  log: 'read the log of its container',
}

const listContainers = 'crictl ps -a --name keepalived'

/**
 * Returns the command that does what this verb of systemctl does, or undefined if none is known. `words` is the command line
 * of a keepalived without a unit or a container. `unstarted` says why its unit does not start at boot.
 */
function writeControlCommand(
  step: SystemctlVerb,
  { isContainer, unit, engine, id, pid, words, unstarted }: KeepalivedManager,
): string | undefined {
  if (step === 'reload' && pid !== undefined && (isContainer || unit === undefined)) return `kill -HUP ${pid}`
  const isInspection = step === 'status' || step === 'cat'
  if (unit !== undefined && step === 'start') return commandToStart(unit.replace(/\.service$/, ''), unstarted)
  if (unit !== undefined) return `systemctl ${step} ${nameUnit(unit)}`
  if (words !== undefined) {
    const start = words.map(quoteWord).join(' ')
    if (isInspection) return 'ps -C keepalived -o pid,args'
    if (step === 'stop') return pid === undefined ? undefined : `kill ${pid}`
    // A restart waits for the old process, because keepalived refuses to start while that has its pid files.
    return step === 'start' || pid === undefined
      ? start
      : `kill ${pid}; tail --pid=${pid} -f /dev/null; ${start}`
  }
  if (engine === 'cri')
    return step === 'restart' && id !== undefined ? `crictl stop ${shorten(id)}` : listContainers
  if (engine === undefined || id === undefined) return undefined
  if (step === 'status') return `${engine} ps -a --filter id=${shorten(id)}`
  return `${engine} ${isInspection ? 'inspect' : step} ${shorten(id)}`
}

function showLog({ options }: DaemonStep & { wants: 'log' }, manager: KeepalivedManager): string | undefined {
  const { isContainer, unit, engine, id, instance, logNamespace } = manager
  const namespace = logNamespace === undefined ? '' : ` --namespace=+${logNamespace}`
  if (unit !== undefined) return `journalctl${namespace} -u ${nameUnit(unit)} ${options}`
  if (!isContainer) {
    const tags = ['', '_vrrp', '_healthcheckers'].map(each => quoteWord(`Keepalived${each}_${instance}`))
    return `journalctl ${instance === undefined ? '-u keepalived' : `-t ${tags.join(' -t ')}`} ${options}`
  }
  if (engine === undefined || id === undefined) return undefined
  // No output may contain a pipe, so grep cannot select the lines.
  return `${engine === 'cri' ? 'crictl' : engine} logs --tail 100 ${shorten(id)}`
}

function nameUnit(unit: string): string {
  return quoteWord(unit.replace(/\.service$/, ''))
}

function shorten(id: string): string {
  return quoteWord(id.slice(0, 12))
}
