/** What PostgreSQL and Redis answer, with one character for each byte. greetings.ts has MySQL and SMTP. */

export function pgMessage(type: string, body: string): string {
  const length: Buffer = Buffer.alloc(4)
  length.writeUInt32BE(body.length + 4)
  return `${type}${length.toString('latin1')}${body}`
}

export const pgError = (code: string, text: string): string =>
  pgMessage('E', `SFATAL\0C${code}\0M${text}\0\0`)
const loggedIn: string = pgMessage('R', '\0\0\0\0')

export const pgAnswers = {
  password: pgMessage('R', '\0\0\0\nSCRAM-SHA-256\0\0'),
  full: pgError('53300', 'sorry, too many clients already'),
  starting: pgError('57P03', 'the database system is starting up'),
  noEntry: pgError('28000', 'no pg_hba.conf entry for host "192.0.2.100"'),
  noRole: loggedIn + pgError('28000', 'role "lvs_checks" does not exist'),
  noProcess: 'Ecould not fork new process for connection: Cannot allocate memory\n\0',
  standby: loggedIn + pgMessage('S', 'in_hot_standby\0on\0') + pgMessage('Z', 'I'),
} as const

const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`

export const redisAnswers = {
  pong: '+PONG\r\n',
  password: '-NOAUTH Authentication required.\r\n',
  loading: '-LOADING Redis is loading the dataset in memory\r\n',
  primary: bulk('# Replication\r\nrole:master\r\nconnected_slaves:0\r\n'),
  replica: bulk('# Replication\r\nrole:slave\r\nmaster_link_status:up\r\n'),
} as const
