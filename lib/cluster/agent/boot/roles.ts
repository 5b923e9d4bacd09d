/** Finds out what this host does in its cluster, so that `what-if --reboot` knows what a boot must restore. */
import { type ForwardedService, lacksKeepalived, listExpected, listOtherServers } from '@lvs/checks/facts'
import { directorOptions, realServerOptions } from '@lvs/checks/options'
import type { Protocol } from '@lvs/host/addresses'
import { type BootFileLine, listLines } from '@lvs/host/boot'
import { fix } from '@lvs/host/findings'
import {
  type ConfigLocation,
  filesOf,
  locateByOptions,
  type Model,
  parseCompleteConfig,
  readLocated,
} from '@lvs/host/keepalived-conf'
import { type Interface, readInterfaces } from '@lvs/host/network'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { Deadline } from '@lvs/plugin'
import { splitWords } from '@lvs/plugin/text'
import { findOwnCalls } from '../own-calls.ts'
import { parseCall } from '../parse-call.ts'

/** What a host does in its cluster. A director may be a real server too. */
export interface Roles {
  readonly interfaces: readonly Interface[]
  readonly director?: OwnKeepalived | undefined
  /** The services that directors forward to this host. */
  readonly targets: readonly ForwardedService[]
  /** Behind NAT: the addresses to which its default route may lead. */
  readonly gateways: readonly string[]
  /** The services that a director serves itself. */
  readonly local: readonly { readonly vip: string; readonly protocol: Protocol; readonly port: number }[]
  /** From --vip-script. */
  readonly scripts: readonly string[]
  /** True if a check has --firewall, so sudo allows reading the firewall. */
  readonly usesFirewall: boolean
}

export interface OwnKeepalived {
  readonly location: ConfigLocation
  readonly model: Model
  /** The lines of the configuration. They contain secrets. */
  readonly lines: readonly BootFileLine[]
}

const noCalls = failure('missing', 'its agent does not know what this host does in the cluster', [
  fix('Copy its file from lvs-checks objects nrpe there, and restart NRPE'),
])

/**
 * Finds out what this host does in its cluster, from the options of its checks.
 * @param calls the command lines of the checks of this host. Default: those that `status` would run
 */
export async function readRoles(
  calls: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<Roles>> {
  const checks = { check_lvs_director: true, check_lvs_realserver: true }
  const all = calls.length > 0 ? calls.map(splitWords) : await findOwnCalls({ checks, probes, deadline })
  const wordsOf = (check: string): string[][] =>
    all.flatMap(([name, ...words]) => (name === check ? [words] : []))
  const [[ofDirector], ofRealServer] = [wordsOf('check_lvs_director'), wordsOf('check_lvs_realserver')]
  if (ofDirector === undefined && ofRealServer.length === 0) return noCalls
  const interfaces = await readInterfaces(probes, deadline)
  if (!interfaces.ok) return interfaces
  const director = ofDirector && (await readKeepalived(ofDirector, probes, deadline))
  if (director?.ok === false) return director
  const parts: Omit<Roles, 'interfaces' | 'usesFirewall'>[] = []
  for (const words of ofRealServer) {
    const parsed = await parseCall('check_lvs_realserver', realServerOptions, words, probes)
    if (!parsed.ok) return parsed
    const { 'local-service': local, 'vip-script': script } = parsed.value
    const expected = await listExpected(parsed.value, interfaces, probes, deadline)
    if (!expected.ok) return expected
    const { targets, gateways } = expected.value
    // A call with --local-service is about the own services of a director. Nothing forwards them to it.
    parts.push({ targets: local.length > 0 ? [] : targets, gateways, local, scripts: script ? [script] : [] })
  }
  return success({
    interfaces: interfaces.value,
    director: director?.value,
    targets: parts.flatMap(part => part.targets),
    gateways: parts.flatMap(part => part.gateways),
    local: parts.flatMap(part => part.local),
    scripts: parts.flatMap(part => part.scripts),
    usesFirewall: all.some(words => words.includes('--firewall')),
  })
}

async function readKeepalived(
  words: readonly string[],
  probes: Probes,
  deadline: Deadline,
): Promise<Outcome<OwnKeepalived>> {
  const parsed = await parseCall('check_lvs_director', directorOptions, words, probes)
  if (!parsed.ok) return parsed
  if (await lacksKeepalived(parsed.value['no-keepalived'], probes))
    return failure(
      'missing',
      'it has no keepalived, and its agent does not know which programs restore the VIPs',
      [fix('Reboot it once at a quiet time, and then run lvs-checks status')],
    )

  const location = await locateByOptions(parsed.value, probes)
  if (!location.ok) return location
  const files = await readLocated(location.value, probes, deadline)
  if (!files.ok) return files
  const read = await parseCompleteConfig(files.value)
  if (!read.ok) return read
  const lines: BootFileLine[] = filesOf(files.value.sources).flatMap(({ text, path }) =>
    listLines(text.replace(/[!#].*/g, ''), path),
  )
  const { model } = read.value
  // Other virtual servers need the same settings and firewall rules as those of keepalived.
  const others = await listOtherServers({ model, running: location.value.running }, probes, deadline)
  return success({
    location: location.value,
    model: { ...model, virtualServers: [...model.virtualServers, ...others] },
    lines,
  })
}
