/** `lvs-checks init` writes site files to this directory, and `lvs-checks status` finds them there. */
export const siteFolder: string = '/etc/lvs-checks'
