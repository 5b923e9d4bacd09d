import { execFile } from 'node:child_process'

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
  const report = () => {
    const words = ['--ready', `--status=${describe()}`, 'WATCHDOG=1']
    execFile(
      'systemd-notify',
      words,
      { env: { NOTIFY_SOCKET, PATH: '/usr/bin:/bin' }, timeout: 5_000 },
      () => undefined,
    )
  }
  report()
  // Before version 246, systemd loses the message of a program that has already ended.
  setTimeout(report, 1_000)
  setInterval(report, Number(WATCHDOG_USEC ?? 60e6) / 1000 / 6)
}
