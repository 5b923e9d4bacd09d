/** Reads the traffic control settings of this host with `tc`: the qdiscs that drop or delay packets, and the filters. */

import type { Deadline } from '@lvs/plugin'
import { quoteWord } from '@lvs/plugin/text'
import { inspect } from '#findings/action.ts'
import { firewallGap } from '#findings/firewall-gap.ts'
import type { Ruleset } from '#firewall/ruleset.ts'
import { formats, type OutputFormat } from '#probes/formats.ts'
import { noteGap } from '#probes/gaps.ts'
import { failure, valueIfOk } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { validateProgramOutput } from '#probes/sources.ts'
import { parseQdiscs, parseShaping, type Qdisc, type Shaping } from '../parse/traffic-control.ts'

type NeededProbes = Pick<Probes, 'command' | 'noteGap'>

/**
 * The maximum number of interfaces whose filters are read.
 * A host with containers may have filters on hundreds of interfaces. Its network cards come first.
 */
const maxFilteredInterfaces = 4

/** A qdisc of traffic control that drops or delays packets. */
export interface Shaper extends Shaping {
  /** The name of the interface. */
  readonly name: string
  /** The type of the qdisc, such as `netem`, `tbf` or `htb`. */
  readonly kind: string
  /** The command that removes it. */
  readonly removal: string
}

/** The shapers of these interfaces. Needs no privilege. */
export async function readShapers(
  names: readonly string[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<Shaper[]> {
  const queues = (await readQueues(probes, deadline)).filter(({ device }) => names.includes(device))
  const ofQueues = queues.map(async (queue): Promise<Shaper[]> => {
    const { kind, device: name, parent } = queue
    // A low rate for a part of the traffic is the purpose of classes.
    if (parent !== 'root' && kind !== 'netem') return []
    const options = kind === 'htb' ? await readDefaultClass(queue, probes, deadline) : queue.options
    const removal = `tc qdisc del dev ${quoteWord(name)} ${parent === 'root' ? parent : `parent ${parent}`}`
    return [{ name, kind, removal, ...(kind === 'blackhole' ? { loss: 1 } : parseShaping(options)) }]
  })
  const found = (await Promise.all(ofQueues)).flat()
  return found.filter(({ delay, loss, rate }) => (delay ?? loss ?? rate) !== undefined)
}

/** Reads the filters of traffic control as firewall rules. Needs no privilege. */
export async function readTcFilters(probes: NeededProbes, deadline: Deadline): Promise<Ruleset> {
  const queues = (await readQueues(probes, deadline)).filter(
    ({ kind }) => kind === 'ingress' || kind === 'clsact',
  )
  if (queues.length > maxFilteredInterfaces) {
    const text = `${queues.length} interfaces may have filters, but the check reads only the first ${maxFilteredInterfaces}`
    const hint = [inspect('List them', 'tc qdisc show')]
    noteGap(firewallGap('some filters of traffic control'), failure('malformed', text, hint), probes)
  }
  const chains = queues.slice(0, maxFilteredInterfaces).flatMap(({ kind, device }) =>
    (kind === 'clsact' ? (['ingress', 'egress'] as const) : (['ingress'] as const)).map(async path => {
      const { parseTcFilters } = await import('#firewall/parse/tc.ts')
      return parseTcFilters(
        await runTc(['filter', 'show', 'dev', device, path], formats.filters, probes, deadline),
        device,
        path,
      )
    }),
  )
  return Promise.all(chains)
}

async function readQueues(probes: NeededProbes, deadline: Deadline): Promise<Qdisc[]> {
  return parseQdiscs(await runTc(['qdisc', 'show'], formats.queues, probes, deadline))
}

/** Returns the line of `tc class show` for the default class of htb, which gets all packets that no filter selects. */
async function readDefaultClass(
  { device, handle, options }: Qdisc,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<string> {
  const [, number] = / default (?:0x)?(\w+)/.exec(options) ?? []
  const classes = await runTc(['class', 'show', 'dev', device], formats.classes, probes, deadline)
  return classes.split('\n').find(line => line.startsWith(`class htb ${handle}${number} `)) ?? ''
}

/** True if ip shows a qdisc that can delay or drop packets. Programs such as NetworkManager add one without tc. */
async function hasShaper(probes: NeededProbes, deadline: Deadline): Promise<boolean> {
  const links = await probes.command('ip', ['-j', 'link', 'show'], deadline)
  return /"qdisc":"(?:netem|tbf|htb|blackhole)"/.test(valueIfOk(links)?.stdout ?? '')
}

/** Runs `tc` and returns its output, or '' on failure. Red Hat has tc in a separate package, so it is often missing. */
async function runTc(
  argv: readonly string[],
  format: OutputFormat,
  probes: NeededProbes,
  deadline: Deadline,
): Promise<string> {
  const answer = await probes.command('tc', argv, deadline)
  if (!answer.ok && answer.kind === 'missing' && !(await hasShaper(probes, deadline))) return ''
  const output = validateProgramOutput(['tc', ...argv], answer, format, probes)
  return valueIfOk(output) ?? ''
}
