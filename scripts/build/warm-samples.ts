/** The servers and files that the calls of the warm-up use. */

import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import fs, { mkdtempSync, type PathLike, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { type AddressInfo, createServer as createTcpServer } from 'node:net'
import { join, relative } from 'node:path'
import { attempt } from '../../lib/host/probes/attempt.ts'
import { quoteWord, quoteWords } from '../../lib/plugin/text/shell-word.ts'

const logged: readonly string[] = [
  'Keepalived[1]: Starting Keepalived v2.2.7 (01/16,2022)',
  'Keepalived_vrrp[2]: (VI_1) Entering BACKUP STATE (init)',
  'Keepalived_vrrp[2]: VRRP_Script(chk_port) succeeded',
  'Keepalived_vrrp[2]: (VI_1) Entering MASTER STATE',
  'kernel: IPVS: ipvs loaded.',
]

/**
 * Gives this process a state directory of its own in WORK, and TCP counters that are 0.
 * If the real counters showed packet loss, the agent would ping the neighbours of this machine.
 */
export function isolateFromHost(work: string): void {
  process.env.LVS_CHECKS_CACHE = mkdtempSync(join(work, 'state-'))
  const directory: string = mkdtempSync(join(work, 'counters-'))
  const copies = new Map<PathLike, string>()
  for (const name of ['snmp', 'netstat']) {
    const [real, copy] = [`/proc/net/${name}`, join(directory, name)]
    writeFileSync(copy, attempt(() => readFileSync(real, 'latin1').replace(/ \d+/g, ' 0')) ?? '')
    copies.set(real, copy)
  }
  const { openSync } = fs
  fs.openSync = (path, ...rest) => openSync(copies.get(path) ?? path, ...rest)
}

/**
 * Starts the servers, and writes the files into a directory. Returns the value of each placeholder of warm-calls.ts.
 * @param agent the command that answers instead of check_nrpe
 */
export async function startSamples(
  directory: string,
  agent: readonly string[],
): Promise<Map<string, string>> {
  const web = createServer((request, response) => {
    response.statusCode = request.url === '/' ? 200 : 404
    response.end('hello')
  })
  const mail = createTcpServer(socket => {
    socket.on('error', () => undefined).once('data', () => socket.end('221 Bye\r\n'))
    socket.write('220 mail.example.com ESMTP\r\n')
  })
  const echo = createSocket('udp4', (message, { port, address }) => {
    // This bit turns a query of DNS into a response.
    message[2] = (message[2] ?? 0) | 0x80
    echo.send(message, port, address)
  })
  for (const server of [web, mail]) await once(server.listen(0, '127.0.0.1'), 'listening')
  await once(echo.bind(0, '127.0.0.1'), 'listening')
  const [nrpe, log] = [join(directory, 'check_nrpe'), join(directory, 'syslog')]
  writeFileSync(nrpe, `#!/bin/sh\nexec ${quoteWords(agent)}\n`, { mode: 0o755 })
  writeFileSync(log, logged.map(line => `${new Date().toISOString()} lvs1 ${line}\n`).join(''))
  return new Map([
    ['PORT', String((web.address() as AddressInfo).port)],
    ['MAIL', String((mail.address() as AddressInfo).port)],
    ['ECHO', String(echo.address().port)],
    ['CONFIG', 'warm-keepalived.conf'],
    ['LOG', relative('.', log)],
    ['TABLE', 'warm-ip_vs'],
    ['NRPE', quoteWord(nrpe)],
    ['SITE', 'warm-site.yaml'],
  ])
}
