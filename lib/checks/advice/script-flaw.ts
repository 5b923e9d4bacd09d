import { type Action, fix, runCommand } from '@lvs/host/findings'
import type { ScriptDefect } from '@lvs/host/keepalived'
import { quote, quoteWord } from '@lvs/plugin/text'

/** Says why a script cannot run. The text follows the name of the script. */
export function describeFlaw({ reason, line = 1, interpreter = '' }: ScriptDefect): string {
  const texts: Readonly<Record<ScriptDefect['reason'], string>> = {
    'line ends':
      line === 1
        ? 'cannot run: it has Windows line ends (CR LF)'
        : `has a Windows line end (CR LF) in line ${line}`,
    'byte order mark': 'cannot run as a service: it begins with a byte order mark',
    'not executable': 'is not executable',
    'no first line': 'cannot run as a service: it does not begin with #!',
    'no interpreter': `cannot run: its first line names ${quote(interpreter)}, which does not exist`,
  }
  return texts[reason]
}

/** Returns the fix for a script that cannot run. */
export function fixFlaw({ reason, interpreter }: ScriptDefect, path: string): Action {
  const word: string = quoteWord(path)
  // Without this option, sed would replace a link such as /etc/rc.local with a file.
  const edit = (script: string): Action => runCommand(`sed -i --follow-symlinks '${script}' ${word}`)
  const actions: Readonly<Record<ScriptDefect['reason'], Action>> = {
    'line ends': edit('1s/^\\xef\\xbb\\xbf//; s/\\r$//'),
    'byte order mark': edit('1s/^\\xef\\xbb\\xbf//'),
    'not executable': runCommand(`chmod a+x ${word}`),
    'no first line': edit('1i #!/bin/bash'),
    'no interpreter': fix(`Install ${interpreter}, or correct the first line of ${path}`),
  }
  return actions[reason]
}
