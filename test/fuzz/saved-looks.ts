/** The target for the file of `--from`. */

import { readSavedLook } from '../../lib/cluster/wire/saved-look.ts'
import { renderStatusJson, renderStatusMetrics } from '../../lib/commands/status/output/data.ts'
import { makeStatus } from '../../lib/commands/status/output/status.ts'
import { renderAnswer } from '../../lib/commands/status/output/text.ts'
import { makeBoard } from '../../lib/commands/status/page/board.ts'
import { renderPage } from '../../lib/commands/status/page/page.ts'
import { readFixtures, type Target } from './target.ts'

/** Whatever the reader accepts, each view must show it, without a control character. Returns false if the reader refuses it. */
export function showSavedLook(text: string): boolean {
  const read = readSavedLook(text)
  const outputs: string[] = read.ok ? [] : [read.text]
  if (read.ok) {
    const { look, since } = read.value
    const worst = makeStatus(look, since)
    outputs.push(
      renderAnswer({ worst }, { colour: false, isVerbose: true }),
      renderStatusJson(worst),
      renderStatusMetrics(worst),
      renderPage([makeBoard(worst, since)]),
    )
  }
  const shown = /.{0,60}(?!\n)[\p{Cc}\u202e]/u.exec(
    outputs.find(each => /(?!\n)[\p{Cc}\u202e]/u.test(each)) ?? '',
  )
  if (shown !== null) throw new Error(`a control character is shown: ${JSON.stringify(shown[0])}`)
  return read.ok
}

export const savedLookTarget: Target = {
  name: 'saved look',
  group: 'saved looks',
  seeds: readFixtures('saved-looks/*.json'),
  expands: true,
  run: showSavedLook,
}
