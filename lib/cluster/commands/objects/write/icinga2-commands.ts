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
import {
  certificateName,
  icingaUser,
  offerDirectory,
  runDirectory,
  unreachableOutput,
} from '../../serve/options.ts'
import { catchUpLines } from './icinga2-zone.ts'

/** Options that make no sense for a monitoring system. */
const omittedOptions = ['output', 'version', 'help', 'agent', 'service-of']
const serveTemplate = 'lvs_serve'
/**
 * The custom variable in which a numbered service names its main service, Clients or Redundancy.
 * A numbered service only notifies about a new problem during an alarm of its main service.
 */
export const mainServiceVariable: string = 'lvs_main_service'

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

/**
 * Renders the template for the CheckCommands.
 * Before each check, it chooses ifw-api if `lvs-checks serve` has published its offer file, and otherwise the plugin.
 * A master always resolves the macros as for the plugin, so each agent chooses for itself.
 * In `choose`, `args[at]` are the resolved macros, which are null for a local check, and `args[at + 1]` says whether to use them.
 * `choose` tests in this order: a node that has missed results of its zone skips the check; a numbered service answers with
 * `dummy` while it and its main service are OK, and else runs the plugin; any other check uses the API if `canSend` allows it.
 */
function renderServeTemplate(name: string): string {
  return `// While \`lvs-checks serve\` runs on this host, Icinga 2.14 and later start no process for these checks.
globals.LvsServeWatch = { sent = { time = 0 }, failed = { time = 0 } }
template CheckCommand ${icingaString(name)} {
  import "plugin-check-command"

  if (get_templates(CheckCommand).any(each => each.name == "ifw-api-check-command")) {
    var plugin = execute

    ${catchUpLines}

    import "dummy-check-command"
    var dummy = execute

    import "ifw-api"
    var api = execute
    var checkCommand = this

    // The name of this file is the password, and begins with the port.
    var offers = (globals.LvsServeFolder || ${icingaString(runDirectory)}) + ${icingaString(`/${offerDirectory}`)}
    var latest = { offer = "" }
    var findOffer = function() use(offers, latest) {
      // Icinga 2.14 crashes if glob fails, even inside try. The dot only exists if Icinga may enter the directory.
      if (!path_exists(offers + "/.")) { return "" }
      var offer = ""
      try { offer = glob(offers + "/*", GlobFile).map(basename).join("") } except { return "" }
      // The process still answers for a moment after it has removed the file.
      if (offer) { latest.offer = offer }
      return offer
    }
    vars.ifw_api_host = "127.0.0.1"
    vars.ifw_api_port = function() use(latest) { latest.offer.split("-")[0] }
    vars.ifw_api_expected_san = ${icingaString(certificateName)}
    vars.ifw_api_username = ${icingaString(icingaUser)}
    vars.ifw_api_password = function() use(latest) { latest.offer }

    // SELinux or a firewall may keep Icinga from the port. So all commands watch one result at a time.
    // After a failed connection, they run the plugin for an hour, or until the process starts again.
    var canSend = function(offer, result) {
      if (!offer) { return false }
      var watch = globals.LvsServeWatch
      var sent = watch.sent
      var output = sent.result.output
      if (output && regex(${icingaString(unreachableOutput.source)}, output)) {
        watch.failed = sent
        watch.sent = { time = 0 }
        log(LogWarning, "lvs-checks", "The checks run without lvs-checks serve: " + output)
      }
      if (watch.failed.offer == offer && get_time() < watch.failed.time + 1h) { return false }
      if (output || get_time() > sent.time + 5m) { watch.sent = { offer = offer, result = result, time = get_time() } }
      return true
    }

    var choose = function(args) use(plugin, dummy, api, checkCommand, findOffer, canSend, skipIfBehind) {
      var at = args.len() - 2
      if (args[at] == null && skipIfBehind(args)) { return }
      // A numbered service has no retry, so it would notify if the process hangs or dies. It needs no check without an alarm.
      var service = args[0]
      var main = service.vars.${mainServiceVariable}
      if (main) {
        var isCalm = args[at] == null && service.state == 0 && get_service(service.host_name, main).state == 0
        if (isCalm) { return dummy.callv(null, args) }
        return plugin.callv(null, args)
      }
      var isOnlyResolving = args[at] != null && !args[at + 1]
      if (isOnlyResolving || !canSend(findOffer(), args[1])) { return plugin.callv(null, args) }
      if (args[at + 1]) { args[at] = checkCommand.vars + args[at] }
      return api.callv(null, args)
    }
    // Icinga 2.15 has added the producer.
    if (api.arguments.len() == 4) {
      execute = function(checkable, result, macros, useMacros) use(choose) {
        choose([ checkable, result, macros, useMacros ])
      }
    } else {
      execute = function(checkable, result, producer, macros, useMacros) use(choose) {
        choose([ checkable, result, producer, macros, useMacros ])
      }
    }
  }
}
`
}
