/** Asks each `HOST:PORT[,WEBSITE,PATH]` of the command line twice a second, and prints the result of each request. It ends with its input. */
import { connect } from 'node:net'

function ask(target: string): void {
  const [host = '', port, website = host, path = '/'] = target.split(/[:,]/)
  const request = `GET ${path} HTTP/1.0\r\nHost: ${website}\r\n\r\n`
  const socket = connect(Number(port), host, () => socket.write(request))
  socket.setTimeout(2_000, () => socket.destroy()).on('error', () => undefined)
  let page = ''
  socket.on('data', part => {
    page += part
  })
  socket.on('close', () => console.log(target, page.includes(' 200 ') && page.endsWith('page\n'), Date.now()))
}

setInterval(() => process.argv.slice(2).forEach(ask), 500)
process.stdin.on('end', () => process.exit()).resume()
