/** `lvs-checks init` writes site files to this folder, and `lvs-checks status` finds them there. */
export const siteFolder: string = '/etc/lvs-checks'
