import { execFile } from 'node:child_process'
import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { makeDirectory } from '../support/temporary.ts'

const root = join(import.meta.dirname, '../..')
const read = (path: string) => readFileSync(join(root, path), 'utf8')

test('the check of CONTRIBUTING.md compiles and runs', async () => {
  const [, example = ''] = /^## Adding a check$.*?^```ts\n(.*?)^```/ms.exec(read('CONTRIBUTING.md')) ?? []
  using folder = makeDirectory()
  folder.write('check.ts', example.replaceAll("'#", `'${root}/lib/checks/`))
  folder.write('main.ts', read('plugins/check_vip_ping.ts').replace('@lvs/checks/vip-ping', './check.ts'))
  folder.write('package.json', '{ "type": "module" }')
  folder.write('tsconfig.json', JSON.stringify({ extends: join(root, 'tsconfig.json'), include: ['*.ts'] }))
  symlinkSync(join(root, 'node_modules'), join(folder.path, 'node_modules'))
  const start = (program: string, ...words: string[]) =>
    new Promise(resolve =>
      execFile(program, words, { cwd: folder.path }, (error, stdout, stderr) =>
        resolve([error?.code ?? 0, stdout + stderr]),
      ),
    )

  expect(await start(join(root, 'node_modules/.bin/tsc'))).toEqual([0, ''])
  expect(await start(process.execPath, 'main.ts')).toEqual(
    existsSync('/proc/net/ip_vs')
      ? [0, 'LVS MODULE OK - the kernel has loaded ip_vs\n']
      : [
          2,
          'LVS MODULE CRITICAL - the kernel has not loaded ip_vs\nmore: lvs-checks explain module-missing\n',
        ],
  )
})
