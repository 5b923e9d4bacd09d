/** `lvs-checks init` writes site files to this directory, and `lvs-checks status` finds them there. */
export const siteDirectory: string = '/etc/lvs-checks'
