/** Steps of several remedies. */

export const compareServers = {
  run: 'check_vip_service -H VIP --connections 10 --realserver RIP',
  text: 'Run this on the monitoring host, with --realserver for each real server. It shows whether the director or a real server is at fault.',
} as const

export const onRealServer = {
  run: 'check_lvs_realserver --vip VIP -p PORT',
  text: 'Run this on each real server. It shows what is wrong, with the command that fixes it.',
} as const
