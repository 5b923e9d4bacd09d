import type { Socket } from 'node:net'
import { expect, test } from 'vitest'
import { runCheck } from '../../../../lib/cluster/registry.ts'
import { splitWords } from '../../../../lib/plugin/text/shell-word.ts'
import { takeSample } from '../../../support/sweep.ts'
import { startTcp } from '../../../support/tcp-server.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { listLeaks, mark, plant } from './markers.ts'

/** Each server repeats the request. */
const answers: readonly ((request: string, target: string) => string)[] = [
  request => `HTTP/1.0 200 OK\r\n\r\n${request}`,
  (request, target) =>
    `HTTP/1.0 500 No ${target}\r\nX-Echo: ${encodeURIComponent(request)}\r\n\r\n${request}`,
  (_, target) => `HTTP/1.0 302 Found\r\nLocation: ${target}\r\n\r\n`,
  request => request,
  () => '',
]

const outputs: readonly string[] = ['-vvv', '--output json', '--output prometheus']
const page: string = 'check_vip_service -B -L -f follow --max-redirs 1 -s absent'

/** HOST, PORT and DIR stand for those of the test. */
const calls: readonly string[] = [
  `${page} -I HOST -p PORT -u /health/@call:path@`,
  `${page} -I HOST -p PORT -u '/@call:file@.html?key=@call:query@'`,
  `${page} -I HOST -p PORT -u '/health;jsessionid=@call:parameter@'`,
  `${page} -I HOST -p PORT -u 'http://shop.example.com/@call:proxy-path@?key=@call:proxy-query@'`,
  `${page} 'http://HOST:PORT/hook/@call:url-path@?key=@call:url-query@'`,
  `${page} -I HOST -p PORT -a monitor:@call:authorization@ -b monitor:@call:proxy@`,
  `${page} -I HOST -p PORT -k 'X-Api-Key: @call:header@' -k 'Cookie: sid=@call:cookie@' -P pin=@call:post@`,
  `${page} -I HOST -p PORT --auth-file DIR/login --query-file DIR/query`,
  `${page} -I HOST -p PORT --bearer-file DIR/bearer`,
  `${page} -I HOST -p PORT --extra-opts shop@DIR/plugins.ini`,
  'check_vip_service -I HOST -p PORT -u /health/@call:path@ --connections 2 --realserver HOST:PORT',
  "check_vip_service --tcp -H HOST -p PORT -E -s 'AUTH @call:send@\\r\\n' -q 'BYE @call:quit@' -e absent",
  'check_vip_service --tcp -H HOST -p PORT --protocol redis --auth-file DIR/login',
  'check_vip_service --udp -H HOST -p PORT -s @call:datagram@ -e absent -t 1',
  'check_lvs_realserver -H HOST -n 0 -p PORT -u /health/@call:path@?key=@call:query@',
]

const mistakes: readonly string[] = [
  'check_vip_service -I HOST -p PORT -u health/@call:path@',
  "check_vip_service -I HOST -p PORT -u '/a b/@call:path@'",
  'check_vip_service -I HOST -p PORT -u /a/@call:path@ -u /b/@call:file@',
  'check_vip_service -I HOST -p PORT /health/@call:path@',
  'check_vip_service HOST:PORT/health/@call:path@',
  'check_vip_service ftp://HOST/@call:path@',
  'check_vip_service http://monitor:@call:authorization@@HOST:PORT/@call:path@',
  'check_vip_service -I http://HOST:PORT/@call:path@',
  'check_vip_service -I HOST -p PORT -u/health/@call:path@ --url=/@call:file@',
  'check_vip_service --tcp -H HOST -p PORT -u /health/@call:path@',
  'check_vip_service --tcp -H HOST -p PORT -s @call:send@ -s @call:quit@',
  'check_vip_service --udp -H HOST -p PORT --send-hex @call:datagram@zz',
  'check_vip_service -I HOST -p PORT -k X-Api-Key: @call:header@',
  'check_vip_service -I HOST -p PORT -k Authorization: Bearer @call:header@',
  'check_vip_service -I HOST -p PORT -a monitor @call:authorization@',
  'check_vip_service -I HOST -p PORT -a @call:authorization@',
  'check_vip_service -I HOST -p PORT --password=@call:authorization@',
  'check_vip_service -I HOST -p PORT --auth-file monitor:@call:authorization@',
  'check_vip_service -I HOST -p PORT --bearer-env @call:header@',
  'check_vip_service -I HOST -p PORT --bearer-file @call:header@',
  'check_lvs_realserver -H HOST -n 0 -p PORT -u health/@call:path@',
  'check_vip_ping http://HOST/@call:path@',
  "check_lvs_cluster --call 'check_vip_service -a monitor:@call:authorization@ \"'",
  "check_lvs_cluster --call '-a monitor:@call:authorization@'",
  'check_lvs_cluster --call check_vip_service -a monitor:@call:authorization@',
]

async function run(line: string, answer: (typeof answers)[number] | undefined): Promise<string[]> {
  const reply = (socket: Socket) =>
    socket.once('data', part => socket.end(answer?.(`${part}`, `${part}`.split(' ')[1] ?? '') ?? ''))
  await using server = await startTcp(reply)
  using directory = makeDirectory()
  directory.write('login', `monitor:${mark('file:login')}\n`, 0o600)
  directory.write('query', `key=${mark('file:query')}\n`, 0o600)
  directory.write('bearer', `${mark('file:bearer')}\n`, 0o600)
  directory.write('plugins.ini', plant('[shop]\nurl=/@file:url@\nheader=X-Key: @file:header@\n'), 0o600)
  const typed: string = line.replaceAll('HOST', server.host).replaceAll('PORT', `${server.port}`)
  const call: string = plant(typed.replaceAll('DIR', directory.path))
  const words: string[] = splitWords(call) ?? expect.fail(call)
  const all: string[][] = [
    ...outputs.map(output => [...words, ...output.split(' ')]),
    ['check_lvs_cluster', '--agent', '--call', call],
  ]
  const results = await Promise.all(all.map(each => runCheck(each, new AbortController().signal)))
  expect(results[0]?.stdout).toMatch(/^[A-Z ]+ - /)
  return listLeaks(results.map(({ stdout, stderr }, at) => [outputs[at] ?? 'the agent', stdout + stderr]))
}

test.each(takeSample(calls, 3))('no output has a secret of %s', async line => {
  expect((await Promise.all(answers.map(answer => run(line, answer)))).flat()).toEqual([])
})

test.each(takeSample(mistakes, 3))('no message has a secret of %s', async line => {
  expect(await run(line, answers[0])).toEqual([])
})
