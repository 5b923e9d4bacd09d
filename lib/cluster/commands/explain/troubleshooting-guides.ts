import type { Pages } from './pages.ts'
import { parseStep, type RemedyStep } from './remedy.ts'

/** A troubleshooting guide for one part of the cluster. Its source is a page in docs/rules/. */
export interface TroubleshootingGuide {
  readonly title: string
  /** A sentence that names the check which covers most of the guide. */
  readonly about: string
  readonly stages: readonly Stage[]
}

/** One thing to examine, with its commands. */
interface Stage {
  readonly name: string
  readonly steps: readonly RemedyStep[]
}

/** The words for `lvs-checks explain`, which are also the names of the pages. */
export const guideNames: readonly string[] = ['director', 'real-server', 'vip', 'service']

export function readGuide(name: string, pages: Pages): TroubleshootingGuide {
  const [head = '', ...stages] = (pages.get(name) ?? '').split(/^\d+\. /m)
  const [, title = '', about = ''] = /^# (.+)\n\n(.+)/m.exec(head) ?? []
  return { title, about, stages: stages.map(parseStage) }
}

function parseStage(text: string): Stage {
  const [name = '', ...steps] = text.split('\n   - ').map(part => part.split('\n')[0] ?? '')
  return { name, steps: steps.map(parseStep) }
}
