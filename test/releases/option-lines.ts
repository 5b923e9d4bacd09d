import type { OptionTable } from '../../lib/plugin/options/option.ts'

/**
 * The lines of the public surface for a table of options.
 * @param program `check_vip_service --tcp`, `lvs-checks status`
 */
export function describeOptions(program: string, table: OptionTable, positional?: string): string[] {
  const lines = Object.entries(table).flatMap(([name, option]) => {
    const placeholder = 'kind' in option ? option.kind.placeholder : ''
    const words = /^[a-z\d-]+(?:\|[a-z\d-]+)+$|^DR\|/.test(placeholder) ? placeholder.split('|') : []
    const { type, short } = option
    return [
      `--${name}`,
      ...(short === undefined ? [] : [`--${name} is -${short}`]),
      ...(option.aliases ?? []).map(alias => `--${name} is --${alias}`),
      ...(type === 'single' || (type === 'many' && !option.valueIsOptional)
        ? []
        : [`--${name} works without a value`]),
      ...('kind' in option ? [`--${name} takes a value`] : []),
      ...(type === 'many' || type === 'count' ? [`--${name} is repeatable`] : []),
      ...words.map(word => `--${name} takes ${word}`),
      ...(name === positional ? [`--${name} can be omitted before its value`] : []),
    ]
  })
  return lines.map(line => `option ${program}: ${line}`)
}
