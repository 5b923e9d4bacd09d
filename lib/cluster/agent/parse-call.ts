import { openIniFiles, synonyms } from '@lvs/checks/runtime'
import { failure, type Outcome, type Probes, success } from '@lvs/host/probes'
import type { OptionTable, OptionValues } from '@lvs/plugin'
import { commonOptions, readFileWords } from '@lvs/plugin/runner'
import { parseCommand } from '#load/options/command.ts'

/** Parses the words of a --call of a check with one mode, with its --extra-opts. */
export async function parseCall<T extends OptionTable>(
  check: string,
  options: T,
  argv: readonly string[],
  probes: Probes,
): Promise<Outcome<OptionValues<typeof commonOptions & T>>> {
  const table = { ...commonOptions, ...options }
  const words = await readFileWords(check, [{ table }], argv, openIniFiles(probes), synonyms)
  if (!words.ok) return failure('malformed', `--call: ${words.text}`)
  const parsed = parseCommand(table, [...words.value, ...argv])
  return parsed.ok ? success(parsed.values) : failure('malformed', `--call: ${parsed.problem}`)
}
