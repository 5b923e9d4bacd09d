import { certificateName, icingaUser, offerFolder, runFolder } from '../../serve/options.ts'
import { icingaString } from './escape.ts'

/**
 * A template for the CheckCommands. It chooses before each check: ifw-api while `lvs-checks serve` makes its offer, otherwise
 * the plugin. A master always resolves the macros as for the plugin, so each agent chooses for itself.
 */
export function renderServeTemplate(name: string): string {
  return `// While \`lvs-checks serve\` runs on this host, Icinga 2.14 and later start no process for these checks.
template CheckCommand ${icingaString(name)} {
  import "plugin-check-command"

  if (get_templates(CheckCommand).any(each => each.name == "ifw-api-check-command")) {
    var plugin = execute
    import "ifw-api"
    var api = execute
    var checkCommand = this

    // The name of this file is the password, and begins with the port.
    var offers = (globals.LvsServeFolder || ${icingaString(runFolder)}) + ${icingaString(`/${offerFolder}`)}
    var latest = { offer = "" }
    var findOffer = function() use(offers, latest) {
      // Icinga 2.14 crashes if glob fails, even inside try. The dot only exists if Icinga may enter the folder.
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

    var choose = function(args) use(plugin, api, checkCommand, findOffer) {
      var at = args.len() - 2
      var isOnlyResolving = args[at] != null && !args[at + 1]
      if (isOnlyResolving || !findOffer()) { return plugin.callv(null, args) }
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
