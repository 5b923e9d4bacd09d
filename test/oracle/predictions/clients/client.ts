/** Asks each `HOST:PORT` of the command line twice a second, and prints the result of each request. It ends with its input. */
import { connect } from 'node:net'

function ask(target: string): void {
  const [host, port] = target.split(':')
  const socket = connect(Number(port), host as string, () => socket.write('GET / HTTP/1.0\r\n\r\n'))
  socket.setTimeout(2_000, () => socket.destroy()).on('error', () => undefined)
  let page = ''
  socket.on('data', part => {
    page += part
  })
  socket.on('close', () => console.log(target, page.includes(' 200 '), Date.now()))
}

setInterval(() => process.argv.slice(2).forEach(ask), 500)
process.stdin.on('end', () => process.exit()).resume()
