/** The types and constructors with which a check declares its options. */

/** The values of the options of any check, by their long names. */
export type AnyValues = Readonly<Record<string, unknown>>

/** The type of an option's value: how to parse it, and how to describe it. `parse` returns undefined if the text is invalid. */
export interface OptionValueType<T> {
  /** The word for the value in usage lines, such as `RTA,PL%`. */
  readonly placeholder: string
  /** Completes "-w: '5%' is not …". */
  readonly expected: string
  /** A value that parses, for generated command lines and their tests. */
  readonly example: string
  /** The value may contain a secret, so a message about a mistake does not repeat it. */
  readonly mayBeSecret?: true
  parse(text: string): T | undefined
  /** Reads a later value of the option, if that may replace only a part of the earlier one. */
  update?(text: string, earlier: T): T | undefined
  /** What to write instead of a text that people often try. */
  advise?(text: string): string | undefined
  /** For a threshold or a pattern: why this value can never trigger in a call with these options. The output then has a note. */
  whyNeverTriggers?(value: T, options: AnyValues): string | undefined
}

/** What every option declares, whatever its type. */
interface OptionMetadata {
  readonly short?: string
  /** Its long names in other plugins. They cannot be abbreviated. */
  readonly aliases?: readonly string[]
  /** What the option does, in one or two sentences, for `--help`, the docs and Icinga. */
  readonly help: string
  /** Heading in `--help all`. */
  readonly section?: string
  /** One of the few options that most people need: `--help` shows only these. */
  readonly main?: true
  /** The value is a secret: never shown in facts or generated examples. */
  readonly secret?: boolean
  /** A later value replaces an earlier one, as suits a threshold or a setting: `-t 10 $ARG1$`. */
  readonly lastWins?: true
  /**
   * An empty value counts as if the option were not given: `-s '$ARG2$'`.
   * A string is the name of another option: the value may then only be empty if that option is given too.
   */
  readonly mayBeEmpty?: true | string
  /**
   * For the option that takes plain words, such as the host. If it is not given, an empty word (an unset `'$ARG1$'`) counts as
   * its value and is refused, because the default would check another host.
   */
  readonly claimsEmptyWord?: true
  /**
   * The name of another option. A value that only repeats that option's value yields to a second one:
   * `-H ADDRESS -I ADDRESS -H NAME`.
   */
  readonly mayRepeat?: string
  /** For the option that takes plain words: maps the words that are numbers to other options, as long name and value. */
  readNumbers?(numbers: readonly string[]): Readonly<Record<string, string>> | undefined
  /** Advice for an unknown option that people try in a command with this one. */
  adviseUnknown?(written: string): string | undefined
  /** Why a file of --extra-opts must not contain it. */
  readonly notInFile?: string
}

/** An option without a value. */
export interface Flag extends OptionMetadata {
  readonly type: 'flag'
}
/** An option that counts how often it is used (`-vvv`). */
export interface Count extends OptionMetadata {
  readonly type: 'count'
}
/** An option with one value. A second one is an error, unless the last one wins. */
export interface Single<T> extends OptionMetadata {
  readonly type: 'single'
  readonly kind: OptionValueType<T>
  /** The default, and its text for `--help`. */
  readonly fallback?: T
  readonly fallbackText?: string
}
/** An option that takes a value each time it is used. */
export interface Many<T> extends OptionMetadata {
  readonly type: 'many'
  readonly kind: OptionValueType<T>
  /** The value is empty if no word or an option follows. */
  readonly valueIsOptional?: true
  /** Values on the command line replace those of --extra-opts. Otherwise they are added. */
  readonly replacesFile?: true
}
/** An option that takes a value only if it is attached: `-S`, `-S1.2`, `--ssl=1.2`. */
export interface Maybe<T> extends OptionMetadata {
  readonly type: 'maybe'
  readonly kind: OptionValueType<T>
}

/** The declaration of one option. */
export type Option = Flag | Count | Single<unknown> | Many<unknown> | Maybe<unknown>

/** The options of a check by their long names. The single source of parser, help, docs and definitions. */
export type OptionTable = Readonly<Record<string, Option>>

type ValueOf<O> =
  O extends Single<infer T>
    ? O extends { readonly fallback: T }
      ? T
      : T | undefined
    : O extends Many<infer T>
      ? readonly T[]
      : O extends Maybe<infer T>
        ? T | true | undefined
        : O extends Count
          ? number
          : boolean

/** The typed values of all options in a table. */
export type OptionValues<T extends OptionTable> = { readonly [Name in keyof T]: ValueOf<T[Name]> }

/** Makes an option without a value, such as `--ssl`. */
export function flag(about: OptionMetadata): Flag {
  return { type: 'flag', ...about }
}
/** Makes an option that counts its uses, such as `-vvv`. */
export function counter(about: OptionMetadata): Count {
  return { type: 'count', ...about }
}
/** Makes an option with one value, which is undefined if the option is not given. */
export function single<T>(kind: OptionValueType<T>, about: OptionMetadata): Single<T> {
  return { type: 'single', kind, ...about }
}
/** Makes an option with a default, which is written as on a command line. */
export function withDefault<T>(
  kind: OptionValueType<T>,
  text: string,
  about: OptionMetadata,
): Single<T> & { readonly fallback: T } {
  const fallback = kind.parse(text)
  if (fallback === undefined) throw new Error(`the default ${text} is not ${kind.expected}`)
  return { type: 'single', kind, fallback, fallbackText: text, ...about }
}
/** Makes an option that may be repeated. Its value is a list. */
export function many<T>(kind: OptionValueType<T>, about: Omit<Many<T>, 'type' | 'kind'>): Many<T> {
  return { type: 'many', kind, ...about }
}
/** Makes an option whose value is optional, and must be attached: `-S` or `-S1.2`. */
export function maybe<T>(kind: OptionValueType<T>, about: OptionMetadata): Maybe<T> {
  return { type: 'maybe', kind, ...about }
}

/** Puts options under one heading of `--help all`. Spread the result into the table of the check. */
export function inSection<const T extends OptionTable>(section: string, options: T): T {
  const entries = Object.entries(options).map(([name, option]) => [name, { ...option, section }])
  return Object.fromEntries(entries)
}

export type WithValue = Exclude<Option, Flag | Count>

/** True unless the option is a flag or a counter. */
export function takesValue(option: Option | undefined): option is WithValue {
  return option !== undefined && 'kind' in option
}
