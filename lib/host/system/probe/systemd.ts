import type { Deadline } from '@lvs/plugin'
import { listNames } from '#files/text-file.ts'
import { failure, type Outcome, success } from '#probes/outcome.ts'
import type { Probes } from '#probes/probes.ts'
import { listAssignments } from '../parse/service-unit.ts'

/**
 * Returns the time of the last reload of a unit, in milliseconds since the epoch, or null if it was not reloaded since its
 * start. Needs no privilege. Fails with `missing` if this host has no systemd, or if systemd does not run the unit.
 */
export async function readLastReload(
  unit: string,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<Outcome<number | null>> {
  const argv = ['show', '--property=ActiveState,ExecReload', unit]
  const answer = await probes.command('systemctl', argv, deadline)
  if (!answer.ok) return answer
  const { exitCode, stdout } = answer.value
  if (exitCode !== 0) return failure('missing', `systemctl show ${unit} ended with exit code ${exitCode}`)
  if (!/^ActiveState=(active|reloading)$/m.test(stdout)) return failure('missing', `${unit} is not active`)
  const shown = [...stdout.matchAll(/start_time=\[([^\]]*)\]/g)].map(([, time = '']) => time)
  const ran = shown.filter(time => time !== '' && time !== 'n/a')
  const times = ran.flatMap(time => readTime(time) ?? [])
  if (times.length < ran.length)
    return failure('malformed', `systemctl show ${unit} printed a time in an unknown format`)
  return success(times.length === 0 ? null : Math.max(...times))
}

/**
 * Returns the state of a unit, such as `active`, `inactive` or `failed`. Needs no privilege.
 * Fails with `missing` if this host has no systemd, or no such unit.
 */
export async function readServiceState(
  unit: string,
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<Outcome<string>> {
  const answer = await probes.command(
    'systemctl',
    ['show', '--property=LoadState,ActiveState', unit],
    deadline,
  )
  if (!answer.ok) return answer
  const [, state] = /^ActiveState=(\w+)$/m.exec(answer.value.stdout) ?? []
  if (state === undefined || !/^LoadState=loaded$/m.test(answer.value.stdout))
    return failure('missing', `systemd does not know ${unit}`)
  return success(state)
}

/**
 * Reads the named properties of a unit. The map is empty if this user cannot query systemd.
 * An older systemd omits the properties that it does not have.
 */
export async function readUnitProperties(
  unit: string,
  names: readonly string[],
  probes: Pick<Probes, 'command'>,
  deadline: Deadline,
): Promise<ReadonlyMap<string, string>> {
  const answer = await probes.command('systemctl', ['show', `--property=${names.join()}`, unit], deadline)
  return new Map(answer.ok ? listAssignments(answer.value.stdout) : [])
}

/** Why systemd does not start a unit at boot. */
export type BootStartBlocker = 'disabled' | 'masked'

/** The unit properties that name other units which start this one. */
const startedByProperties: readonly string[] = [
  'WantedBy',
  'RequiredBy',
  'UpheldBy',
  'BoundBy',
  'TriggeredBy',
]

/**
 * Returns why systemd would not start the unit at boot.
 * Returns undefined if it may start the unit, or if this host has no systemd.
 * The usual link in multi-user.target.wants saves the call of systemctl.
 */
export async function findBootStartBlocker(
  unit: string,
  isRunning: boolean,
  probes: Pick<Probes, 'command' | 'describeFile' | 'listDirectory'>,
  deadline: Deadline,
): Promise<BootStartBlocker | undefined> {
  if (!(await probes.describeFile('/run/systemd/system')).ok) return undefined
  const links = await listNames('/etc/systemd/system/multi-user.target.wants', 10_000, probes)
  // A masked unit keeps its link.
  if (isRunning && links.includes(unit)) return undefined
  const shown = await readUnitProperties(
    unit,
    ['UnitFileState', 'ActiveState', ...startedByProperties],
    probes,
    deadline,
  )
  const state = shown.get('UnitFileState')
  // Somebody may have started the program without its unit.
  if (isRunning && shown.get('ActiveState') !== 'active') return undefined
  return state === 'masked' || (state === 'disabled' && startedByProperties.every(each => !shown.get(each)))
    ? state
    : undefined
}

export const unitDirectories: readonly string[] = ['/etc', '/usr/lib', '/lib'].map(
  root => `${root}/systemd/system`,
)

/** True if a package or the administrator has installed this unit. */
export async function hasUnitFile(unit: string, probes: Pick<Probes, 'describeFile'>): Promise<boolean> {
  const files = unitDirectories.map(directory => probes.describeFile(`${directory}/${unit}`))
  return (await Promise.all(files)).some(({ ok }) => ok)
}

/** Parses a time such as `Tue 2023-11-14 22:13:20 UTC`. `runCommand` sets this time zone for systemctl. */
function readTime(text: string): number | undefined {
  const [, date, time] = /^\w{3} (\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d) UTC$/.exec(text) ?? []
  return date === undefined ? undefined : Date.parse(`${date}T${time}Z`)
}
