/**
 * The monitoring host sets this variable for each call by ssh. Older agents ignore it.
 * With the value `sudo`, the check runs as root if its user may do that. With `user`, it does not.
 */
export const sshVariable = 'LVS_CHECKS_SSH'

/** The word before the state, if the restricted key refuses a call. */
export const sshService = 'LVS SSH'

/** Further options of a call by ssh. An older agent ignores this variable, but it would refuse them on its command line. */
export const newerOptionsVariable = 'LVS_CHECKS_OPTIONS'
