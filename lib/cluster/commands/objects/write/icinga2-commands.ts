/** Renders the CheckCommands of Icinga 2 from the option tables of the checks. */

import type { AnyMode, Check } from '@lvs/checks/runtime'
import { modeWordsOf } from '@lvs/objects/plan'
import {
  addressOption,
  describeCommand,
  icingaCommandName,
  icingaString,
  icingaValueVariable,
  icingaVariable,
  macroFree,
} from '@lvs/objects/write'
import type { Option, OptionTable } from '@lvs/plugin'
import { commonOptionsBeside, helpOf } from '@lvs/plugin/runner'
import { renderServeTemplate } from './icinga2-serve.ts'

/** Options that make no sense for a monitoring system. */
const omittedOptions = ['output', 'version', 'help', 'agent', 'service-of']
const serveTemplate = 'lvs_serve'

/** The custom variables for --service-of: its value, and whether the check gets it. */
const [serviceHost, isMisplaced] = ['lvs_service_host', 'lvs_service_is_misplaced']
export const aboutServiceOf: string =
  'The host of a service that may run on another one. The check then is UNKNOWN.'
export const hostOfService: string = 'macro("$address$") || macro("$address6$") || macro("$host.name$")'

/**
 * Returns an expression of Icinga that is true if a service may examine another machine than its host, as it does without
 * a command_endpoint. Only then the check gets --service-of, which an older agent would refuse.
 * @param hostname the variable that turns the command into a host check. A service inherits it from its host.
 * The test is true if the service only inherits this variable, or if nothing sets it and the service runs on another node.
 */
export function testMisplaced(hostname?: string): string {
  const isElsewhere: string = '!macro("$service.command_endpoint$") && macro("$host.name$") != NodeName'
  const inherits: string = `macro("$host.vars.${hostname}$") && !macro("$service.vars.${hostname}$")`
  const test: string = hostname ? `(${inherits} || !macro("$${hostname}$") && ${isElsewhere})` : isElsewhere
  return `bool(macro("$service.name$") && ${test})`
}

/**
 * Renders an Icinga 2 CheckCommand for each mode of each check.
 * Every option is an argument with a custom variable, which is named after the command.
 * They need Icinga 2.13, and `include <plugins>` before them, as in Debian's icinga2.conf.
 * @param nameOf changes the usual name of a command, but not those of its variables
 */
export function renderIcingaCommands(checks: readonly Check[], nameOf = (name: string) => name): string {
  const commands = checks.flatMap(check => check.modes.map(mode => renderCommand(check, mode, nameOf)))
  return [renderServeTemplate(nameOf(serveTemplate)), ...commands].join('\n')
}

/**
 * Renders the commands and variables of `renderIcingaCommands` in the style of Icinga's template library.
 * They always start the plugin.
 */
export function renderPlainIcingaCommands(checks: readonly Check[]): string {
  const commands = checks.flatMap(check => check.modes.map(mode => renderCommand(check, mode)))
  return `// Icinga skips this file if the package has defined the same commands.\n${unlessPackaged(`\n${commands.join('\n')}`)}`
}

/** Wraps commands in a condition. The commands of the package come with the template for `serve`, so that reveals them. */
function unlessPackaged(commands: string): string {
  return `if (!get_templates(CheckCommand).any(each => each.name == ${icingaString(serveTemplate)})) {\n${commands}}\n`
}

/**
 * Renders the CheckCommand of one mode.
 * @param nameOf gives the names of the command and of the template for `lvs-checks serve`. Without it, the command is plain
 */
