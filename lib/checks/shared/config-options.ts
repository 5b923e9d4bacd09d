import { parseAddress } from '@lvs/host/addresses'
import {
  chosenFamily,
  file,
  flag,
  many,
  type OptionValueType,
  type Range,
  single,
  text,
  warnsFirst,
} from '@lvs/plugin'
import type { CommonValues, Single } from '@lvs/plugin/runner'

/** A keepalived.conf, as for keepalived -f. */
export const configFile: OptionValueType<string> = { ...file, example: '/etc/keepalived/keepalived.conf' }

export const pidFile: OptionValueType<string> = { ...file, example: '/run/keepalived.pid' }

/** The id that selects lines with `@ID`, as for keepalived -i. */
export const configId: OptionValueType<string> = {
  placeholder: 'ID',
  expected: 'an id of at most 255 characters without blanks, such as lvs1',
  example: 'lvs1',
  parse: value => (/^[^\s\0]{1,255}$/.test(value) ? value : undefined),
}

export const keepalivedVersion: OptionValueType<string> = {
  placeholder: 'VERSION',
  expected: 'a version of keepalived such as 2.3.3',
  example: '2.3.3',
  // Also as keepalived, rpm and dpkg print it: v2.1.5, 2.1.5-9.el8, 1:2.2.7-1+b2.
  parse: value => /^(?:v|\d:)?(\d{1,3}\.\d{1,3}(?:\.\d{1,3})?)(?:-[\w.+~]+)?$/.exec(value)?.[1],
}

/** Defines `--keepalived-version`. The runtime applies it to each keepalived.conf that the check reads. */
export function keepalivedVersionOption(section: string): Single<string> {
  return single(keepalivedVersion, {
    help: 'Read keepalived.conf as this version of keepalived does. Default: the installed one, or for a copy the newest.',
    section,
  })
}

/** Defines `--service-of`. The runtime applies it to the result. */
export const serviceOfOption: Single<string> = single(text('HOST', '192.0.2.2'), {
  help: 'Set by our commands for Nagios and Icinga: the host of the service. The result is UNKNOWN if the check has not examined that host.',
  section: 'Monitoring system',
})

const aboutId = 'The id that selects lines with @ID, as with keepalived -i.'
const hostId = "this host's name up to the first dot"

/** The end of the help for `--config` of a check that runs on a director. */
export const configDefault = `Default: that of the running keepalived or of its service, or else ${configFile.example}.`

/** `--config-id` of a check that runs on a director. */
export function configIdOption(section: string, short?: string): Single<string> {
  return single(configId, {
    short,
    help: `${aboutId} Default: that of keepalived if it uses this file, or else ${hostId}.`,
    section,
  })
}

/** `--config` and `--config-id` of a check that can also work without keepalived.conf. */
export function configOptionsFor(section: string, help: string) {
  return {
    config: single(configFile, { help, section }),
    'config-id': single(configId, { help: `${aboutId} Default: ${hostId}.`, section }),
    'keepalived-version': keepalivedVersionOption(section),
  } as const
}

export function checkConfigId(options: {
  readonly config: string | undefined
  readonly 'config-id': string | undefined
  readonly 'keepalived-version': string | undefined
}): string | undefined {
  const given = (['config-id', 'keepalived-version'] as const).find(name => options[name] !== undefined)
  return given === undefined || options.config !== undefined ? undefined : `--${given} requires --config FILE`
}

/** Defines --leader-script. */
export const leaderScriptOption = many(text('NAME', 'chk_leader'), {
  help: 'Only the leader of a database passes this tracked script: it fails on each standby on purpose.',
  section: 'On the director',
})

/** Defines --no-keepalived, in this section of the help. */
export const noKeepalivedOption = (section: string) =>
  flag({
    help: 'This director has no keepalived: ipvsadm, ldirectord or another program fills its IPVS table.',
    section,
  })

/** Returns a usage error if an address contradicts -4 or -6. Host names pass. */
export function checkFamily(
  option: string,
  hosts: readonly string[],
  options: CommonValues,
): string | undefined {
  const family = chosenFamily(options)
  const other = hosts.find(host => family !== undefined && (parseAddress(host)?.family ?? family) !== family)
  return other && `${option}: ${other} is not an IPv${family} address, but -${family} is given`
}

/** Returns a usage error if CRITICAL would trigger before WARNING. `kind` is `up` for --up-warning, and undefined for -w. */
export function checkOrder(
  warning: Range | undefined,
  critical: Range | undefined,
  kind?: string,
): string | undefined {
  if (warning === undefined || critical === undefined || warnsFirst(warning, critical)) return undefined
  return kind === undefined
    ? '-w must not be looser than -c'
    : `--${kind}-warning must not be looser than --${kind}-critical`
}
