/** Compares our reading of a rules file with what ipvsadm-restore has loaded. */

import { formatEndpoint } from '../../../lib/host/addresses/endpoint.ts'
import { formatService } from '../../../lib/host/addresses/service.ts'
import { parseThresholds } from '../../../lib/host/ipvs/parse/limits.ts'
import { LookupError, parseRulesFile, type RulesHost } from '../../../lib/host/ipvs/parse/rules-file.ts'
import type { TableServer, TableService } from '../../../lib/host/ipvs/parse/table.ts'
import { parseServices } from '../../../lib/host/network/parse/services.ts'
import { hosts, services } from './generate.ts'
import type { Loaded } from './load.ts'

const ports: ReadonlyMap<string, number> = parseServices(services)
const guest: RulesHost = {
  findPort: (name, protocol) => ports.get(`${name}/${protocol.toLowerCase()}`),
  findHost(name) {
    const address: string | undefined = hosts[name.toLowerCase()]
    if (address === undefined) throw new LookupError(`cannot resolve ${name}`)
    return address
  },
}

/**
 * Returns the differences. We must name the line at which ipvsadm stops, and no line that it has loaded.
 * Without the lines that we name, and those after a stop, we must expect exactly its table.
 */
export function findDifferences({ file, saved, thresholds, stop, refused }: Loaded): string[] {
  // The guest cannot resolve a name that we cannot, so ipvsadm stops there.
  const named = parseRulesFile(file, guest).problems.find(({ effect }) => effect !== 'skips')
  if (named?.line !== stop) return [`ipvsadm stops at line ${stop}, but we name ${JSON.stringify(named)}`]
  const lines: string[] = file.split('\n').slice(0, stop && stop - 1)
  for (;;) {
    const { services: expected, problems } = parseRulesFile(lines.join('\n'), guest)
    const [problem] = problems
    if (problem === undefined) {
      const [ours, real] = [new Set(expected.flatMap(formatEntry)), new Set(normalize(saved))]
      return [
        ...[...ours.difference(real)].map(line => `only we expect: ${line}`),
        ...[...real.difference(ours)].map(line => `only the kernel has: ${line}`),
        ...expected.flatMap(entry => compareThresholds(entry, thresholds)),
      ]
    }
    if (!refused.includes(problem.line)) return [`ipvsadm accepts the line of ${JSON.stringify(problem)}`]
    lines[problem.line - 1] = ''
  }
}

/** The lines of `ipvsadm -Sn`, with the bits of a mask, and without an engine that has no effect. */
function normalize(saved: string): string[] {
  const countBits = (mask: string): number =>
    mask.split('.').reduce((sum, byte) => sum + Number(byte).toString(2).replaceAll('0', '').length, 0)
  return (saved.match(/.+/g) ?? []).map(line =>
    (line.includes(' -p ') ? line : line.replace(' --pe sip', ''))
      .replace(/(?<=-M )\d+\.[\d.]+/, mask => `${countBits(mask)}`)
      .trim()
      .replace(/ -b$/, ''),
  )
}

/** Writes an entry as `ipvsadm -Sn` does. The comparison must not depend on the parser that it tests. */
function formatEntry({
  service,
  scheduler,
  flags = [],
  onePacket,
  persistence,
  servers,
}: TableService): string[] {
  const target: string =
    service.kind === 'fwmark'
      ? `-f ${service.mark | 0}${service.family === 6 ? ' -6' : ''}`
      : `${{ TCP: '-t', UDP: '-u', SCTP: '--sctp-service' }[service.protocol]} ${formatEndpoint(service.address, service.port)}`
  const rank = (flag: string): number => (/-(?:1|fallback)/.test(flag) ? 1 : flag === 'flag-3' ? 3 : 2)
  const words = [
    `-A ${target} -s ${scheduler}`,
    persistence && `-p ${persistence.timeout}`,
    persistence &&
      persistence.granularity < (service.family === 6 ? 128 : 32) &&
      `-M ${persistence.granularity}`,
    persistence?.engine && `--pe ${persistence.engine}`,
    onePacket && '-o',
    flags.length > 0 && `-b ${flags.toSorted((one, other) => rank(one) - rank(other)).join()}`,
  ]
  return [words.filter(Boolean).join(' '), ...servers.map(server => `-a ${target} ${formatServer(server)}`)]
}

function formatServer({ address, port, forward, weight, tunnel = { type: 'ipip' } }: TableServer): string {
  const start = `-r ${formatEndpoint(address, port)} ${{ DR: '-g', Local: '-g', NAT: '-m', TUN: '-i' }[forward]} -w ${weight}`
  if (forward !== 'TUN') return start
  const checksum: string = tunnel.type === 'ipip' ? '' : ` --tun-${tunnel.checksum ?? 'nocsum'}`
  return `${start} --tun-type ${tunnel.type}${tunnel.port ? ` --tun-port ${tunnel.port}` : ''}${checksum}`
}

function compareThresholds({ service, servers }: TableService, listing: string): string[] {
  const real = parseThresholds(listing).get(formatService(service))
  return servers.flatMap(({ address, port, upper = 0, lower = 0 }) => {
    const found = real?.get(formatEndpoint(address, port))
    return found?.upper === upper && found.lower === lower
      ? []
      : `${address} has the thresholds ${JSON.stringify(found)}`
  })
}
