/** Words for the sentences of findings. */

import { placeholder } from '@lvs/host/findings'
import { findScript } from '@lvs/host/keepalived-conf'
import { joinPhrases, type Phrase, say } from '@lvs/plugin/text'

/** Lists phrases in a sentence, as joinWords() lists words. */
export function listPhrases(items: readonly Phrase[], max = 5): Phrase {
  const shown = items.length > max + 1 ? [...items.slice(0, max), `${items.length - max} more`] : items
  const [last = ''] = shown.slice(-1)
  return shown.length < 2 ? last : say`${joinPhrases(shown.slice(0, -1), ', ')} and ${last}`
}

/** A check prints these two placeholders as they are. The cluster tool replaces them with names. */
export const thisDirector = placeholder('host', 'this director')

export const requestingHost = placeholder('asker', 'this host')

/** Names the first script that keepalived runs when one of these instances becomes MASTER: `notify_master /bin/start`. */
export function nameScript(instances: Parameters<typeof findScript>[0]): string | undefined {
  const script = findScript(instances)
  return script && `${script.keyword} ${script.program}`
}
