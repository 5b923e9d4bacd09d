import type { Step } from '../core/remedy.ts'
import { type BySystem, listSystems } from '../core/systems.ts'

/** Steps that many remedies share. */

/**
 * A step for each system. People often read a remedy on another host than the one that needs it.
 * @param text continues "On Debian: "
 */
export function onEachSystem(run: BySystem, text: string): Step[] {
  return listSystems().map(system => ({ run: run(system), text: `On ${system.title}: ${text}` }))
}

export const showAgentGroups: readonly Step[] = onEachSystem(
  ({ nrpe }) => `id ${nrpe.user}`,
  'the groups of the user of NRPE.',
)

/** Where any of the systems configures its addresses and routes. */
export const networkFolders: string = listSystems()
  .flatMap(({ network }) => network)
  .join(' ')

export const keepalivedLog: Step = {
  run: 'journalctl -u keepalived -n 50',
  text: 'The messages of keepalived. Look at the first error: later ones are often its consequences.',
}

export const keepalivedStatus: Step = {
  run: 'systemctl status keepalived',
  text: 'If keepalived has stopped, this shows "failed" or "inactive". The last lines show why.',
}

/** Comes before any step that loads keepalived.conf. */
export const lintFirst: Step = {
  run: 'check_keepalived_config',
  text: 'The file must have no errors. keepalived also starts with a broken file, but ignores parts of it.',
}

export const reload: Step = {
  run: 'systemctl reload keepalived',
  text: 'keepalived loads the file. This only cuts off the clients of VIPs and servers that you have removed from it.',
}

export const restart: Step = {
  run: 'systemctl restart keepalived',
  text: 'Check the other director first: the VIPs of this one move there, and back if preemption is on.',
}

export const orRestart: Step = {
  run: 'systemctl restart keepalived',
  text: 'Or restart keepalived. Check the other director first: the VIPs move there meanwhile.',
}

/** A shorter command would reset the forwarding method and the tunnel of the real server. */
export function drainServer(purpose: string): Step {
  const how =
    'Copy the line of the real server from this list. Run it with ipvsadm, but with -e for -a, and with -w 0.'
  return {
    run: 'ipvsadm -Sn',
    text: `${purpose} ${how} check_ipvs_drift then shows the command that undoes it.`,
  }
}

export const showTable: Step = {
  run: 'cat /proc/net/ip_vs',
  text: 'The IPVS table in hexadecimal. Unlike ipvsadm, this does not load the kernel module.',
}

export const grantAccess: Step = {
  run: 'lvs-checks permissions',
  text: 'Run it as root. It shows the commands that give the agent access. On a host without an agent, add the check with its options.',
}

export const whoMayRead: Step = {
  run: 'namei -l /etc/keepalived/keepalived.conf',
  text: 'Find the folder or file that is missing, or that the user of the check cannot open.',
}
