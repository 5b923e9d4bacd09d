import { flag } from '@lvs/plugin'

/** Defines --firewall. Without it, the check never runs sudo to read the firewall. */
export const firewallOption = (section: string) =>
  flag({ help: 'Read the rules of the firewall with sudo if this user may not read them.', section })
