import { once } from 'node:events'
import { globSync, mkdirSync, readFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { messageEnd } from '../../../../lib/cluster/commands/serve/nagios/job.ts'
import { parsePlainCall } from '../../../../lib/cluster/commands/serve/plain-call.ts'
import { builtChecks } from '../../../integration/monitoring-systems/nagios.ts'
import { startServe } from '../../../integration/monitoring-systems/serve.ts'
import { examples } from '../../../support/contract.ts'
import { hideLoad } from '../../../support/hosts/host.ts'
import { makeLan } from '../../../support/lan.ts'
import { need } from '../../../support/need.ts'
import { makeDirectory } from '../../../support/temporary.ts'
import { startSteadyPair } from '../../../support/vrrp.ts'

const root = join(import.meta.dirname, '../../../..')

/** Each call of a check in a block of the docs, without its comment. */
const documented = globSync(['README.md', 'docs/**/*.md'], { cwd: root })
  .flatMap(page => readFileSync(join(root, page), 'utf8').match(/^```(?:sh)?\n[\s\S]*?^```$/gm) ?? [])
  .flatMap(block => [
    ...block.matchAll(/^(?:\$ )?(?:lvs-checks )?(check_(?:lvs|vip|ipvs|keep)\w+(?: .*?)?)(?: +#.*)?$/gm),
  ])
  .map(([, line = '']) => line)
  .filter(line => parsePlainCall(line) !== undefined)
const lines = [
  ...new Set([
    ...documented,
    'check_vip_ping -w foo',
    'check_vip_service --tcp 192.0.2.10 -p 1 --output json',
  ]),
]

/**
 * Masks measured times, and the number of replies: a check also sees the replies to other checks.
 * Thresholds and all other numbers must be the same.
 */
const withoutMeasures = (text: string) =>
  text.replace(/(?<==)[\d.]+(?=m?s\b)|[\d.]+(?= m?s\b)|(?<=replies=)\d+/g, 'N')

/** Nagios itself changes what a plugin prints, so this test takes its place. */
function makeQueryHandler() {
  const workers = new Map<string, { socket: Socket; jobs: number }>()
  const waiting = new Map<string, (fields: Map<string, string>) => void>()
  const server = createServer(async socket => {
    const [, plugin = ''] = /plugin=(\w+)/.exec(String(await once(socket, 'data'))) ?? []
    workers.set(plugin, { socket, jobs: 0 })
    let rest = ''
    socket
      .setEncoding('utf8')
      .on('error', () => undefined)
      .write('OK\0')
    socket.on('data', text => {
      const messages = (rest + text).split(messageEnd)
      rest = messages.pop() ?? ''
      for (const message of messages) {
        const fields = new Map(
          message.matchAll(/(\w+)=([^\0]*)\0/g).map(([, key = '', value = '']) => [key, value]),
        )
        waiting.get(`${plugin} ${fields.get('job_id')}`)?.(fields)
      }
    })
  })
  const run = async (line: string) => {
    const [plugin = ''] = line.split(' ')
    const worker = workers.get(plugin)
    if (worker === undefined) throw new Error(`no worker has registered for ${plugin}`)
    const id = worker.jobs++
    worker.socket.write(`job_id=${id}\0type=0\0command=${builtChecks}/${line}\0timeout=60\0${messageEnd}`)
    const fields = await new Promise<Map<string, string>>(resolve => waiting.set(`${plugin} ${id}`, resolve))
    return { exitCode: Number(fields.get('wait_status')) >> 8, stdout: fields.get('outstd') ?? '' }
  }
  return { server, run }
}

need(
  'netns',
  'keepalived',
  'binaries',
)('lvs-checks serve', () => {
  test('prints what the executable prints, for every example in the docs', async () => {
    expect(documented.length).toBeGreaterThanOrEqual(examples.length)
    await using lan = await makeLan()
    await startSteadyPair(lan)
    await hideLoad(lan.d2)
    // The examples name these hosts. Without them, the error would depend on the state of the neighbour table.
    await lan.x.shell('ip address add 192.0.2.11/24 dev eth0; ip address add 192.0.2.12/24 dev eth0')
    // With the usual limit, chance would decide how many datagrams are refused.
    for (const host of [lan.d1, lan.x]) await host.shell('sysctl -qw net.ipv4.icmp_ratemask=0')
    using folder = makeDirectory()
    mkdirSync(join(folder.path, 'rw'))
    const { server, run } = makeQueryHandler()
    await once(server.listen(join(folder.path, 'rw/nagios.qh')).unref(), 'listening')
    await using serve = await startServe({
      nagios: { folder: folder.path },
      host: lan.d2,
      words: ['--max-threads', '50'],
    })

    const compare = async (line: string) => {
      const both = await Promise.all([run(line), lan.d2.run(['sh', '-c', `${builtChecks}/${line}`])])
      const [served, executed] = both.map(
        ({ exitCode, stdout }) => `${withoutMeasures(stdout)}exit code ${exitCode}`,
      )
      expect.soft(served, line).toBe(executed)
    }
    const waiting = lines.values()
    await Promise.all(
      Array.from({ length: 6 }, async () => {
        for (const line of waiting) await compare(line)
      }),
    )
    expect(serve.printed()).not.toContain('process of its own')
  }, 180_000)
})
