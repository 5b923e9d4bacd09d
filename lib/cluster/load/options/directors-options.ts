import { configId, noKeepalivedOption } from '@lvs/checks/options'
import { sshSetting } from '@lvs/objects/site'
import {
  file,
  flag,
  inSection,
  many,
  type OptionValues,
  seconds,
  single,
  text,
  withDefault,
} from '@lvs/plugin'
import { commonOptions } from '@lvs/plugin/runner'
import { skippedCopy } from './skip-copy.ts'

/** The end of the help of each option that users need not write themselves. */
export const usedByServices = 'The generated services use this option.'

/** The options that name the directors of a cluster, and the transport to their agents. */
export const directorsOptions = {
  ...inSection('Cluster', {
    config: many(
      { ...file, placeholder: 'HOST|FILE' },
      {
        help: 'A director as [USER@]HOST[:PORT], or a copy of its keepalived.conf as FILE. Put NAME= before either to name it. The port is that of NRPE, or of ssh with --ssh. --config itself can be omitted.',
        main: true,
      },
    ),
    'config-id': many(configId, {
      help: 'Value of @ID lines in keepalived.conf, as for keepalived -i: one for each director, in the same order.',
    }),
    site: single(file, {
      help: 'YAML file with names, addresses, URLs and thresholds. Run lvs-checks docs site-file for an example. --site itself can be omitted before NAME.yaml.',
      main: true,
    }),
    'skip-copy': many(skippedCopy, {
      help: `Ask this director instead of reading its config in the site file. ${usedByServices}`,
    }),
    cluster: single(text('NAME', 'shop'), {
      help: 'Name of the cluster. Default: that in the site file, or lvs. Alone, it chooses a site file in /etc/lvs-checks for status and what-if.',
    }),
  }),
  'no-keepalived': {
    ...noKeepalivedOption('Cluster'),
    help: 'The directors have no keepalived: ipvsadm, ldirectord or another program fills their IPVS tables.',
  },
  ...inSection('Agents', {
    ssh: flag({
      adviseUnknown: written =>
        /^(?:H|host(?:name)?s?|directors?)$/.test(written)
          ? 'name the directors without an option'
          : undefined,
      help: 'Ask the directors and real servers by ssh instead of NRPE. It must work without a password.',
      main: true,
    }),
    'ssh-option': many(sshSetting, {
      help: 'An option for ssh, as after its -o. Repeatable.',
    }),
    'check-nrpe': single(
      { ...file, placeholder: 'PROGRAM' },
      { help: 'The check_nrpe to use. Default: that in the usual directories of plugins.' },
    ),
  }),
} as const

export type DirectorsOptions = OptionValues<typeof directorsOptions>
export type NamingOptions = Pick<DirectorsOptions, 'site' | 'config' | 'ssh'> &
  Partial<Pick<DirectorsOptions, 'no-keepalived' | 'skip-copy'>>

/** Returns an error if --ssh-option is given without ssh. Besides --ssh, a site file or `ssh://HOST` may choose ssh. */
export function validateSshOptions(options: DirectorsOptions): string | undefined {
  const { config, site, ssh, 'ssh-option': settings } = options
  const mayUseSsh: boolean = ssh || site !== undefined || config.some(word => /^ssh:\/\/|\.ya?ml$/.test(word))
  return settings.length > 0 && !mayUseSsh ? '--ssh-option requires --ssh' : undefined
}

/** -4 and -6, for the commands that query hosts. */
export const familyOptions = { 'use-ipv4': commonOptions['use-ipv4'], 'use-ipv6': commonOptions['use-ipv6'] }

/** --help of status, objects and init. */
export const helpOption = flag({ short: 'h', help: 'Print this help.', section: 'Common' })

/** --timeout of objects and init. */
export const commandTimeout = withDefault(seconds(0.1, 3600), '120', {
  short: 't',
  help: 'Stop after this time, in seconds.',
  section: 'Common',
})
