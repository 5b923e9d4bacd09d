/** A program: the application server. The player dictates each answer in two headers, so all other requests succeed. */
import { createServer } from 'node:http'

createServer(({ headers }, response) => {
  response.statusCode = Number(headers['x-status'] ?? 200)
  response.setHeader('Content-Type', 'text/plain')
  setTimeout(() => response.end('shop\n'.repeat(180)), Number(headers['x-ms'] ?? 5))
}).listen(80, '0.0.0.0', () => console.log('ready'))
