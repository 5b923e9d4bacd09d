/** The word before the state, if the restricted key refuses a call. */
export const sshService = 'LVS SSH'

/**
 * With this word after `env`, `lvs-checks serve` requests that `lvs-checks ssh-command` keeps running for further calls.
 * If it keeps running, a zero byte and the exit code follow its output.
 * It then reads the next command from stdin, up to a zero byte.
 */
export const stayWord = 'LVS_CHECKS_STAY=1'
