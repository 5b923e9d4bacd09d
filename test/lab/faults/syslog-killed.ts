import type { Fault } from '../fault.ts'
import { silent } from '../sightings.ts'

export const fault: Fault = {
  title: 'the syslog daemon of the active director is killed, and nobody writes the log',
  kind: 'director',
  cause: [{ on: 'd1', run: 'kill -9 $(pidof syslogd)' }],
  seen: [silent],
  fix: [{ on: 'd1', run: 'pidof syslogd || syslogd -O /var/log/messages' }],
}
