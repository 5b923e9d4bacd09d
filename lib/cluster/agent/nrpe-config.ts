/** The parts of a configuration file of NRPE that matter here. */
export interface NrpeConfig {
  /** Command lines by name. */
  readonly commands: Readonly<Record<string, string>>
  /** The user that runs the commands. */
  readonly user: string | undefined
  readonly files: readonly string[]
  readonly folders: readonly string[]
}

/** Reads nrpe.cfg or a file that it includes. `$$` is a dollar sign. */
export function parseNrpeConfig(text: string): NrpeConfig {
  const directives = [...text.matchAll(/^([\w[\].: \t-]+)=(.*)/gm)].map(
    ([, name = '', value = '']) => [name.trim(), value.trim()] as const,
  )
  const valuesOf = (wanted: string) => directives.flatMap(([name, value]) => (name === wanted ? [value] : []))
  const commands = directives.flatMap(([name, value]) => {
    const [, command] = /^command\[(.+)\]$/.exec(name) ?? []
    return command === undefined ? [] : [[command, value.replaceAll('$$', '$')] as const]
  })
  return {
    commands: Object.fromEntries(commands),
    user: valuesOf('nrpe_user').at(-1),
    files: [...valuesOf('include'), ...valuesOf('include_file')],
    folders: valuesOf('include_dir'),
  }
}
