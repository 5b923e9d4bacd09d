/** The servers of the second host. A connection to port 9 stops them all: that is the outage. */

import { readFileSync } from 'node:fs'
import { createServer } from 'node:net'
import type { Identity } from '../../support/certificate.ts'
import { startSite } from '../../support/http-server.ts'
import { listen, type TlsSettings } from '../../support/servers.ts'

process.chdir(process.argv[2] ?? '')

function readTls(name: string): TlsSettings {
  const [cert, key] = ['pem', 'key'].map(extension => readFileSync(`${name}.${extension}`, 'utf8'))
  return { identity: { cert, key } as Identity }
}

for (const host of ['192.0.2.10', '2001:db8::10', '192.0.2.21', '192.0.2.22']) {
  await startSite({ host, port: 80 })
  await startSite({ host, port: 443, tls: readTls('valid') })
  const mail = createServer(socket =>
    socket.on('data', () => socket.end('221 Bye\r\n')).write('220 mail ESMTP\r\n'),
  )
  await listen(mail, { host, port: 25 })
}
await startSite({ host: '192.0.2.10', port: 8443, tls: readTls('expiring') })
await startSite({ host: '192.0.2.10', port: 9443, tls: readTls('expired') })
await startSite({ host: '192.0.2.11', port: 443, tls: readTls('valid') })
await startSite({ host: '192.0.2.12', port: 80 })
await listen(
  createServer(() => process.exit()),
  { host: '192.0.2.13', port: 9 },
)
console.log('ready')
