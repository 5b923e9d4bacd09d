/** `@lvs/host/network` reads interfaces, routes, neighbours, sockets and the counters of the kernel. */

export type { AdvertSender } from '../network/arp/advert.ts'
export type { ArpingRequest } from '../network/arp/arping.ts'
export { listenForAdverts } from '../network/arp/capture-adverts.ts'
export { parseMac, readVirtualMac } from '../network/arp/mac.ts'
export { probeArpQuickly, probeNdiscQuickly } from '../network/arp/quick-neighbour-probe.ts'
export { type ArpRound, macsOf } from '../network/arp/round.ts'
export { type Arping, findArping, probeArp, probeNdisc } from '../network/arp/send-requests.ts'
export {
  type ArpSettings,
  answersArp,
  effectiveSetting,
  type InterfaceSetting,
  sysctlName,
} from '../network/parse/arp-settings.ts'
export type { Client } from '../network/parse/clients.ts'
export type { FouPort } from '../network/parse/fou-port.ts'
export {
  type AddressAssignment,
  type BondedLink,
  findAddressAssignments,
  type Interface,
  isLoopback,
  isRunning,
  listBonded,
  ownMacsOf,
  selectRouted,
} from '../network/parse/interface.ts'
export { type LocalRoute, localRouteOf, parseLocalRoutes } from '../network/parse/local-route.ts'
export { findNeighbourEntry, isPermanent, isUnanswered, type Neighbour } from '../network/parse/neighbour.ts'
export { type Listener, parseVrrpSockets } from '../network/parse/parse-sockets.ts'
export {
  type DefaultRoute,
  dropsPackets,
  parseRouteError,
  parseRouteGet,
  parseRouteMtu,
  parseRuleTables,
  parseTableRoutes,
  type Route,
  type TableRoute,
} from '../network/parse/route.ts'
export { type MatchedRoute, makeRouter } from '../network/parse/route-table.ts'
export { isWildcard, type Socket } from '../network/parse/socket.ts'
export type { AttachedNetwork } from '../network/probe/attached-networks.ts'
export { readClients } from '../network/probe/clients.ts'
export { countConnections } from '../network/probe/connections.ts'
export { type CounterRise, findRises, mayBeRising, presentSeconds } from '../network/probe/counter-history.ts'
export { readDevices } from '../network/probe/devices.ts'
export { type FirstHop, findFirstHop, probeNeighbourMacs } from '../network/probe/first-hop.ts'
export {
  matchRoute,
  queryInterfaces,
  queryIp,
  readDefaultRoutes,
  readFouPorts,
  readInterfaces,
  readRoute,
} from '../network/probe/iproute.ts'
export { readKernelCounters } from '../network/probe/kernel-counters.ts'
export { readLink } from '../network/probe/link.ts'
export {
  findPrograms,
  type ListeningProgram,
  listListeners,
  processLimit,
  runSsWithCgroups,
} from '../network/probe/listeners.ts'
export { readLocalAddresses, selectLocal } from '../network/probe/local-addresses.ts'
export { readNeighbours } from '../network/probe/neighbours.ts'
export { findCheckedLocalVip, findOwnAddresses, type OwnAddress } from '../network/probe/own-address.ts'
export { type FindFirstHop, prepareFirstHop } from '../network/probe/prepare-first-hop.ts'
export { readRoutesFor } from '../network/probe/routes.ts'
export { type ListeningSockets, readSockets, readTcpConnections } from '../network/probe/sockets.ts'
export { readSetting, readSysctl } from '../network/probe/sysctl.ts'
export { readShapers, type Shaper } from '../network/probe/traffic-control.ts'
