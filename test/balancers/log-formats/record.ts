/** Lets one real nginx log the same requests in many formats. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { connect } from 'node:net'
import type { LogFormat } from '../../../lib/balancers/nginx/logs/layout.ts'
import { findProgram } from '../../../lib/host/probes/programs/command.ts'
import { makeDirectory } from '../../support/temporary.ts'
import { until } from '../../support/until.ts'

export interface Recorded {
  readonly isOrdinary: boolean
  /** The value of each variable, from a log in JSON. */
  readonly truth: Readonly<Record<string, string>>
  /** One for each format. */
  readonly entries: readonly string[]
}

/** No other test listens on this address. */
const address: string = '127.0.92.1'
const browser: string =
  'Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/124.0'

function formatRequest(path: string, ...headers: readonly string[]): string {
  return [`GET ${path} HTTP/1.0`, 'Host: my-shop.example', ...headers, '', ''].join('\r\n')
}

const formatLogin = (user: string): string => `Authorization: Basic ${btoa(`${user}:x`)}`

const ordinary: readonly string[] = [
  ...['/', '/error', '/retry', '/dead', '/own', '/fallback', '/css?family=A|B,C'].map(path =>
    formatRequest(path, `User-Agent: ${browser}`),
  ),
  formatRequest('/retry', 'User-Agent: curl/8', 'X-Forwarded-For: 192.0.2.1, 192.0.2.2', formatLogin('ann')),
  formatRequest('/a', 'User-Agent: check_http/2 (a)', 'Referer: https://a.example/?b', 'Cookie: a=1; b=2'),
]

/** Puts a text into each place that a client chooses. */
function formatAwkward(text: string): string[] {
  const line: string = text.replaceAll('\n', ' ')
  const headers: string[] = ['User-Agent', 'Referer', 'X-Forwarded-For', 'Backend'].map(
    name => `${name}: ${line}`,
  )
  return [
    formatRequest(
      `/retry${encodeURI(text)}`,
      ...headers,
      formatLogin(text),
      `Content-Length: ${text.length}`,
    ) + text,
    `GET / HTTP/1.0\r\nHost: ${line}\r\n\r\n`,
    `GET / HTTP/1.0${line}\r\n\r\n`,
  ]
}

function formatConfig(formats: readonly LogFormat[], folder: string): string {
  const names: string[] = [...new Set(formats.flatMap(({ text }) => text.match(/(?<=\$)\w+/g) ?? []))]
  const json: string = JSON.stringify(Object.fromEntries(names.map(name => [name, `$${name}`])))
  const logs: string[] = [...formats, { escaping: 'json', text: json }].map(
    ({ escaping, text }, at) =>
      `log_format f${at} escape=${escaping} '${text}'; access_log ${folder}/${at} f${at};`,
  )
  return `daemon off; master_process off; pid ${folder}/pid; error_log ${folder}/errors; events {}
  http {
    ${['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(each => `${each}_temp_path ${folder};`).join(' ')}
    ${names.flatMap(name => (name.startsWith('own') ? `map $pid $${name} { default a-1; }` : [])).join(' ')}
    ${logs.join('\n')}
    upstream retry { server ${address}:18092 max_fails=0; server unix:${folder}/app backup; }
    upstream dead { server ${address}:18092 max_fails=0; server ${address}:18093 max_fails=0; }
    server {
      listen ${address}:18091; listen unix:${folder}/app; access_log off;
      location / { return 200 ${'a'.repeat(503)}; }
      location /error { return 500; }
    }
    server {
      listen ${address}:18090; server_name my-shop.example;
      location / { proxy_pass http://${address}:18091; }
      location /retry { proxy_pass http://retry; }
      location /dead { proxy_pass http://dead; }
      location /own { return 503; }
      location /fallback { proxy_pass http://dead; error_page 502 = @other; }
      location @other { proxy_pass http://retry; }
    }
  }`
}

export async function record(formats: readonly LogFormat[]): Promise<Recorded[]> {
  using folder = makeDirectory()
  const file: string = folder.write('nginx.conf', formatConfig(formats, folder.path))
  using _nginx = spawn(findProgram('nginx') ?? 'nginx', ['-c', file], { stdio: 'inherit' })
  await until('nginx starts', () => existsSync(`${folder.path}/pid`) || undefined)
  const lengths: number[] = []
  const readNew = (at: number): string => {
    const bytes: Buffer = readFileSync(`${folder.path}/${at}`)
    const text: string = bytes.toString('latin1', lengths[at])
    lengths[at] = bytes.length
    return text
  }
  const all: Recorded[] = []
  const send = async (request: string): Promise<void> => {
    const socket = connect(18090, address).resume()
    socket.write(request, 'latin1')
    await once(socket, 'close')
    const truth = JSON.parse(await until('nginx logs', () => readNew(formats.length) || undefined))
    all.push({ isOrdinary: ordinary.includes(request), truth, entries: formats.map((_, at) => readNew(at)) })
  }
  for (const request of ordinary) await send(request)
  // The best forgery is a real entry of a failed request.
  const forgeries: string[] = (all[1]?.entries ?? []).map(entry =>
    entry.replace(/\b0\.0\d\d/g, '77.000').replace(/\b20\d\d\b/g, '1999'),
  )
  for (const text of ['|500|9|', ' 500 9 ', '" 500 9 "\\', '\t\xff : a:1, b:2', ...forgeries])
    for (const request of formatAwkward(text)) await send(request)
  return all
}
