/** `@lvs/host/addresses` parses and formats IP addresses, networks, endpoints and services. */

export {
  addressesOf,
  familyOf,
  hostPrefixLength,
  isLoopbackAddress,
  ownAddressesOf,
  parseAddress,
  parseNetwork,
  vipsOf,
} from '../addresses/address.ts'
export {
  type Endpoint,
  explainLongName,
  formatEndpoint,
  guessHost,
  parseEndpoint,
  parseHost,
  toAsciiName,
} from '../addresses/endpoint.ts'
export {
  formatService,
  keyOfService,
  listPorts,
  namePorts,
  type Protocol,
  type ServiceId,
  type ServicePort,
  shortenKey,
} from '../addresses/service.ts'
export { bytesOf, isInSubnet, networkOf } from '../addresses/subnet.ts'
