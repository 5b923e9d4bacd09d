import { expandCommand, listAssignments, parseEnvironmentFile } from '#system/parse/service-unit.ts'
import { findValue, isYes, type SystemdEntry, selectEntries } from '../parse/lines.ts'
import { allHold, type BootCall, type BootCommandStatus, type Programs } from './call.ts'
import type { BootOrigin, Obstacle } from './effect.ts'
import type { SystemdUnit } from './units.ts'

export const usualPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

/** Matches settings that may prevent a start at boot: ExecCondition, and commands that need a file in /run or /tmp. */
const mayPreventStart =
  /^Service\.(?:ExecCondition=|(?:ExecStartPre=(?!-|\S*(?:mkdir|rm) ).*|ExecStart=)\/(?:run|tmp)\/)/

const fileTests: Readonly<Record<string, string>> = {
  PathExists: '-e',
  PathIsDirectory: '-d',
  FileNotEmpty: '-s',
  FileIsExecutable: '-x',
}

/**
 * Records what a unit or an init script does when it starts, as effects in `programs`. It runs nothing.
 * `isSure` means that the boot certainly gets there, and an `obstacle` says why it does not. A status of undefined is unknown.
 * `depth` counts the scripts and units that have led here, and ends a recursion.
 */
export async function startUnit(
  name: string,
  from: BootOrigin & { depth: number },
  programs: Programs,
): Promise<void> {
  const { services, effects } = programs
  const unit = from.depth > 8 ? undefined : await services.load(name)
  const environment = new Map([['PATH', usualPath]])
  if (unit === undefined) {
    const path = services.findInitScript(name)
    if (path === undefined) return
    const status: BootCommandStatus = await programs.run(
      [path, 'start'],
      { ...from, environment, depth: from.depth + 1 },
      'kernel',
    )
    const isSure: boolean = from.isSure && status !== false && !services.hasFailed(name)
    return effects.add([{ kind: 'service', name }], { ...from, place: path, isSure })
  }
  if (unit.isMasked) return
  const holds: BootCommandStatus = await checkConditions(unit, programs)
  const hasVariables: BootCommandStatus = await readEnvironment(unit, environment, programs)
  const isSkipped: boolean = unit.isInvalid || holds === false || hasVariables === false
  const skipped: Obstacle | undefined = isSkipped ? { reason: 'skipped', name } : undefined
  const origin: BootOrigin = {
    task: from.task,
    place: unit.path,
    isSure: from.isSure && (holds === true || isSkipped),
    obstacle: from.obstacle ?? skipped,
  }
  const call: BootCall = {
    ...origin,
    isSure: origin.isSure && unit.isPlain,
    environment,
    depth: from.depth + 1,
  }
  const first: number = effects.all.length
  const status: BootCommandStatus = await runCommands(
    unit,
    ['ExecCondition', 'ExecStartPre', 'ExecStart', 'ExecStartPost'],
    call,
    programs,
  )
  const [remains, type] = ['RemainAfterExit', 'Type'].map(key => findValue(unit.entries, `Service.${key}`))
  // Without RemainAfterExit, systemd runs the stop commands as soon as the program has ended. They may undo its work.
  const stops = isYes(remains) ? (status ? [] : ['ExecStopPost']) : ['ExecStop', 'ExecStopPost']
  if (type !== 'notify') await runCommands(unit, stops, { ...call, isSure: false }, programs)
  const hasCondition: boolean = unit.entries.some(
    ({ key, value, place }) => place.startsWith('/etc/') && mayPreventStart.test(`${key}=${value}`),
  )
  effects.add([{ kind: 'service', name }], {
    ...origin,
    isSure: origin.isSure && status !== false && !hasCondition,
  })
  // If the unit or one that it requires has failed in this boot, all that it adds gets the obstacle `failed`.
  if (![name, ...unit.requires].some(each => services.hasFailed(each))) return
  for (const [at, each] of effects.all.slice(first).entries())
    if (!each.isUndone)
      effects.all[first + at] = { ...each, obstacle: each.obstacle ?? { reason: 'failed', name } }
}

async function runCommands(
  unit: SystemdUnit,
  keys: readonly string[],
  call: BootCall,
  programs: Programs,
): Promise<BootCommandStatus> {
  const isOneshot: boolean = findValue(unit.entries, 'Service.Type') === 'oneshot'
  let all: BootCommandStatus = true
  for (const { key, value, place } of keys.flatMap(key => selectEntries(unit.entries, `Service.${key}`))) {
    const [, signs = '', line = ''] = /^([-@:+!]*)(.*)/.exec(value) ?? []
    // The prefixes @ and :, specifiers, escapes and $$ change the command in ways that are not simulated.
    const isSure: boolean = call.isSure && all === true && !/[@:]/.test(signs) && !/[%\\]|\$\$/.test(line)
    const status: BootCommandStatus = await programs.run(
      expandCommand(line, call.environment),
      { ...call, place, isSure },
      'kernel',
    )
    if (signs.includes('-') || (status === undefined && key === 'Service.ExecStart' && !isOneshot)) continue
    if (status === false) return false
    all &&= status
  }
  return all
}

async function readEnvironment(
  { entries }: SystemdUnit,
  environment: Map<string, string>,
  programs: Programs,
): Promise<BootCommandStatus> {
  for (const { value } of selectEntries(entries, 'Service.Environment'))
    for (const [name, text] of expandCommand(value, new Map()).flatMap(listAssignments))
      environment.set(name, text)
  for (const { value } of selectEntries(entries, 'Service.EnvironmentFile')) {
    if ((await programs.testFile('-e', value)) === false) return false
    const text = await programs.files.read(value.replace(/^-/, ''))
    for (const [name, each] of parseEnvironmentFile(text ?? '')) environment.set(name, each)
  }
  return true
}

async function checkConditions(unit: SystemdUnit, programs: Programs): Promise<BootCommandStatus> {
  const conditions: SystemdEntry[] = unit.entries.filter(({ key }) => /^Unit\.(?:Condition|Assert)/.test(key))
  const results: BootCommandStatus[] = []
  for (const { key, value } of conditions) {
    const test = fileTests[key.replace(/^Unit\.(?:Condition|Assert)/, '')]
    const holds = test && !value.startsWith('|') && (await programs.testFile(test, value.replace(/^!/, '')))
    if (key === 'Unit.ConditionCapability' && value === 'CAP_NET_ADMIN') continue
    // For a condition that is no plain file test, the result of the last boot counts.
    if (test === undefined || value.startsWith('|'))
      results.push(programs.services.hasMetConditions(unit.name) || undefined)
    else results.push(typeof holds === 'boolean' ? holds !== value.startsWith('!') : undefined)
  }
  const directory = findValue(unit.entries, 'Service.WorkingDirectory')
  if (directory?.startsWith('/') && (await programs.testFile('-d', directory)) === false) return false
  for (const name of unit.requires) {
    if (name.endsWith('.device')) results.push(undefined)
    else if (name.endsWith('.service')) {
      const required = await programs.services.explain(name)
      results.push(required !== undefined && required.obstacle?.reason !== 'masked')
    }
  }
  return allHold(results)
}
