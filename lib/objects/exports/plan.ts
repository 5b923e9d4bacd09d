/** `@lvs/objects/plan` decides which check runs where, with which options. */

export { listAllServers } from '../config/all-servers.ts'
export { hideInChecker, type KnownChecker, toPublicHost } from '../config/public-checker.ts'
export { flow } from '../plan/advice.ts'
export { systemOf } from '../plan/agent-system.ts'
export {
  type CheckCall,
  type Checks,
  checkOf,
  commandOf,
  dropSwitchedOff,
  modeOf,
  modeWordsOf,
  optionWordsOf,
  readCall,
  valuesOf,
  wordsOf,
  writeCall,
  writeOption,
  writeOptions,
} from '../plan/call.ts'
export { type ConfiguredService, listVirtualServices, serversOf } from '../plan/configured-services.ts'
export { addDirectRequests, chooseDirectRequests } from '../plan/direct-requests.ts'
export { callOfDescription, optionsOfFile, optionsOfTakeover } from '../plan/director-calls.ts'
export {
  type ConfigCopy,
  type DirectorInput,
  type FloatingAddress,
  hasOnlyCopies,
  listFloating,
  listOwnVips,
  listPathParts,
  type NamedDirector,
  nameDirectors,
  vipsOf,
} from '../plan/directors.ts'
export {
  findWhyUnasked,
  isDnsOrUdpCall,
  keyOfCall,
  protocolOf,
  suggestRequest,
  usesUdp,
  whyUnasked,
} from '../plan/dns-udp-calls.ts'
export { firewallReaders, withFirewall } from '../plan/firewall.ts'
export { agentServices } from '../plan/host-services.ts'
export { listRealServers, listVips, type RealServerHost } from '../plan/hosts.ts'
export { toLocalService } from '../plan/local-services.ts'
export { completeService, makePlan, nameClusterHost } from '../plan/make-plan.ts'
export { refuseUnknownPreferences, refuseUnknownScripts } from '../plan/mismatches.ts'
export { objectName } from '../plan/object-names.ts'
export { findHostName, findOffer } from '../plan/offer.ts'
export { writeDirector } from '../plan/owners.ts'
export type { Advice, Plan, PlanHost, PlanService } from '../plan/plan.ts'
export { isSecretOption } from '../plan/secret-options.ts'
export { planSixChecks, type SixChecksPlan, tableCommand } from '../plan/six-checks.ts'
export { callOverTcp, callService, endpointOf } from '../plan/virtual-services.ts'
