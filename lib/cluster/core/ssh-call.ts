/** The word before the state, if the restricted key refuses a call. */
export const sshService = 'LVS SSH'

/**
 * With this word after `env`, serve asks `lvs-checks ssh-command` to stay for further calls. An older agent ignores it.
 * If it stays, a zero byte and the exit code follow its output. It then reads the next command from stdin, up to a zero byte.
 */
export const stayWord = 'LVS_CHECKS_STAY=1'
