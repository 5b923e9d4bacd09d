import { flag } from '@lvs/plugin'

/** --firewall: without it, the check never runs sudo for the packet filter. */
export const firewallOption = (section: string) =>
  flag({ help: 'Read the rules of the firewall with sudo if this user may not read them.', section })
