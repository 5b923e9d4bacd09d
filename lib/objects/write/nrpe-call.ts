import { systems } from '@lvs/host/system'
import { macroFree, nrpeLine } from './escape.ts'

/**
 * Returns the line of an NRPE command that runs a check. Without a directory, the shell of NRPE chooses that of its host.
 * The first word is still a whole path: `command_prefix` of NRPE needs that, and agents find their checks by its end.
 * @param words the name of the check and its options
 * @param directory the plugin directory of the host, if it is known
 */
export function nrpeCall([check = '', ...options]: readonly string[], directory?: string): string {
  if (directory !== undefined) return nrpeLine([`${directory}/${check}`, ...options])
  const [debian, redhat] = [systems.debian.plugins, systems.redhat.plugins]
  const chosen: string = `"$(test -e ${debian}/${check} && echo ${debian} || echo ${redhat})"`
  return `${macroFree(chosen)}/${nrpeLine([check, ...options])}`
}

/** The comment that explains the commands without a fixed directory. */
export const aboutPluginDirectory =
  '# Each command finds the plugin directory of its host, on Debian and on Red Hat.\n'
