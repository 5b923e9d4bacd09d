import type { Diagnostic } from '../diagnostic.ts'
import type { SourceFile, Sources } from '../sources.ts'

/**
 * Finds the diagnostics that disappear if the user adds the missing braces where their hints say.
 * @param diagnose returns all diagnostics of a configuration
 */
export function findRepaired(
  sources: Sources,
  diagnostics: readonly Diagnostic[],
  diagnose: (sources: Sources) => readonly Diagnostic[],
): ReadonlySet<Diagnostic> {
  const places = diagnostics.flatMap(({ from }) => from ?? [])
  // With several missing braces, the place of each one is less certain.
  const [place] = places
  if (place === undefined || places.length > 1) return new Set()
  const addBrace = (file: SourceFile) =>
    file.path === place.file
      ? {
          ...file,
          text: file.text
            .split('\n')
            .toSpliced(place.line - 1, 0, '}')
            .join('\n'),
        }
      : file
  const remaining = diagnose({
    main: sources.main.map(addBrace),
    includes: new Map([...sources.includes].map(([key, files]) => [key, files.map(addBrace)])),
  })
  if (remaining.some(isMissingBrace)) return new Set()
  const keyOf = ({ rule, mark }: Diagnostic, addedLines: number) => {
    const isMoved = mark?.file === place.file && mark.line >= place.line
    return `${rule} ${mark?.file}:${isMoved ? mark.line + addedLines : mark?.line}`
  }
  const keys = new Set(remaining.map(each => keyOf(each, 0)))
  return new Set(diagnostics.filter(each => !isMissingBrace(each) && !keys.has(keyOf(each, 1))))
}

function isMissingBrace({ rule }: Diagnostic): boolean {
  return rule === 'missing-brace'
}
