import minimist from 'minimist'

/** The value of each kind of option. A `list` is a string option that may be repeated. */
interface Kinds {
  readonly flag: boolean
  readonly string: string | undefined
  readonly list: string[] | undefined
}

type OptionTable = Readonly<Record<string, keyof Kinds>>

export interface CommandLine<Table extends OptionTable> {
  readonly values: { readonly [Name in keyof Table]: Kinds[Table[Name]] }
  readonly positionals: string[]
}

/**
 * Reads the command line of a script for developers. `--help` prints `usage` and exits with 0. A usage error exits with 2.
 *
 *     const { values, positionals } = readOptions('npm run fuzz -- [MINUTES] [--seed N]', { seed: 'string' }, 1)
 */
export function readOptions<const Table extends OptionTable>(
  usage: string,
  table: Table,
  maxPositionals: number = 0,
): CommandLine<Table> {
  const names: string[] = Object.keys(table)
  const parsed = minimist(process.argv.slice(2), {
    boolean: ['help', ...names.filter(name => table[name] === 'flag')],
    // `_` stands for the positional arguments. Without it, the version 0.10 would become the number 0.1.
    string: ['_', ...names.filter(name => table[name] !== 'flag')],
    // minimist also calls this for each positional argument.
    unknown: word => !word.startsWith('-') || exitWithError(`Unknown option '${word}'`),
  })
  if (parsed.help) {
    console.log(usage.trimEnd())
    process.exit(0)
  }
  if (parsed._.length > maxPositionals) exitWithError(`Unexpected argument '${parsed._[maxPositionals]}'`)
  const entries = names.map(name => {
    if (table[name] === 'flag' || parsed[name] === undefined) return [name, parsed[name]]
    const given: unknown[] = [parsed[name]].flat()
    // minimist returns '' for a missing value, and false for --no-NAME.
    if (!given.every(Boolean)) exitWithError(`Option '--${name}' needs a value`)
    return [name, table[name] === 'list' ? given : given.at(-1)]
  })
  return { values: Object.fromEntries(entries), positionals: parsed._ }
}

function exitWithError(text: string): never {
  console.error(`${text}, see --help`)
  process.exit(2)
}
