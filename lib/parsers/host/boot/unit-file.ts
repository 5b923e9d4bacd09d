import { listAssignments } from '../service-unit.ts'

/** What a unit of systemd does when it starts. */
export interface UnitFile {
  /** The units that start with it, or that it starts on demand. */
  readonly starts: readonly string[]
  /** Of a socket unit. */
  readonly ports: readonly number[]
  /** Its variables and its commands, as lines of a shell. */
  readonly script: string
}

const dependencies: readonly string[] = ['Wants', 'Requires', 'BindsTo', 'Upholds']
const bootTimers: readonly string[] = ['OnBootSec', 'OnStartupSec', 'OnActiveSec']

/** @param text the unit file, followed by its drop-in files */
export function parseUnitFile(text: string, name: string): UnitFile {
  const [, stem = '', type] = /^(.*)\.(\w+)$/.exec(name) ?? []
  const instance: string = stem.split('@')[1] ?? ''
  const settings = listAssignments(text.replaceAll('\r', '').replace(/%i/gi, () => instance))
  const all = (key: string): string[] => settings.filter(([each]) => each === key).map(([, value]) => value)
  // An empty value removes the earlier ones, but not those of a dependency.
  const current = (key: string): string[] => all(key).slice(all(key).lastIndexOf('') + 1)
  const isTrigger =
    type === 'socket' ||
    type === 'path' ||
    (type === 'timer' && bootTimers.some(key => current(key).length > 0))
  const triggered: string = [...all('Service'), ...all('Unit')].at(-1) ?? `${stem}.service`
  return {
    starts: [
      ...dependencies.flatMap(all).flatMap(value => value.split(/\s+/).filter(Boolean)),
      ...(isTrigger ? [triggered] : []),
    ],
    ports: ['ListenStream', 'ListenDatagram']
      .flatMap(current)
      .flatMap(each => Number(/(?:^|:)(\d{1,5})$/.exec(each)?.[1]) || []),
    script: [
      ...current('Environment'),
      ...current('EnvironmentFile').map(path => `. ${path.replace(/^-/, '')}`),
      ...['ExecStartPre', 'ExecStart', 'ExecStartPost']
        .flatMap(current)
        .map(line => line.replace(/^[-@:+!]+/, '')),
    ].join('\n'),
  }
}
