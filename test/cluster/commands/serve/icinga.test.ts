import { expect, test } from 'vitest'
import { renderIcingaCommands } from '../../../../lib/cluster/commands/objects/write/icinga2-commands.ts'
import { parseIcingaArguments } from '../../../../lib/cluster/commands/serve/icinga/request.ts'
import { parseOptions } from '../../../../lib/plugin/options/parse.ts'
import { checks, variants } from '../../../support/contract.ts'

test.each(variants.map((variant, at) => ({ ...variant, at })))(
  '$title gets each argument through ifw-api too',
  ({ table, at, choice }) => {
    const definition = renderIcingaCommands(checks).split('object CheckCommand')[at + 1] ?? ''
    const [plugin = [], api = []] = definition
      .split('vars.ifw_api_arguments')
      .map(part => [...part.matchAll(/^ {4}"(--[^"]+)" = /gm)].map(([, key = '']) => key))
    expect(api.filter(key => !choice.includes(key))).toEqual(plugin)
    const exampleOf = (key: string) => {
      const option = table[key.replace(/^--|=$/g, '')]
      return option !== undefined && 'kind' in option && (option.type !== 'maybe' || key.endsWith('='))
        ? option.kind.example
        : true
    }
    const words = parseIcingaArguments(
      JSON.stringify(Object.fromEntries(api.map(key => [key, exampleOf(key)]))),
    )
    expect(parseOptions(table, words ?? ['refused'])).toMatchObject({ ok: true })
  },
)
