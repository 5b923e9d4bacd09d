/** The changes that scenarios make in a shop. */
import type { Scenario } from '../../runner/scenario.ts'
import { onEach } from '../../runner/work.ts'
import type { Rule } from './programs/application.ts'
import type { Traffic } from './programs/clients.ts'
import { type Program, writeJson } from './programs.ts'

/** The folders of shapes/. */
export type ShapeName = 'dr' | 'nat' | 'haproxy' | 'nginx'

/** Scripts of root, for each of these hosts. In a guest, the host `lab` is the switch. */
export interface Change {
  readonly on: readonly string[]
  readonly cause: string
  readonly repair?: string
}

/** The cause and the repair of a scenario. The repairs run in the opposite order. */
export function change(...changes: readonly Change[]): Pick<Scenario, 'cause' | 'repair'> {
  return {
    cause: changes.map(({ on, cause }) => onEach(on, cause)),
    repair: changes.toReversed().map(({ on, repair }) => (repair === undefined ? [] : onEach(on, repair))),
  }
}

/** It matches if one of the patterns does. */
export function anyOf(...patterns: readonly RegExp[]): Pick<RegExp, 'test'> {
  return { test: text => patterns.some(each => each.test(text)) }
}

/** All clients are behind this host. */
export const router: string = 'router'

/** The name or the address of web1, web2 or web3. */
export const matchServer = (number: number): RegExp => new RegExp(`\\bweb${number}\\b|\\d\\.2${number}\\b`)

export function changeApplication(on: readonly string[], ...rules: readonly Rule[]): Change {
  return { on, cause: instruct('application', rules), repair: instruct('application', []) }
}

export function changeTraffic(traffic: Traffic): Change {
  return { on: [router], cause: instruct('clients', traffic), repair: instruct('clients', {}) }
}

function instruct(program: Program, value: unknown): string {
  return `${writeJson(`/run/${program}.json`, value)}kill -HUP $(cat /run/${program}.pid)`
}

/** Edits a file with sed, and then runs `reload`. The change fails if the file stays the same. */
export function editFile(on: readonly string[], file: string, script: string, reload: string): Change {
  const copy: string = `/run/before${file.replaceAll('/', '-')}`
  const cause: string = `cp ${file} ${copy}
sed -i '${script}' ${file}
if cmp -s ${file} ${copy}; then exit 1; fi
${reload}`
  return { on, cause, repair: `cp ${copy} ${file}\n${reload}` }
}
