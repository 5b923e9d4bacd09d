import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { parseOutput } from '../support/output.ts'
import { makeDirectory } from '../support/temporary.ts'

const root = join(import.meta.dirname, '../..')
const readme = readFileSync(join(root, 'lib/plugin/README.md'), 'utf8')
const [, example = ''] = /^```ts\n(.*?)^```/ms.exec(readme) ?? []

const folder = makeDirectory()
folder.write('check_page.ts', example)
folder.write('package.json', '{ "type": "module" }')
folder.write(
  'tsconfig.json',
  JSON.stringify({ extends: join(root, 'tsconfig.json'), include: ['check_page.ts'] }),
)
symlinkSync(join(root, 'node_modules'), join(folder.path, 'node_modules'))

const server = createServer(({ url }, response) => {
  if (url !== '/hang') response.writeHead(url === '/' ? 200 : 503).end()
}).listen(0, '127.0.0.1')
await once(server, 'listening')
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`

afterAll(() => {
  server.close().closeAllConnections()
  folder[Symbol.dispose]()
})

function start(program: string, words: string[]): Promise<{ exitCode: unknown; stdout: string }> {
  return new Promise(resolve =>
    execFile(program, words, { cwd: folder.path }, (error, stdout, stderr) =>
      resolve({ exitCode: error?.code ?? 0, stdout: stdout + stderr }),
    ),
  )
}

const check = (...words: string[]) => start(process.execPath, ['check_page.ts', ...words])

describe.concurrent('the example of the README', () => {
  test('has one import and about 30 lines, and passes the type checker', async () => {
    expect(example.match(/^import /gm)).toHaveLength(1)
    expect(example.split('\n').length).toBeLessThan(35)
    expect(await start(join(root, 'node_modules/.bin/tsc'), [])).toEqual({ exitCode: 0, stdout: '' })
  })

  test.each([
    [['-u', url], 0, /^PAGE OK - \S+ answers in \d+ ms \| time=\d+ms;;;0\n$/],
    [['-u', url, '-w', '@0:'], 1, /^PAGE WARNING - .*, expected below 0 ms \| time=\d+ms;@0:;;0\n$/],
    [['-u', `${url}broken`], 2, /^PAGE CRITICAL - the request for \S+ fails\n$/],
    [['-u', `${url}broken`, '--state', 'down=warning'], 1, /^PAGE WARNING - the request/],
    [['-u', `${url}hang`, '-t', '0.1'], 3, /^PAGE UNKNOWN - check_page did not finish within 0.1 s/],
    [['--warnign', '5'], 3, /^PAGE UNKNOWN - unknown option '--warnign', did you mean --warning\?\n$/],
    [['--help'], 3, /^check_page 1\.0\.0 - A web page answers in time\n.*-w, --warning=RANGE/s],
    [['-u', url, '--output', 'prometheus'], 0, /^check_state\{check="check_page",target=""\} 0$/m],
    [
      ['--extra-opts=@missing.ini'],
      3,
      /^PAGE UNKNOWN - --extra-opts: cannot read 'missing.ini': no such file/,
    ],
    [['--extra-opts=@/dev/zero'], 3, /'\/dev\/zero' is not a file of at most 1 MiB/],
  ])('call %# gives the expected output', async (words, exitCode, output) => {
    expect(await check(...words)).toEqual({ exitCode, stdout: expect.stringMatching(output) })
  })

  test('reads its section of --extra-opts', async () => {
    folder.write('plugins.ini', `[check_page]\nurl = ${url}\ncritical = @0:\n`)
    const { exitCode, stdout } = await check('--extra-opts=@plugins.ini')
    expect({ exitCode, ...parseOutput(stdout) }).toMatchObject({
      exitCode: 2,
      service: 'PAGE',
      state: 'CRITICAL',
    })
  })
})
