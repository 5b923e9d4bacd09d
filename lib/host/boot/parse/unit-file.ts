import { findValue, isYes, type SystemdEntry, selectEntries } from './lines.ts'

/** What a unit of systemd does when it starts. */
export interface UnitFile {
  readonly entries: readonly SystemdEntry[]
  /** The units that start with this one, or that its socket starts on demand. */
  readonly starts: readonly string[]
  /** The units without which this one does not start. */
  readonly requires: readonly string[]
  /** The unit that a timer or a path unit starts later. */
  readonly triggers: string | undefined
  /** The ports of a socket unit. */
  readonly ports: readonly number[]
  /** True if systemd rejects the unit, or may skip it to break an ordering cycle. */
  readonly isInvalid: boolean
  /** True if the commands run as root, without a sandbox that affects the network. */
  readonly isPlain: boolean
}

/** Matches the `Section.Key=value` settings that keep `isPlain` true. Any other setting in [Service] may be a sandbox. */
const plainSettings =
  /^Service\.(?:Type|RemainAfterExit|Exec(?:Start|Stop|Reload)\w*|Environment(?:File)?|Timeout\w+|Restart\w*|Standard\w+|Syslog\w+|Kill\w+|GuessMainPID|PIDFile|IgnoreSIGPIPE|SuccessExitStatus|Nice|Limit\w+|TasksMax|WorkingDirectory|ProtectSystem|ProtectHome|PrivateTmp)=|^Service\.(?:User|Group)=root$|^(?!Service\.|Unit\.StopWhenUnneeded)/

/** Interprets a unit. `written` has the entries of the unit file, followed by those of its drop-in files. */
export function makeUnitFile(written: readonly SystemdEntry[], name: string): UnitFile {
  const [, stem = '', type] = /^(.*)\.(\w+)$/.exec(name) ?? []
  const instance: string = stem.split('@')[1] ?? ''
  const entries = written.map(entry => ({ ...entry, value: entry.value.replace(/%i/gi, () => instance) }))
  const listNames = (...keys: string[]): string[] =>
    entries.flatMap(({ key, value }) => (keys.includes(key) ? value.split(' ').filter(Boolean) : []))
  const triggered: string = listNames('Socket.Service', 'Timer.Unit', 'Path.Unit').at(-1) ?? `${stem}.service`
  const commands: number = selectEntries(entries, 'Service.ExecStart').length
  // systemd refuses a oneshot service that always restarts, and any other service with several ExecStart lines.
  const isRefused: boolean =
    findValue(entries, 'Service.Type') === 'oneshot'
      ? /^(?:always|on-success)$/.test(findValue(entries, 'Service.Restart') ?? '')
      : commands > 1
  const [before, after] = [listNames('Unit.Before').join(), listNames('Unit.After').join()]
  const hasDefaultDependencies: boolean = isYes(findValue(entries, 'Unit.DefaultDependencies') ?? 'yes')
  const hasCycle: boolean =
    (hasDefaultDependencies && /\b(?:sysinit|basic|local-fs)\.target/.test(before)) ||
    (/\bnetwork(?:-pre)?\.target/.test(before) && /\b(?:network-online|multi-user)\.target/.test(after))
  return {
    entries,
    starts: [
      ...listNames('Unit.Wants', 'Unit.Requires', 'Unit.BindsTo', 'Unit.Upholds'),
      ...(type === 'socket' ? [triggered] : []),
    ],
    requires: listNames('Unit.Requires', 'Unit.BindsTo', 'Unit.Requisite'),
    triggers: type === 'timer' || type === 'path' ? triggered : undefined,
    ports: ['Socket.ListenStream', 'Socket.ListenDatagram']
      .flatMap(key => selectEntries(entries, key))
      .flatMap(({ value }) => Number(/(?:^|:)(\d{1,5})$/.exec(value)?.[1]) || []),
    isInvalid: type === 'service' && (isRefused || hasCycle),
    isPlain: entries.every(({ key, value }) => plainSettings.test(`${key}=${value}`)),
  }
}
