/** How systemd starts a service (systemd.service(5)). */
export interface ServiceUnit {
  /** ExecStart, with its variables. */
  readonly command: string
  readonly environment: ReadonlyMap<string, string>
  readonly environmentFiles: readonly string[]
  /** WorkingDirectory. */
  readonly folder: string
}

/** Parses a systemd unit. `text` is the unit file, followed by its drop-in files. */
export function parseServiceUnit(text: string): ServiceUnit {
  const settings = listAssignments(text)
  const valuesOf = (key: string): string[] => {
    const values = settings.filter(([name]) => name === key).map(([, value]) => value)
    // An empty value removes the earlier ones.
    return values.slice(values.lastIndexOf('') + 1)
  }
  const removeDash = (path: string): string => path.replace(/^-/, '')
  return {
    command: valuesOf('ExecStart').at(-1) ?? '',
    environment: new Map(valuesOf('Environment').flatMap(splitQuoted).flatMap(listAssignments)),
    environmentFiles: valuesOf('EnvironmentFile').map(removeDash),
    folder: removeDash(valuesOf('WorkingDirectory').at(-1) ?? '/'),
  }
}

/** The variables of a file such as /etc/default/keepalived. */
export function parseEnvironmentFile(text: string): ReadonlyMap<string, string> {
  return new Map(listAssignments(text).map(([name, value]) => [name, splitQuoted(value).join(' ')]))
}

/** Splits ExecStart into words and expands its variables. `$NAME` becomes any number of words, `${NAME}` stays in its word. */
export function expandCommand(command: string, environment: ReadonlyMap<string, string>): string[] {
  return splitQuoted(command).flatMap(word =>
    /^\$\w+$/.test(word)
      ? splitQuoted(environment.get(word.slice(1)) ?? '')
      : word.replace(/\$\{(\w+)\}/g, (_, name: string) => environment.get(name) ?? ''),
  )
}

export function listAssignments(text: string): (readonly [string, string])[] {
  const lines = text.split('\n').filter(line => !/^[#;]/.test(line.trimStart()))
  return lines
    .join('\n')
    .replaceAll('\\\n', ' ')
    .split('\n')
    .flatMap(line => {
      const at = line.indexOf('=')
      return at < 0 ? [] : [[line.slice(0, at).trim(), line.slice(at + 1).trim()] as const]
    })
}

function splitQuoted(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []
  return words.map(word => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'))
}
