/** Renders the template by which the CheckCommands of Icinga 2 use `lvs-checks serve` instead of starting a plugin. */

import { icingaString } from '@lvs/objects/write'
import {
  certificateName,
  icingaUser,
  offerDirectory,
  runDirectory,
  unreachableOutput,
} from '../../serve/options.ts'
import { catchUpLines } from './icinga2-zone.ts'

/**
 * The custom variable in which a numbered service names its main service, Clients or Redundancy.
 * A numbered service only notifies about a new problem during an alarm of its main service.
 */
export const mainServiceVariable: string = 'lvs_main_service'

/**
 * Renders the template for the CheckCommands.
 * Before each check, it chooses ifw-api if `lvs-checks serve` has published its offer file, and otherwise the plugin.
 * A master always resolves the macros as for the plugin, so each agent chooses for itself.
 * In `choose`, `args[at]` are the resolved macros, which are null for a local check, and `args[at + 1]` says whether to use them.
 * `choose` tests in this order: a node that has missed results of its zone skips the check; a numbered service answers with
 * `dummy` while it and its main service are OK, and else runs the plugin; any other check uses the API if `canSend` allows it.
 */
export function renderServeTemplate(name: string): string {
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
