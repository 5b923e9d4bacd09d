import type { IneffectiveOptions } from './ineffective-options.ts'
import {
  counter,
  flag,
  inSection,
  many,
  maybe,
  type OptionTable,
  type OptionValues,
  withDefault,
} from './option.ts'
import { choice, locator, ruleState, seconds, text } from './option-types.ts'

const checksNothing = 'the call would check nothing'

/** The options of every check. */
export const commonOptions = {
  ...inSection('Common', {
    timeout: withDefault(seconds(0.1, 3600), '10', {
      short: 't',
      help: 'Time limit of the check, in seconds.',
      lastWins: true,
      main: true,
    }),
    'use-ipv4': flag({ short: '4', help: 'Resolve names to IPv4 addresses only.' }),
    'use-ipv6': flag({ short: '6', help: 'Resolve names to IPv6 addresses only.' }),
    state: many(ruleState, {
      help: 'Report this problem with another state: ok, warning, critical or unknown.',
    }),
    strict: flag({
      help: 'Report advice as WARNING. Without this option it is shown, but the state is OK.',
    }),
    output: withDefault(choice('text', 'json', 'prometheus'), 'text', {
      help: 'Plugin output for Nagios, the whole result as JSON, or metrics for the textfile collector of node_exporter.',
    }),
    'extra-opts': many(locator, {
      help: 'Read options from a section of an INI file, so that the process list shows no password. The command line has priority. Default: the name of the check, in /etc/monitoring-plugins.ini.',
      valueIsOptional: true,
      notInFile: 'use it several times on the command line',
    }),
    verbose: counter({
      short: 'v',
      help: 'Print more lines. -vvv adds all facts that the check has gathered, as JSON.',
      main: true,
    }),
    version: flag({ short: 'V', help: 'Print the version.', notInFile: checksNothing }),
    help: maybe(text('WORD', 'all'), {
      short: 'h',
      help: 'Print the main options, all options with --help all, or those about a subject, as with --help timeout.',
      notInFile: checksNothing,
    }),
  }),
} as const

/** The values of the options that every check has. */
export type CommonValues = OptionValues<typeof commonOptions>

/** Declares that these options have no effect with `--output prometheus`, because they only change sentences. */
export function idleOnMetrics<const Name extends string>(...options: readonly Name[]) {
  return { options, when: 'on metrics', applies: ({ output }: CommonValues) => output === 'prometheus' }
}

/** Declares when the common options have no effect. The output then has a note. */
export const commonIdle: readonly IneffectiveOptions<CommonValues>[] = [idleOnMetrics('verbose')]

/** The names of -4 and -6. */
export const families = ['use-ipv4', 'use-ipv6'] as const

/** Returns the problem as a sentence if the common options contradict each other. */
export function validateCommon(values: CommonValues): string | undefined {
  if (!values['use-ipv4'] || !values['use-ipv6']) return undefined
  return 'use only one of -4 and -6, or none for both'
}

/** The family that -4 or -6 selects; undefined without them. */
export function chosenFamily(values: Pick<CommonValues, 'use-ipv4' | 'use-ipv6'>): 4 | 6 | undefined {
  return values['use-ipv4'] ? 4 : values['use-ipv6'] ? 6 : undefined
}

/** The values of a mode's own options and of the common ones. */
export type Given<T extends OptionTable> = OptionValues<T> & CommonValues

/** The common options that no mode of a check defines itself, for example with another default. */
export function commonOptionsBeside(modes: readonly { readonly options: OptionTable }[]): OptionTable {
  const isCommon = ([name]: readonly [string, unknown]) =>
    !modes.some(({ options }) => Object.hasOwn(options, name))
  return Object.fromEntries(Object.entries(commonOptions).filter(isCommon))
}
