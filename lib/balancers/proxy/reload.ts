/** Formats the commands that test and reload a proxy. A hint never reloads a proxy without testing its files. */

import { fix } from '@lvs/host/findings'
import { type Failure, failure } from '@lvs/host/probes'
import { quoteWord } from '@lvs/plugin/text'
import type { RunningProxy } from './proxy.ts'

/** The maximum length of a command. A monitoring host refuses a longer one in the response of an agent. */
const maxLength: number = 300

export function formatTest({ paths, words: [path], process, reader }: RunningProxy): string {
  return [path?.startsWith('/') ? path : process, ...reader.formatTest(paths).usual].map(quoteWord).join(' ')
}

/** The command that tests the files of a proxy, and reloads it if they are valid. */
export function formatReload(proxy: RunningProxy): string {
  const reload: string = `systemctl reload ${quoteWord(proxy.unit ?? proxy.process)}`
  const command: string = `${formatTest(proxy)} && ${reload}`
  // Only HAProxy takes so many paths, and its usual unit tests them before a reload.
  return command.length <= maxLength ? command : reload
}

export function explainUnloaded(proxy: RunningProxy): Failure {
  const command: string = proxy.unit === undefined ? formatTest(proxy) : formatReload(proxy)
  return failure('malformed', `${proxy.name} has not loaded its present files`, [
    fix('Test them, then reload it', command),
  ])
}
