/**
 * `npm start` asks the built `lvs-checks status` about a small cluster on the loopback, before and after a fault.
 * Then it shows a prediction.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { startCluster } from './demo/cluster.ts'
import { writePair } from './demo/pair.ts'

const program: string = join(import.meta.dirname, '../dist/lvs-checks')

await using cluster = await startCluster()
console.log(
  'Three web servers run on the loopback. A relay stands in for their director, so no VRRP role is known.',
)
await showStatus('Everything works:')
cluster.broken.add('127.0.0.12')
await showStatus(
  'One server begins to answer with errors. Its port stays open, so the director still uses it:',
)
await show(
  'Another cluster has two directors with HAProxy. Their files are correct, but would a failover work?',
  ['what-if', '--files-only', ...writePair(cluster.folder)],
)
console.log('\nTo monitor your own cluster, read docs/guide.md.')

function showStatus(introduction: string): Promise<void> {
  return show(introduction, ['status', '--site', 'shop.yaml'])
}

async function show(introduction: string, argv: readonly string[]): Promise<void> {
  console.log(`\n${introduction}\n\n$ lvs-checks ${argv.join(' ')}`)
  const env = { ...process.env, LVS_CHECKS_CACHE: cluster.folder }
  await once(spawn(program, argv, { cwd: cluster.folder, env, stdio: 'inherit' }), 'close')
}
