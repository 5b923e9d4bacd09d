import { type Action, elsewhere, look, spellAction } from '../core/action.ts'
import type { Finding } from '../core/finding.ts'
import { quoteWord } from '../core/shell-word.ts'
import { joinWords } from '../core/text.ts'
import type { Manager } from '../probe/host/keepalived-manager.ts'

/** The judges write their commands for keepalived.service. This rewrites them for a container or another unit. */
export function fitHints(finding: Finding, manager: Manager | undefined): Finding {
  if (manager === undefined) return finding
  const actions = finding.actions?.map(action => fitAction(action, manager))
  const children = finding.children.map(child => fitHints(child, manager))
  return { ...finding, ...(actions && { actions }), children }
}

/**
 * One action for each command that these directors need.
 * @param write the action for keepalived.service on some of them
 */
export function fitToDirectors(
  directors: readonly { readonly host: string; readonly manager?: Manager }[],
  write: (names: string, isAll: boolean) => Action,
): Action[] {
  const fit = (names: string, isAll: boolean, manager: Manager | undefined) =>
    manager === undefined ? write(names, isAll) : fitAction(write(names, isAll), manager)
  const groups = Map.groupBy(directors, ({ manager }) => spellAction(fit('', true, manager)))
  return [...groups.values()].map(group =>
    elsewhere(fit(joinWords(group.map(({ host }) => host)), groups.size === 1, group[0]?.manager)),
  )
}

/** A command for the files of the container with this process. */
export function runInside(pid: number | string, command: string): string {
  return `nsenter -t ${pid} -m -r ${command.includes('&&') ? `sh -c ${quoteWord(command)}` : command}`
}

type Verb = 'start' | 'stop' | 'restart' | 'reload' | 'status' | 'cat'

const ofService = /^systemctl (start|stop|restart|reload|status|cat) keepalived$/
const ofJournal = /^journalctl -u keepalived( .*)?$/
const aboutFiles = /^(?:ls -l|chmod|keepalived --version$)/
const inUsualFolder = /^(grep -r .*) \/etc\/keepalived$/

function fitAction(action: Action, manager: Manager): Action {
  if (action.command === undefined || action.isElsewhere) return action
  if (manager.isContainer && aboutFiles.test(action.command))
    return manager.pid === undefined
      ? { ...action, text: `${action.text}, in the container` }
      : { ...action, command: runInside(manager.pid, action.command) }
  const parts = action.command.split('; ')
  const verbs = parts.map(part => ofService.exec(part)?.[1] as Verb | undefined)
  if (manager.engine === 'cri' && parts.length === 1 && verbs[0] === 'start' && action.isSelfEvident)
    return look('Find out why the kubelet does not start it', listContainers)
  const fitted = parts.map((part, at) => {
    const verb = verbs[at]
    if (verb !== undefined) return control(verb === 'reload' && manager.isCopied ? 'restart' : verb, manager)
    if (part === 'check_keepalived_config' && manager.config !== undefined)
      return `${part} ${quoteWord(manager.config)}`
    const search = inUsualFolder.exec(part)?.[1]
    if (search !== undefined && manager.folder !== undefined) return `${search} ${quoteWord(manager.folder)}`
    const journal = ofJournal.exec(part)
    return journal === null ? part : showLog(journal[1] ?? '', manager)
  })
  const missing = fitted.indexOf(undefined)
  if (missing < 0) return { ...action, command: fitted.join('; ') }
  const words = inWords[verbs[missing] ?? 'log']
  const before = fitted.slice(0, missing).join('; ')
  if (before !== '') return { kind: action.kind, text: `Run this, then ${words}`, command: before }
  const text = action.isSelfEvident ? 'run' : action.text
  const sentence = /\brun$/i.test(text) ? text.replace(/run$/i, words) : `${text}: ${words}`
  return { kind: action.kind, text: sentence.charAt(0).toUpperCase() + sentence.slice(1) }
}

/** For a container whose engine is unknown. */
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

function control(verb: Verb, { isContainer, unit, engine, id, pid, words }: Manager): string | undefined {
  if (verb === 'reload' && pid !== undefined && (isContainer || unit === undefined)) return `kill -HUP ${pid}`
  const step = verb === 'reload' && (isContainer || unit === undefined) ? 'restart' : verb
  const isLook = step === 'status' || step === 'cat'
  if (unit !== undefined) return `systemctl ${step} ${nameUnit(unit)}`
  if (words !== undefined) {
    const start = words.map(quoteWord).join(' ')
    if (isLook) return 'ps -C keepalived -o pid,args'
    if (step === 'stop') return pid === undefined ? undefined : `kill ${pid}`
    // It refuses to start while the old one has its pid files.
    return step === 'start' || pid === undefined
      ? start
      : `kill ${pid}; tail --pid=${pid} -f /dev/null; ${start}`
  }
  if (engine === 'cri')
    return step === 'restart' && id !== undefined ? `crictl stop ${shorten(id)}` : listContainers
  if (engine === undefined || id === undefined) return undefined
  if (step === 'status') return `${engine} ps -a --filter id=${shorten(id)}`
  return `${engine} ${isLook ? 'inspect' : step} ${shorten(id)}`
}

/** @param options those of journalctl after the unit */
function showLog(
  options: string,
  { isContainer, unit, engine, id, instance, logNamespace }: Manager,
): string | undefined {
  const namespace = logNamespace === undefined ? '' : ` --namespace=+${logNamespace}`
  if (unit !== undefined) return `journalctl${namespace} -u ${nameUnit(unit)}${options}`
  if (!isContainer) {
    const tags = ['', '_vrrp', '_healthcheckers'].map(each => quoteWord(`Keepalived${each}_${instance}`))
    return `journalctl ${instance === undefined ? '-u keepalived' : `-t ${tags.join(' -t ')}`}${options}`
  }
  if (engine === undefined || id === undefined) return undefined
  const logs = `${engine === 'cri' ? 'crictl' : engine} logs`
  const pattern = / -g (\S+)/.exec(options)?.[1]
  return pattern === undefined
    ? `${logs} --tail 100 ${shorten(id)}`
    : `${logs} ${shorten(id)} 2>&1 | grep ${pattern}`
}

function nameUnit(unit: string): string {
  return quoteWord(unit.replace(/\.service$/, ''))
}

function shorten(id: string): string {
  return quoteWord(id.slice(0, 12))
}
