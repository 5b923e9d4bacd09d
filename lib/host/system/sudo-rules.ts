/** The directory with a readable copy of each user's rules for sudo. A check that finds its copy uses sudo without an option. */
export const sudoRulesDirectory = '/etc/lvs-checks-sudo'

/** Returns the paths of the rules that `lvs-checks permissions --no-door` gives to a user. */
export function locateSudoRules(user: string): { readonly file: string; readonly copy: string } {
  // sudo skips a file whose name contains a dot.
  const name: string = user.replace(/[^\w-]/g, '_')
  return { file: `/etc/sudoers.d/lvs-checks-read-${name}`, copy: `${sudoRulesDirectory}/${name}` }
}
