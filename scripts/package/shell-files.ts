import type { Check } from '../../lib/checks/runtime/check.ts'
import { registry } from '../../lib/cluster/registry.ts'
import { renderBashCompletion } from '../generate/completion-bash.ts'
import { renderZshCompletion } from '../generate/completion-zsh.ts'
import { renderManPages } from '../generate/man-page.ts'

/** The files that each package makes from the option tables, by their names. */
export interface ShellFiles {
  readonly man: ReadonlyMap<string, string>
  readonly completion: Readonly<Record<'lvs-checks.bash' | '_lvs-checks', string>>
}

const notice: string = 'Generated from the option tables of the checks: do not edit.'

export async function renderShellFiles(): Promise<ShellFiles> {
  const checks: Check[] = await Promise.all(Object.values(registry).map(load => load()))
  const pages: [string, string][] = [...renderManPages(checks)]
  return {
    man: new Map(pages.map(([name, text]) => [`${name}.1`, `.\\" ${notice}\n${text}`])),
    completion: {
      'lvs-checks.bash': `# ${notice}\n\n${renderBashCompletion(checks)}`,
      '_lvs-checks': renderZshCompletion(checks, notice),
    },
  }
}
