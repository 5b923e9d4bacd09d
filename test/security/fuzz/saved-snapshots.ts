/** The target for the file of `--from`. */

import { renderStatusJson, renderStatusMetrics } from '../../../lib/cluster/commands/status/output/data.ts'
import { makeStatus } from '../../../lib/cluster/commands/status/output/status.ts'
import { renderStatusText } from '../../../lib/cluster/commands/status/output/text.ts'
import { makeClusterDashboard } from '../../../lib/cluster/commands/status/page/board.ts'
import { renderPage } from '../../../lib/cluster/commands/status/page/page.ts'
import { runWhatIf } from '../../../lib/cluster/commands/what-if/command.ts'
import { readSavedSnapshot } from '../../../lib/cluster/wire/saved-snapshot.ts'
import { success } from '../../../lib/host/probes/outcome.ts'
import type { Probes } from '../../../lib/host/probes/probes.ts'
import { probesThat } from '../../support/probes.ts'
import { readFixtures, type Target } from './target.ts'

const control = /(?!\n)[\p{Cc}\u202e]/u

/** Whatever the reader accepts, each view and each prediction must show it: without a control character, and without a probe. */
export async function showSavedSnapshot(text: string): Promise<void> {
  const read = readSavedSnapshot(text)
  const outputs: string[] = read.ok ? [] : [read.text]
  if (read.ok) {
    const { snapshot: look, since } = read.value
    const worst = makeStatus(look, since)
    outputs.push(
      renderStatusText({ worst }, { colour: false, isVerbose: true }),
      renderStatusJson(worst),
      renderStatusMetrics(worst),
      renderPage([makeClusterDashboard(worst, since), makeClusterDashboard(worst, since, true)]),
    )
    const [director = 'none', server = 'none'] = [look.layout.directors, look.layout.realServers].map(
      ([first]) => first?.name,
    )
    for (const question of [[], ['--stop', director], ['--reboot', server], ['--reload', director]])
      outputs.push(await askWhatIf(text, question))
  }
  const line = outputs
    .find(each => control.test(each))
    ?.split('\n')
    .find(each => control.test(each))
  if (line !== undefined) throw new Error(`a control character is shown: ${JSON.stringify(line)}`)
}

async function askWhatIf(text: string, question: readonly string[]): Promise<string> {
  const refusing = probesThat(() => Promise.reject(new Error('a saved look has led to a probe')))
  const probes: Probes = {
    ...refusing,
    readFile: async (path, ...rest) =>
      path === 'look.json' ? success(Buffer.from(text)) : refusing.readFile(path, ...rest),
  }
  const program = { checks: {}, probes, siteDirectory: '', colour: false }
  const words = ['--from', 'look.json', '-v', ...question]
  const { stdout, stderr = '' } = await runWhatIf(words, new AbortController().signal, program)
  return stdout + stderr
}

export const savedSnapshotTarget: Target = {
  name: 'saved look',
  group: 'saved looks',
  seeds: [
    ...readFixtures('saved-looks/*.json'),
    ...readFixtures('proxy/look-app2-down.json'),
    ...readFixtures('releases/0.1[12].0/stored/looks/one-outage.json'),
  ],
  expands: true,
  run: showSavedSnapshot,
}
