/** All that a user would read in the scenes of a booted shape: its output.txt. */
import { openLook } from '../../lab/status/look-files.ts'
import { askWhatIf, showStatus } from '../answers.ts'
import { listBootedScenes, listFailures, type Predicted } from './predictions.ts'
import type { Scene, Setup, Stop } from './scene.ts'
import type { BootedShape } from './shape.ts'

export async function renderBootedShape(
  shape: BootedShape,
  recording: Readonly<Record<string, Scene>>,
): Promise<string> {
  const texts: string[] = ['Generated from the recordings of this shape: do not edit.\n']
  const listed: string[] = recording.healthy ? await listBootedScenes(shape, recording.healthy.before) : []
  for (const name of new Set([...listed, ...Object.keys(recording)])) {
    const scene: Scene | undefined = recording[name]
    if (scene !== undefined) texts.push(await renderBootedScene(shape, name, scene))
  }
  return texts.join('\n')
}

export async function renderBootedScene(shape: BootedShape, name: string, scene: Scene): Promise<string> {
  const { setup, stop, before, after } = scene
  const predicted: Predicted | undefined = name.startsWith('fail-')
    ? (await listFailures(before)).get(name)
    : undefined
  const title: string | undefined = setup
    ? shape.title
    : ((shape.tasks[name] ?? shape.faults[name])?.title ?? predicted?.condition)
  const mistake: string | undefined = shape.knownMistakes?.[name]
  const parts: (string | undefined)[] = [
    `=== ${[name, title].filter(Boolean).join(': ')}\n`,
    mistake && `Known mistake: ${mistake}\n`,
    setup && renderSetup(setup),
    stop && (await renderStop(before, stop)),
    predicted && `Predicted: ${predicted.verdict}: ${predicted.concerns[0]?.text ?? predicted.outcome}\n`,
    describeClients(scene),
    `monitor# lvs-checks status\n${showStatus(openLook(after))}`,
    setup && `monitor# lvs-checks what-if\n${await askWhatIf(after, [])}`,
  ]
  return parts.filter(Boolean).join('\n')
}

function renderSetup({ output, siteFile }: Setup): string {
  const settings: string = siteFile.replace(/^ *(?:#.*)?\n/gm, '')
  return `monitor# lvs-checks setup DIRECTOR... --cluster shop --yes\n${output}
monitor# grep -v '^ *#' /etc/lvs-checks/shop.yaml\n${settings}`
}

async function renderStop(look: string, { subject, steps, blockedAt }: Stop): Promise<string> {
  const lines: string[] = [
    ...steps.map(step => `Done: ${step}\n`),
    blockedAt ? `Not possible: ${blockedAt}\n` : '',
  ]
  return `monitor# lvs-checks what-if --stop ${subject}\n${await askWhatIf(look, ['--stop', subject])}\n${lines.join('')}`
}

function describeClients({ traffic, failing }: Scene): string {
  const lines: string[] = Object.entries(traffic).map(([name, { requests, lost, longestWait }]) => {
    const end: string = failing.includes(name) ? ', and still fails' : ''
    return `  ${name}: lost ${lost} of ${requests} requests, waited up to ${longestWait} s${end}\n`
  })
  return `Real clients:\n${lines.join('')}`
}
