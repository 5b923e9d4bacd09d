export const compareServers = {
  run: 'check_vip_service -H VIP --connections 10 --realserver RIP',
  text: 'Run this on the monitoring host, with --realserver for each real server. Add the options of your check, such as --tcp or --dns. It shows whether the director or a real server is at fault.',
} as const

export const onRealServer = {
  run: 'check_lvs_realserver --vip VIP -p PORT',
  text: 'Run this on each real server. It shows what is wrong, with the command that fixes it.',
} as const

export const table = {
  run: 'ipvsadm -Ln',
  text: 'Run this on the director. It must show the virtual server, with real servers whose weight is above 0.',
} as const

export const onDirector = {
  run: 'check_lvs_director --firewall',
  text: 'Run this on the active director. It follows the packets of clients, and shows where they stop.',
} as const
