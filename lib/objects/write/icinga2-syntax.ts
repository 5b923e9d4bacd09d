import { icingaString, macroFree } from './escape.ts'

type Value = true | string | number | readonly string[]

/** Formats an object of Icinga 2 from the lines of its body. */
export function object(type: string, name: string, lines: readonly string[], keyword = 'object'): string {
  return `${keyword} ${type} ${icingaString(name)} {\n${lines.map(line => `  ${line}\n`).join('')}}\n`
}

/** Formats an attribute of an object of Icinga 2. */
export function assign(key: string, value: Value): string {
  return `${key} = ${literal(value)}`
}

/** Formats a value in the language of Icinga 2. */
export function literal(value: Value): string {
  if (typeof value === 'string') return icingaString(value)
  return typeof value === 'object' ? `[ ${value.map(icingaString).join(', ')} ]` : String(value)
}

/** Assigns a custom variable. It escapes `$`, because Icinga looks for macros in the text. */
export function variable(key: string, value: Value): string {
  if (typeof value === 'string') return assign(`vars.${key}`, macroFree(value))
  return assign(`vars.${key}`, typeof value === 'object' ? value.map(macroFree) : value)
}
