/** Reads the definitions in a file of the six checks, which the user may have edited, so that two files can be compared. */

import { basename } from 'node:path'
import { type CheckCall, type Checks, modeOf, readCall } from '@lvs/objects/plan'
import { icingaCommandName, icingaVariable } from '@lvs/objects/write'
import { commonOptions } from '@lvs/plugin/runner'
import { splitWords } from '@lvs/plugin/text'
import { parseNrpeConfig } from '#agent/nrpe-config.ts'
import type { Format } from '../files.ts'

/** An object of Nagios or Icinga 2, or a command of NRPE. A service of several hosts is one definition for each. */
export interface Definition {
  /** In lower case: `host`, `service`, `template`, `command`. */
  readonly type: string
  readonly name: string
  /** The host of a service, or of a command of NRPE. */
  readonly host?: string
  /** The directives, without those that select the hosts or make up `call`. */
  readonly values: Readonly<Record<string, string>>
  readonly call?: CheckCall
  /** The command of NRPE that a service calls. */
  readonly command?: string
}

/** Reads the commands in the NRPE file of a host. One that runs no known check has its whole line as `command_line`. */
export function readNrpeDefinitions(text: string, host: string, checks: Checks): Definition[] {
  return Object.entries(parseNrpeConfig(text).commands).map(([name, line]) => {
    const call: CheckCall | undefined = findCall(line, checks)
    return {
      type: 'command',
      name,
      host,
      call,
      values: call ? {} : Object.fromEntries([['command_line', line]]),
    }
  })
}

/** Returns undefined unless the line runs one of the checks with options that it knows. */
function findCall(line: string, checks: Checks): CheckCall | undefined {
  const words: string[] = splitWords(line)
  const at: number = words.findIndex(word => checks.has(basename(word)))
  const check = checks.get(basename(words[at] ?? ''))
  try {
    return check && readCall(check, words.slice(at + 1))
  } catch (error) {
    if (error instanceof RangeError) return undefined
    throw error
  }
}

/** Reads the objects of Nagios or Icinga 2. */
export function readDefinitions(text: string, format: Format, checks: Checks): Definition[] {
  return (format === 'icinga2' ? readIcingaDefinitions : readNagiosDefinitions)(text, checks)
}

/**
 * Reads each `define TYPE { … }`. One with a `name` is a template. For a service, it resolves the host groups, and expands
 * `check_command NAME!ARG` with the command line of NAME, to find the NRPE command or the call of a check.
 */
function readNagiosDefinitions(text: string, checks: Checks): Definition[] {
  const withoutComments: string = text.replace(/^[ \t]*#.*|(?<!\\);.*/gm, '')
  const blocks = [...withoutComments.matchAll(/^[ \t]*define[ \t]+(\w+)\s*\{(.*?)^[ \t]*\}/gms)].map(
    ([, type = '', body = '']) => ({ type, values: readValues(body, /^[ \t]*(\w+)[ \t]+(.*)$/gm) }),
  )
  // Maps the name of each object of a type to one of its directives.
  const indexValue = (type: string, directive: string): Map<string | undefined, string | undefined> =>
    new Map(
      blocks.flatMap(each =>
        each.type === type ? [[each.values[`${type}_name`], each.values[directive]]] : [],
      ),
    )
  const [members, commandLines] = [indexValue('hostgroup', 'members'), indexValue('command', 'command_line')]
  const split = (list: string = ''): string[] => list.match(/[^\s,]+/g) ?? []
  return blocks.flatMap(({ type, values: directives }): Definition[] => {
    if (directives.name !== undefined)
      return [{ type: 'template', name: directives.name, values: directives }]
    if (type !== 'service') return [{ type, name: directives[`${type}_name`] ?? '', values: directives }]
    const {
      host_name: hosts,
      hostgroup_name: groups,
      service_description: name = '',
      ...withCommand
    } = directives
    const { check_command: checkCommand = '', ...withoutCommand } = withCommand
    // Nagios escapes ! and ; with a backslash, and writes $ as $$.
    const [, commandName, firstArgument = ''] =
      /^([^!]*)!?(.*)$/.exec(checkCommand.replace(/\\([!;])/g, '$1')) ?? []
    const line: string = (commandLines.get(commandName) ?? '').replace('$ARG1$', () =>
      firstArgument.replaceAll('$$', '$'),
    )
    const command: string | undefined = line.includes('check_nrpe')
      ? /-c +'?([^\s']+)/.exec(line)?.[1]
      : undefined
    const call: CheckCall | undefined = command === undefined ? findCall(line, checks) : undefined
    // A check_command that was not understood stays among the values, so that it is still compared as text.
    const values = (call ?? command) === undefined ? withCommand : withoutCommand
    return [...split(hosts), ...split(groups).flatMap(group => split(members.get(group)))].map(host => ({
      type,
      name,
      host,
      values,
      call,
      command,
    }))
  })
}

