/**
 * The service of a real server in the lab: pages over HTTP and HTTPS, and an echo over UDP.
 *
 * It reads its mode from /run/mode for every request: `well`, `500`, `wrong` (another page), `slow` (4 s) or `hang` (never
 * answers). The mode changes the health page only if `+health` follows it. A number such as `404` is the status of the health
 * page alone. SIGHUP reloads the certificate. The service creates /run/serves when it listens, and after a reload.
 */
import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import { hostname } from 'node:os'
import { vips } from '../network.ts'

const ports = [80, 8000, 8080, 8082, 8088]
const name = hostname()

const answer: RequestListener = (request, response) => {
  const [mode = 'well', whole] = readFileSync('/run/mode', 'latin1').trim().split('+')
  const health = request.url === '/health'
  const now = health && whole === undefined ? 'well' : mode
  response.sendDate = false
  response.setHeader('Connection', 'close')
  if (health && /^[1-4]\d\d$/.test(mode)) {
    response.writeHead(Number(mode), { Location: '/' }).end('the health page has moved\n')
    return
  }
  const well = health ? 'ok\n' : `Welcome to the shop, from ${name}\n`
  if (now === 'hang') return
  if (now === '500') response.writeHead(500).end('the database is gone\n')
  else if (now === 'wrong') response.end('It works!\n')
  else if (now === 'slow') setTimeout(() => response.end(well), 4000)
  else response.end(well)
}

// Without an argument, the service listens on all addresses.
const [, , host = '::'] = process.argv
const servers = ports.map(port => createServer(answer).listen(port, host))
const readTls = () => ({ key: readFileSync('/run/tls.pem'), cert: readFileSync('/run/tls.pem') })
const tls = createTlsServer(readTls(), answer).listen(443, host)
process.on('SIGHUP', () => {
  tls.setSecureContext(readTls())
  writeFileSync('/run/serves', '')
})

function startEcho(address: string): Socket {
  const socket = createSocket({ type: address.includes(':') ? 'udp6' : 'udp4', reuseAddr: true })
  return socket.on('message', (text, from) => socket.send(text, from.port, from.address)).bind(53, address)
}
const echo = startEcho(host)
// A socket on all addresses would answer from the address of this host. Some scenes start the service without the VIP.
if (host === '::' || host === '0.0.0.0') startEcho(vips.web).on('error', () => undefined)

void Promise.all([...servers, tls, echo].map(each => once(each, 'listening'))).then(() =>
  writeFileSync('/run/serves', ''),
)
