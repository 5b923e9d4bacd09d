import { restart } from '../remedy-steps.ts'

export const listTable = {
  run: 'ipvsadm -Ln',
  text: 'The virtual server, and below it its real servers with their weights.',
} as const

export const showConfigured = {
  run: 'grep -rn -A 30 "virtual_server VIP" /etc/keepalived',
  text: 'What is configured.',
} as const

export const showFileTimes = {
  run: 'ls -l --time-style=full-iso /etc/keepalived',
  text: 'Check whether a file has changed since keepalived loaded it.',
} as const

export const reloadIfChanged = {
  run: 'systemctl reload keepalived',
  text: 'Do this if a file has changed since keepalived loaded it. This cuts off the clients of anything that the change removes.',
} as const

export const loadScheduler = {
  run: 'modprobe ip_vs_SCHEDULER',
  text: 'Do this if the log reports an unknown scheduler (lb_algo). Then restart keepalived.',
} as const

/** Fixes a difference: a file is not loaded, or somebody used ipvsadm. */
export const reloadOrUndo = [
  reloadIfChanged,
  { text: 'If somebody used ipvsadm, run the ipvsadm command in the hint. It moves no VIP.' },
  { ...restart, text: `Or let keepalived create the whole table again. ${restart.text}` },
] as const

export const askServer = {
  run: 'check_lvs_realserver -H RIP -p PORT',
  text: 'Run this on a host of its network: it shows whether the service answers.',
} as const

export const askOnServer = {
  run: 'check_lvs_realserver --vip VIP -p PORT',
  text: 'Run this on the real server: it shows what is wrong and how to fix it.',
} as const

export const showFailures = {
  run: 'journalctl -u keepalived -g "Removing|Adding|failed|succe" -n 50',
  text: 'Which health check failed, when, and why.',
} as const