function renderCommand(check: Check, mode: AnyMode, nameOf?: (name: string) => string): string {
  const name: string = icingaCommandName(check, mode.flag)
  const flags: string[] = modeWordsOf(check, mode).map(icingaString)
  const words = [`PluginDir + ${icingaString(`/${check.name}`)}`, ...flags]
  const table: OptionTable = { ...mode.options, ...commonOptionsBeside([mode]) }
  const options = Object.entries(table).filter(([name]) => !omittedOptions.includes(name))
  const variableOf = (name: string): string => icingaVariable(check, mode.flag, name)
  // Only these checks use the address of their host. The others examine the machine that they run on.
  const address = check.name.startsWith('check_vip_') ? addressOption(mode.options) : undefined
  // With --service-of, a check of the local machine is UNKNOWN if its service belongs to another host.
  const hasServiceOf: boolean = 'service-of' in mode.options
  const serviceOfLines: string[] = [`value = ${macro(serviceHost)}`, `set_if = ${macro(isMisplaced)}`]
  // The same arguments for ifw-api, the built-in command with which Icinga asks `lvs-checks serve` instead of starting a plugin.
  const apiLines: string[] = [
    '',
    `  vars.ifw_api_command = ${icingaString(check.name)}`,
    '  vars.ifw_api_arguments = {',
    ...flags.map(flag => `    ${flag} = { set_if = true }`),
    ...options.flatMap(([name, option]) => renderApiArgument(name, option, variableOf(name))),
    ...(hasServiceOf ? [`    "--service-of" = { ${serviceOfLines.join('; ')} }`] : []),
    '  }',
  ]
  return [
    ...describeCommand(check, mode, address !== undefined).map(line => `// ${line}.`),
    `object CheckCommand ${icingaString(nameOf?.(name) ?? name)} {`,
    `  import ${icingaString(nameOf?.(serveTemplate) ?? 'plugin-check-command')}`,
    ...(address === undefined ? [] : ['  import "ipv4-or-ipv6"']),
    '',
    `  command = [ ${words.join(', ')} ]`,
    // Longer than the default of -t, so that the check itself can report what took too long.
    '  timeout = 1m',
    '  arguments = {',
    ...options.flatMap(([name, option]) => renderArgument(name, option, variableOf(name))),
    ...(hasServiceOf ? argument('--service-of', aboutServiceOf, ...serviceOfLines) : []),
    '  }',
    ...(hasServiceOf
      ? [
          `  vars.${serviceHost} = {{ ${hostOfService} }}`,
          // A mode with `hostCheckLimit` only probes a host from outside if it gets --hostname.
          `  vars.${isMisplaced} = {{ ${testMisplaced(mode.hostCheckLimit && variableOf('hostname'))} }}`,
        ]
      : []),
    ...(nameOf === undefined ? [] : apiLines),
    ...(address === undefined ? [] : ['', `  vars.${variableOf(address)} = "$check_address$"`]),
    '}',
    '',
  ].join('\n')
}

const macro = (variable: string): string => icingaString(`$${variable}$`)

/**
 * Renders an option as arguments of a CheckCommand. The type `maybe` has an optional value, so it gets two: `--ssl` and `--ssl=`.
 */
function renderArgument(name: string, option: Option, variable: string): string[] {
  const about = describe(name, option)
  const variableMacro = macro(variable)
  if (option.type === 'flag' || option.type === 'count')
    return argument(`--${name}`, about, `set_if = ${variableMacro}`)
  if (option.type === 'single') return argument(`--${name}`, about, `value = ${variableMacro}`)
  if (option.type === 'many')
    return argument(`--${name}`, about, `value = ${variableMacro}`, 'repeat_key = true')
  const value = icingaValueVariable(variable, option)
  return [
    // Without this condition, the option would be there twice. From Icinga 2.14 on, `separator` could replace it.
    ...argument(`--${name}`, about, `set_if = {{ macro(${variableMacro}) && !macro(${macro(value)}) }}`),
    ...argument(
      `--${name}=`,
      `${about} This is its value: ${option.kind.placeholder}.`,
      `value = ${icingaString(`--${name}=$${value}$`)}`,
      'skip_key = true',
    ),
  ]
}

/**
 * Renders an option as an argument for ifw-api, which accepts no functions.
 * `lvs-checks serve` ignores `--ssl` if it gets `--ssl=` too.
 */
function renderApiArgument(name: string, option: Option, variable: string): string[] {
  const line = (key: string, value: string) => `    ${icingaString(key)} = ${value}`
  if (option.type === 'single' || option.type === 'many') return [line(`--${name}`, macro(variable))]
  const flag = line(`--${name}`, `{ set_if = ${macro(variable)} }`)
  return option.type === 'maybe'
    ? [flag, line(`--${name}=`, macro(icingaValueVariable(variable, option)))]
    : [flag]
}

function argument(key: string, about: string, ...lines: readonly string[]): string[] {
  const description = `description = ${icingaString(macroFree(about))}`
  return [`    ${icingaString(key)} = {`, ...[...lines, description].map(line => `      ${line}`), '    }']
}

function describe(name: string, option: Option): string {
  return [
    helpOf(option).replace(/ Repeatable\.$/, ' Repeatable: use an array.'),
    ...(option.secret === true ? ['This is a secret: whoever can see the object can read it.'] : []),
    ...(name === 'timeout' ? ['Icinga stops the check after a minute, or after check_timeout.'] : []),
  ].join(' ')
}
