/**
 * The environment variable that the monitoring host sets for each call by ssh.
 * With the value `sudo`, the check runs as root if its user may do that. With `user`, it does not.
 */
export const sshVariable = 'LVS_CHECKS_SSH'

/** The checks that the restricted ssh key and the privileged helper run. */
const agentChecks = [
  'check_lvs_cluster',
  'check_lvs_director',
  'check_ipvs_drift',
  'check_keepalived_config',
  'check_vip_conflict',
  'check_lvs_realserver',
] as const

/** The name of a check that an agent may run. */
export type AgentCheck = (typeof agentChecks)[number]

/** True if an agent may run the check of this name. */
export function isAgentCheck(name: string): name is AgentCheck {
  return agentChecks.some(check => check === name)
}
