/**
 * Clients that keep their connections open, on the monitoring host of the lab. Each line in the pipe /run/holding/todo is an
 * order, and the program answers with a line in /run/holding/done:
 *
 * - `open HOST PORT NUMBER begun` opens connections, and sends half a request on each. With `silent`, it sends nothing.
 * - `finish` completes all requests. The answer is JSON: for each `HOST PORT`, how many have got no page.
 * - `end` ends the program.
 */
import { once } from 'node:events'
import { openSync, writeSync } from 'node:fs'
import { connect, Socket } from 'node:net'
import { createInterface } from 'node:readline'

const start = 'GET / HTTP/1.0\r\n'
/** A broken connection usually gets a reset at once. A busy guest needs some seconds for a healthy one. */
const patience = 10_000

interface Held {
  readonly place: string
  readonly socket: Socket
  readonly rest: string
  readonly page: Promise<string>
}

const held: Held[] = []

async function open(host: string, port: number, isBegun: boolean): Promise<void> {
  const socket = connect(port, host).on('error', () => undefined)
  let page = ''
  socket.on('data', part => {
    page += part
  })
  const closed = new Promise<string>(resolve => socket.on('close', () => resolve(page)))
  await once(socket, 'connect')
  if (isBegun) socket.write(start)
  held.push({ place: `${host} ${port}`, socket, rest: `${isBegun ? '' : start}\r\n`, page: closed })
}

async function finish(): Promise<Record<string, number>> {
  const broken: Record<string, number> = {}
  await Promise.all(
    held.splice(0).map(async ({ place, socket, rest, page }) => {
      const timer = setTimeout(() => socket.destroy(), patience)
      socket.write(rest)
      const isServed = (await page).includes('Welcome')
      clearTimeout(timer)
      broken[place] = (broken[place] ?? 0) + Number(!isServed)
    }),
  )
  return broken
}

// Opened for both directions, the pipes stay open between two orders.
const output = openSync('/run/holding/done', 'r+')
const input = new Socket({ fd: openSync('/run/holding/todo', 'r+'), readable: true, writable: false })
for await (const line of createInterface({ input })) {
  const [order, host = '', port, number, kind] = line.split(' ')
  if (order === 'end') process.exit()
  for (let left = Number(number ?? 0); left > 0; left--) await open(host, Number(port), kind === 'begun')
  writeSync(output, `${JSON.stringify(order === 'finish' ? await finish() : {})}\n`)
}
