/**
 * `npm start` lets the built `lvs-checks status` judge what the lab has recorded on a real cluster, before and after a fault.
 * Its files stay in a folder, for the commands that it suggests. An argument names another folder.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { quoteWord } from '../lib/core/shell-word.ts'
import { readTexts } from '../test/lab/status/look-files.ts'
import { writePair } from './demo/pair.ts'

const root: string = join(import.meta.dirname, '..')
const folder: string = process.argv[2] ?? relative('.', join(root, '.demo'))
const program: string = relative('.', join(root, 'dist/lvs-checks'))
const recorded: Map<string, string> = readTexts(
  new URL('../test/fixtures/status/wall.txt.zst', import.meta.url),
)

mkdirSync(folder, { recursive: true })
const healthy: string = saveLook('healthy', 'healthy.json')
console.log(
  'This demo replays measurements of a real cluster: keepalived on lvs1 and lvs2, with four web servers.',
)
show('Everything works:', 'status', '--from', healthy)
show('Somebody stops keepalived on lvs1:', 'status', '--from', saveLook('failedOver', 'failover.json'))
console.log('\nTry next:')
suggest('A web server has failed', 'status', '--from', saveLook('serverDown', 'web1.json'))
suggest('May I stop lvs1 now?', 'what-if', '--from', healthy, '--stop', 'lvs1')
suggest(
  'These two files look correct. Would a failover work?',
  'what-if',
  '--files-only',
  ...writePair(folder),
)
suggest('Your own cluster, after you have read docs/guide.md', 'status', 'HOST1', 'HOST2', '--ssh')

function saveLook(scene: string, name: string): string {
  const path: string = join(folder, name)
  writeFileSync(path, recorded.get(scene) ?? '')
  return path
}

function writeCommand(argv: readonly string[]): string {
  return [program, ...argv].map(quoteWord).join(' ')
}

function show(introduction: string, ...argv: readonly string[]): void {
  console.log(`\n${introduction}\n\n$ ${writeCommand(argv)}`)
  const { error } = spawnSync(program, argv, { stdio: 'inherit' })
  if (error !== undefined) throw error
}

function suggest(title: string, ...argv: readonly string[]): void {
  console.log(`  # ${title}\n  ${writeCommand(argv)}`)
}
