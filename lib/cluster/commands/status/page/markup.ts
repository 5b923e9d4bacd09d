import { clean } from '@lvs/plugin/text'

/** HTML that needs no further escaping. */
export class Markup {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }
}

type Part = Markup | string | number | undefined | false | readonly Part[]

/** A template that escapes everything but Markup. */
export function html(texts: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  return new Markup(texts.map((text, at) => text + renderPart(parts[at])).join(''))
}

function renderPart(part: Part): string {
  if (part === undefined || part === false) return ''
  if (part instanceof Markup) return part.text
  if (typeof part === 'object') return part.map(renderPart).join('')
  return clean(`${part}`.replace(/[&<>"'|]/g, character => `&#${character.charCodeAt(0)};`))
}
