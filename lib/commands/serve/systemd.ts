import { spawn } from 'node:child_process'
import type { Socket } from 'node:net'

/** A shell starts each systemd-notify, because a fork of this large process would double the cost. It ends with its input. */
const relay = 'while read -r status; do systemd-notify --ready "--status=$status" WATCHDOG=1; done'

/**
 * Reports to systemd that this process is ready, and again and again that it does not hang. Node has no datagram sockets for
 * that, so systemd-notify sends the message.
 * @param describe the line for `systemctl status`
 */
export function reportToSystemd(describe: () => string): void {
  const { NOTIFY_SOCKET, WATCHDOG_USEC } = process.env
  // Programs that Nagios runs through us must not speak for this service.
  delete process.env.NOTIFY_SOCKET
  if (NOTIFY_SOCKET === undefined) return
  const env = { NOTIFY_SOCKET, PATH: '/usr/bin:/bin' }
  const shell = spawn('/bin/sh', ['-c', relay], { env, stdio: ['pipe', 'ignore', 'ignore'] })
  // Without the shell, systemd misses the messages, and starts this service again.
  shell.on('error', () => undefined).unref()
  const input = (shell.stdin as Socket).unref().on('error', () => undefined)
  const report = () => input.write(`${describe().replaceAll('\n', ' ')}\n`)
  report()
  // Before version 246, systemd loses the message of a program that has already ended.
  setTimeout(report, 1_000)
  setInterval(report, Number(WATCHDOG_USEC ?? 60e6) / 1000 / 6)
}
