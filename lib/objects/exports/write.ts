/** `@lvs/objects/write` formats a plan for Nagios, Icinga 2 and NRPE. */

export { describeCommand } from '../write/command-comment.ts'
export {
  icingaCommandName,
  icingaValueVariable,
  icingaVariable,
  ownCommandName,
} from '../write/command-names.ts'
export { icingaString, macroFree, nagiosArgument, nagiosText, nrpeLineBytes } from '../write/escape.ts'
export { renderClassicIcinga2 } from '../write/icinga2.ts'
export {
  renderAgentCall,
  renderIcingaCall,
  renderIcingaContacts,
  renderIcingaHosts,
  renderIcingaNotes,
  renderIcingaTemplates,
  renderParents,
  suppressingDependencyLines,
} from '../write/icinga2-objects.ts'
export { assign, literal, object } from '../write/icinga2-syntax.ts'
export { addMailContacts } from '../write/mail-contacts.ts'
export { renderClassicNagios } from '../write/nagios.ts'
export { addressOption, renderNagiosCommands } from '../write/nagios-commands.ts'
export {
  type Directives,
  define,
  listNotes,
  minutes,
  renderDependency,
  renderNagiosCall,
  renderNagiosContacts,
  renderNagiosHost,
  renderNagiosTemplates,
} from '../write/nagios-objects.ts'
export { allowedHosts, renderNrpe } from '../write/nrpe.ts'
export { nrpeCall } from '../write/nrpe-call.ts'
export { hasService, prefixOf } from '../write/share-services.ts'
