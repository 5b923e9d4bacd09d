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

function readNagiosDefinitions(text: string, checks: Checks): Definition[] {
  const bare: string = text.replace(/^[ \t]*#.*|(?<!\\);.*/gm, '')
  const blocks = [...bare.matchAll(/^[ \t]*define[ \t]+(\w+)\s*\{(.*?)^[ \t]*\}/gms)].map(
    ([, type = '', body = '']) => ({ type, values: readValues(body, /^[ \t]*(\w+)[ \t]+(.*)$/gm) }),
  )
  const indexValue = (type: string, directive: string): Map<string | undefined, string | undefined> =>
    new Map(
      blocks.flatMap(each =>
        each.type === type ? [[each.values[`${type}_name`], each.values[directive]]] : [],
      ),
    )
  const [members, lines] = [indexValue('hostgroup', 'members'), indexValue('command', 'command_line')]
  const split = (list: string = ''): string[] => list.match(/[^\s,]+/g) ?? []
  return blocks.flatMap(({ type, values: all }): Definition[] => {
    if (all.name !== undefined) return [{ type: 'template', name: all.name, values: all }]
    if (type !== 'service') return [{ type, name: all[`${type}_name`] ?? '', values: all }]
    const { host_name: hosts, hostgroup_name: groups, service_description: name = '', ...own } = all
    const { check_command: used = '', ...others } = own
    const [, commandName, words = ''] = /^([^!]*)!?(.*)$/.exec(used.replace(/\\([!;])/g, '$1')) ?? []
    const line: string = (lines.get(commandName) ?? '').replace('$ARG1$', () => words.replaceAll('$$', '$'))
    const command: string | undefined = line.includes('check_nrpe')
      ? /-c +'?([^\s']+)/.exec(line)?.[1]
      : undefined
    const call: CheckCall | undefined = command === undefined ? findCall(line, checks) : undefined
    const values = (call ?? command) === undefined ? own : others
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

function readIcingaDefinitions(text: string, checks: Checks): Definition[] {
  const bare: string = text.replace(/^[ \t]*(?:(?:\/\/|#).*|\/\*[\s\S]*?\*\/)/gm, '')
  const blocks = [...bare.matchAll(/^(object|apply|template) (\w+) "([^"\n]*)"[^{\n]*\{(.*?)^\}/gms)].map(
    ([, keyword, type = '', name = '', body = '']) => ({
      type: keyword === 'template' ? keyword : type.toLowerCase().replace('check', ''),
      name,
      values: {
        ...readValues(body, /^[ \t]*([\w."[\]]+|assign where)[ \t]*(?:\+?=|(?<=where))(.*)$/gm),
        import: body.match(/(?<=^[ \t]*import +)".*"/gm)?.join(', ') ?? '',
      } as Record<string, string>,
    }),
  )
  const groups = new Map(
    blocks.flatMap(({ type, name, values }) => (type === 'hostgroup' ? [[name, values]] : [])),
  )
  return blocks.flatMap((block): Definition[] => {
    if (block.type !== 'service') return [block]
    const { 'assign where': where = '', host_name: host, 'vars.nrpe_command': command, ...own } = block.values
    const hosts: string[] = listStrings(host ?? where).flatMap(each =>
      where.includes('host.groups') ? listStrings(groups.get(each)?.['assign where']) : each,
    )
    const service = { ...block, ...separateCall(own, checks), command: listStrings(command)[0] }
    return hosts.map(each => ({ ...service, host: each }))
  })
}

/** Converts the custom variables of a check into its options. */
function separateCall(all: Definition['values'], checks: Checks): Pick<Definition, 'values' | 'call'> {
  const [name] = listStrings(all.check_command)
  for (const check of checks.values()) {
    const found = check.modes.find(({ flag }) => icingaCommandName(check, flag) === name)
    if (found === undefined) continue
    const values: Record<string, string> = { ...all }
    const options = Object.keys({ ...commonOptions, ...modeOf(check, found.flag).options }).flatMap(
      option => {
        const variable = `vars.${icingaVariable(check, found.flag, option)}`
        const text: string | undefined = values[variable]
        delete values[variable]
        if (text === undefined || text === 'false') return []
        return [
          [
            option,
            text === 'true' || (text.startsWith('[') ? listStrings(text) : (listStrings(text)[0] ?? text)),
          ],
        ]
      },
    )
    return { values, call: { check: check.name, mode: found.flag, options: Object.fromEntries(options) } }
  }
  return { values: all }
}

function readValues(body: string, directive: RegExp): Record<string, string> {
  return Object.fromEntries([...body.matchAll(directive)].map(([, name, value = '']) => [name, value.trim()]))
}

/** Lists the string literals in an expression of Icinga 2. */
export function listStrings(expression: string = ''): string[] {
  return [...expression.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([, text = '']) =>
    text.replace(/\\(["\\])|\$(\$)/g, '$1$2'),
  )
}
