// The former place of these names. Import them from the files below.
// biome-ignore lint/performance/noBarrelFile: it only exists until the last caller has moved
export { type Host, hideLoad } from './hosts/host.ts'
export { makeHost } from './hosts/namespaces.ts'
export { until } from './until.ts'
