/** Finds the stopped or failed systemd service that may be the reason for a closed port. */

import type { Deadline } from '@lvs/plugin'
import { uniq } from 'es-toolkit/array'
import { orderBy } from '#data/lists.ts'
import { listNames, readTextFile } from '#files/text-file.ts'
import { findLastError, readUnitLog } from '#log/probe/unit-log.ts'
import type { Probes } from '#probes/probes.ts'
import { type IdleUnit, parseIdleUnits, unitProperties } from '../parse/unit-states.ts'
import { readUptime } from './processes.ts'
import { unitDirectories } from './systemd.ts'

type NeededProbes = Pick<Probes, 'command' | 'readFile' | 'listDirectory'>

/** A systemd service that does not run. */
export interface InactiveService extends Pick<IdleUnit, 'unit' | 'state' | 'isDisabled'> {
  /** Seconds since the service ended. */
  readonly seconds?: number
  /** The last error in its log before it failed, without secrets. */
  readonly error?: string
  /** Those of the closed ports that its command line or its files in /etc name. */
  readonly ports: readonly number[]
}

const [nameLimit, unitLimit, fileLimit, byteLimit] = [10_000, 30, 100, 1_000_000]

/** The order of states, with the likeliest reason for a closed port first. */
const order: readonly IdleUnit['state'][] = [
  'failed',
  'restarting',
  'stopped',
  'masked',
  'not started',
  'disabled',
]

/**
 * Returns the inactive services that are configured for these closed ports.
 * The kernel does not record who had a port, so the settings must show it. Empty without systemd. Needs no privilege.
 */
export async function findIdleUnits(
  ports: readonly number[],
  probes: NeededProbes,
  deadline: Deadline,
): Promise<InactiveService[]> {
  const inEtc = await listNames('/etc', nameLimit, probes)
  const settingsOf = (unit: string) => nameSettings(unit).filter(each => inEtc.includes(each))
  // systemd unloads a unit that is neither enabled nor running, and `*.service` would miss it. So name such units too.
  const files = (
    await Promise.all(unitDirectories.map(directory => listNames(directory, nameLimit, probes)))
  ).flat()
  const named = uniq(files).filter(name => /^\w[\w.-]*\.service$/.test(name) && settingsOf(name).length > 0)
  const argv = [
    'show',
    '--all',
    `--property=${unitProperties.join()}`,
    '*.service',
    ...named.slice(0, fileLimit),
  ]
  const [answer, uptime] = await Promise.all([
    probes.command('systemctl', argv, deadline),
    readUptime(probes),
  ])
  const idle = (answer.ok ? parseIdleUnits(answer.value.stdout) : []).toSorted(
    orderBy(
      each => order.indexOf(each.state),
      each => -(each.ended ?? 0),
    ),
  )
  const found: InactiveService[] = []
  for (const { unit, state, ended, command, isDisabled } of idle) {
    if (deadline.signal.aborted || found.length >= unitLimit) break
    const settings = await readSettings(
      settingsOf(unit).map(name => `/etc/${name}`),
      probes,
    )
    const own = ports.filter(port => namesPort(command, settings, port))
    if (own.length === 0) continue
    const seconds = ended !== undefined && uptime.ok ? Math.round(uptime.value - ended) : -1
    const hasFailed: boolean = state === 'failed' || state === 'restarting'
    const end: number = deadline.today() - Math.max(0, seconds) * 1000
    const lines = hasFailed ? await readUnitLog(unit, true, probes, deadline) : []
    const error = findLastError(lines, end - 5_000, end)?.text
    found.push({
      unit,
      state,
      ...(seconds >= 0 && { seconds }),
      ...(error && { error }),
      ...(isDisabled && { isDisabled }),
      ports: own,
    })
  }
  return found
}

/** The usual names in /etc for the settings of a service. */
export function nameSettings(unit: string): string[] {
  const name = unit.replace(/(?:-server)?(?:@.*)?\.service$/, '')
  return [name, `${name}.conf`]
}

/** True if the command line or the settings of a service mention this port. */
export function namesPort(command: string, settings: readonly string[], port: number): boolean {
  const asValue = new RegExp(`[\\s:="']${port}(?![\\w.:-])`)
  return (
    new RegExp(`(?::|port[ =]|-p )${port}(?![\\w.:-])`).test(command) ||
    settings.some(line => asValue.test(line))
  )
}

/** Matches the names of files to skip: keys, and files that no program reads, such as backups. */
const skipped = /key|secret|passw|available|\.(?:example|pem|crt|bak|old|orig|rpm\w+|dpkg-\w+)$|~$/i
/** Matches names that are skipped too, unless they match `enabled`, as ssl.conf and sites-enabled/shop.example.com do. */
const doubtful = /cert|ssl|example/i
const enabled = /\.(?:conf|cfg)$|-enabled\/[^/]*$/
/** Matches a directive that says where to listen. nginx allows several directives on a line. */
const listening = /(?:^|[;{])[ \t]{0,40}"?[\w-]{0,20}(?:bind|listen|(?<![a-z])port)\b[^;\n]{0,200}/gim
const comments = /#.*|^[ \t]{0,40};.*/gm

/** Returns the lines that say where to listen, in these files and directories. */
export async function readSettings(paths: readonly string[], probes: NeededProbes): Promise<string[]> {
  const [queue, lines]: [string[], string[][]] = [[...paths], []]
  for (const [at, path] of queue.entries()) {
    if (at >= fileLimit) break
    const text = await readTextFile(path, byteLimit, probes)
    if (text.ok) lines.push(text.value.replace(comments, '').match(listening) ?? [])
    else
      for (const name of await listNames(path, nameLimit, probes))
        if (!skipped.test(name) && (!doubtful.test(name) || enabled.test(`${path}/${name}`)))
          queue.push(`${path}/${name}`)
  }
  return lines.flat()
}