/**
 * Reads each `object`, `apply` and `template` whose closing brace begins a line. A CheckCommand gets the type `command`.
 * The hosts of a service are the strings in its `host_name` or `assign where`. With `host.groups`, these name host groups.
 */
function readIcingaDefinitions(text: string, checks: Checks): Definition[] {
  const withoutComments: string = text.replace(/^[ \t]*(?:(?:\/\/|#).*|\/\*[\s\S]*?\*\/)/gm, '')
  const blocks = [
    ...withoutComments.matchAll(/^(object|apply|template) (\w+) "([^"\n]*)"[^{\n]*\{(.*?)^\}/gms),
  ].map(([, keyword, type = '', name = '', body = '']) => ({
    type: keyword === 'template' ? keyword : type.toLowerCase().replace('check', ''),
    name,
    values: {
      ...readValues(body, /^[ \t]*([\w."[\]]+|assign where)[ \t]*(?:\+?=|(?<=where))(.*)$/gm),
      import: body.match(/(?<=^[ \t]*import +)".*"/gm)?.join(', ') ?? '',
    } as Record<string, string>,
  }))
  const groups = new Map(
    blocks.flatMap(({ type, name, values }) => (type === 'hostgroup' ? [[name, values]] : [])),
  )
  return blocks.flatMap((block): Definition[] => {
    if (block.type !== 'service') return [block]
    const {
      'assign where': where = '',
      host_name: host,
      'vars.nrpe_command': command,
      ...otherValues
    } = block.values
    const hosts: string[] = listStrings(host ?? where).flatMap(each =>
      where.includes('host.groups') ? listStrings(groups.get(each)?.['assign where']) : each,
    )
    const service = { ...block, ...separateCall(otherValues, checks), command: listStrings(command)[0] }
    return hosts.map(each => ({ ...service, host: each }))
  })
}

/**
 * Moves the custom variables of a check from the values to the options of a call. `false` is an option that is not set,
 * `true` a flag, and an array a repeated option. For an unknown check_command, it returns all values and no call.
 */
function separateCall(all: Definition['values'], checks: Checks): Pick<Definition, 'values' | 'call'> {
  const [name] = listStrings(all.check_command)
  for (const check of checks.values()) {
    const mode = check.modes.find(({ flag }) => icingaCommandName(check, flag) === name)
    if (mode === undefined) continue
    const values: Record<string, string> = { ...all }
    const options = Object.keys({ ...commonOptions, ...modeOf(check, mode.flag).options }).flatMap(option => {
      const variable = `vars.${icingaVariable(check, mode.flag, option)}`
      const text: string | undefined = values[variable]
      delete values[variable]
      if (text === undefined || text === 'false') return []
      return [
        [
          option,
          text === 'true' || (text.startsWith('[') ? listStrings(text) : (listStrings(text)[0] ?? text)),
        ],
      ]
    })
    return { values, call: { check: check.name, mode: mode.flag, options: Object.fromEntries(options) } }
  }
  return { values: all }
}

/** Returns the directives in a block. The two groups of `directive` match a name and its value. */
function readValues(body: string, directive: RegExp): Record<string, string> {
  return Object.fromEntries([...body.matchAll(directive)].map(([, name, value = '']) => [name, value.trim()]))
}

/** Lists the string literals in an expression of Icinga 2, without their escapes: `\"`, `\\` and `$$`. */
export function listStrings(expression: string = ''): string[] {
  return [...expression.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, text = '']) =>
    text.replace(/\\(["\\])|\$(\$)/g, '$1$2'),
  )
}
