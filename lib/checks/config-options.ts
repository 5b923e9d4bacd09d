import { flag, type Kind, many, type Single, single } from '../runtime/cli/option.ts'
import { file, text } from '../runtime/cli/option-types.ts'

/** A keepalived.conf, as for keepalived -f. */
export const configFile: Kind<string> = { ...file, example: '/etc/keepalived/keepalived.conf' }

export const pidFile: Kind<string> = { ...file, example: '/run/keepalived.pid' }

/** The id that selects lines with `@ID`, as for keepalived -i. */
export const configId: Kind<string> = {
  placeholder: 'ID',
  expected: 'an id of at most 255 characters without blanks, such as lvs1',
  example: 'lvs1',
  parse: value => (/^[^\s\0]{1,255}$/.test(value) ? value : undefined),
}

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
  } as const
}

export function checkConfigId(options: {
  readonly config: string | undefined
  readonly 'config-id': string | undefined
}): string | undefined {
  if (options['config-id'] === undefined || options.config !== undefined) return undefined
  return '--config-id requires --config FILE'
}

export const leaderScriptOption = many(text('NAME', 'chk_leader'), {
  help: 'Only the leader of a database passes this tracked script: it fails on each standby on purpose. Repeatable.',
  section: 'On the director',
  since: '0.11.0',
})

export const noKeepalivedOption = (section: string) =>
  flag({
    help: 'This director has no keepalived: ipvsadm, ldirectord or another program fills its IPVS table.',
    section,
    since: '0.13.0',
  })
