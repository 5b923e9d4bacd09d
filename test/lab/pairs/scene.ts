import { readdirSync } from 'node:fs'
import { setupUser } from '../../../lib/cluster/site/file/ssh-login.ts'
import type { Snapshot } from '../../../lib/cluster/wire/look.ts'
import type { Run } from '../../support/binary.ts'
import type { Followed, Reader } from '../follow.ts'
import { type Design, loginOf } from './configs.ts'
import { Pair } from './pair.ts'
import { followInPair } from './stage.ts'
import { anyName } from './words.ts'

/** A fault, or a harmless situation. */
export interface Scene {
  readonly name: string
  readonly title: string
  readonly design: Design
  /** Runs before keepalived and the proxies start. */
  prepare?(pair: Pair): Promise<unknown>
  /** Brings about the situation, and proves it without our checks. It throws an error if the proof fails. */
  play(pair: Pair): Promise<unknown>
  /** Runs at the same time as `status`. */
  meanwhile?(pair: Pair): Promise<unknown>
  /** The fault only hits some requests, so any two runs may differ in their state. */
  readonly hitsByChance?: true
  /** More options for `status`. */
  readonly argv?: readonly string[]
  /**
   * The first line must name this host. With the indented lines that continue it, it must match each pattern. A harmless situation has no cause.
   * The host is a director, or a back end by its name in the proxy, or else by its address. Of a list, one is enough.
   */
  readonly cause?: { readonly host: string | readonly string[]; readonly words: readonly RegExp[] }
  /** How a user follows the printed steps. `cannotPlay`: the setup of the scene does not survive this event. */
  readonly reader?: Reader<(pair: Pair) => Promise<unknown>> & {
    readonly cannotPlay?: 'a reload' | 'a reboot'
  }
  /** A line that matches one of these patterns is a false statement. */
  readonly untrue: readonly RegExp[]
}

/** `set` is the name of its file in scenes/. */
export type ListedScene = Scene & { readonly set: string }

export type Score = 'named' | 'named later' | 'noticed' | 'missed' | 'quiet' | 'false alarm' | 'not played'

export interface Result {
  readonly scene: ListedScene
  readonly score: Score
  readonly falseStatements: readonly string[]
  /** The output of `status`, or the reason why the scene was not played. */
  readonly output: string
  readonly look?: Snapshot | undefined
  readonly followed?: Followed | undefined
}

export async function listScenes(): Promise<ListedScene[]> {
  const files = readdirSync(new URL('scenes', import.meta.url)).sort()
  const sets = files.map(async file => {
    const { scenes }: { scenes: readonly Scene[] } = await import(
      new URL(`scenes/${file}`, import.meta.url).href
    )
    return scenes.map(scene => ({ ...scene, set: file.replace(/\.ts$/, '') }))
  })
  return (await Promise.all(sets)).flat()
}

/**
 * Plays a scene in a pair of its own, and asks `status` once. For a fault, root must get the same cause as the restricted agent.
 * Then it follows the steps for a fault, if `follows` is set.
 */
export async function playScene(scene: ListedScene, follows: boolean): Promise<Result> {
  try {
    await using pair = await Pair.start(scene.design, scene.prepare)
    await scene.play(pair)
    const argv = scene.argv ?? []
    // Older releases cannot save a look.
    const asked: Promise<Run & { look?: Snapshot }> = follows ? pair.askStatus(argv) : pair.runStatus(argv)
    const isCompared: boolean = scene.cause !== undefined && loginOf(scene.design) === setupUser
    const [{ exitCode, stdout, stderr, look }, ofRoot] = await Promise.all([
      asked,
      isCompared ? pair.runStatus([...argv, '--ssh-option', 'User=root']) : undefined,
      scene.meanwhile?.(pair),
    ])
    const { score, falseStatements } = scoreOutput(scene, exitCode, stdout)
    const isSame: boolean =
      ofRoot === undefined ||
      (nameCause(ofRoot.stdout) === nameCause(stdout) &&
        (ofRoot.exitCode === exitCode || scene.hitsByChance === true))
    const differences: string[] = isSame ? [] : [`root gets another answer: ${ofRoot?.stdout}`]
    const fail = (error: unknown): Followed => ({ outcome: 'failed', note: `${error}` })
    const followed = look && scene.cause && (await followInPair(pair, scene, look).catch(fail))
    return {
      scene,
      score,
      falseStatements: [...falseStatements, ...differences],
      output: stdout + stderr,
      look,
      followed,
    }
  } catch (error) {
    return { scene, score: 'not played', falseStatements: [], output: `${error}\n` }
  }
}

/** The rule of the first fault, and the hosts of its advice. */
function nameCause(stdout: string): string {
  const [hosts, rule] = [/^(?:fix it|look next)( on [^:]+)?:/m, /lvs-checks explain (.+)/].map(
    each => each.exec(stdout)?.[1],
  )
  return `${rule} ${hosts}`
}

export function scoreOutput(
  { cause, untrue }: Pick<Scene, 'cause' | 'untrue'>,
  exitCode: number | null,
  output: string,
): Pick<Result, 'score' | 'falseStatements'> {
  const lines = output.split('\n')
  const falseStatements = lines.filter(line => untrue.some(pattern => pattern.test(line)))
  if (cause === undefined) return { score: exitCode === 0 ? 'quiet' : 'false alarm', falseStatements }
  if (exitCode === 0) return { score: 'missed', falseStatements }
  const patterns = [anyName(...[cause.host].flat()), ...cause.words]
  const isNamedIn = (text = '') => patterns.every(pattern => pattern.test(text))
  const head = /^.*(?:\n {2}\S.*)*/.exec(output)?.[0]
  if (patterns[0]?.test(lines[0] ?? '') && isNamedIn(head)) return { score: 'named', falseStatements }
  return { score: isNamedIn(output) ? 'named later' : 'noticed', falseStatements }
}
