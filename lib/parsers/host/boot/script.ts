/** A line that has an effect at a start, without quotes and comments. */
export interface Line {
  readonly text: string
  /** `/etc/rc.local:12` */
  readonly place: string
}

/** A file that a script names. */
export interface Reference {
  /** A path, or the name of a program. */
  readonly name: string
  /** `program`: it is run. `shell`: a shell gets it as its script. `argument`: it may be either data or a program. */
  readonly use: 'program' | 'shell' | 'argument'
  readonly line: Line
}

const longestLine = 2_000
/** Characters that the variables of one file may add. */
const mostExpanded = 100_000
const stopBranch = /^\(?(?:stop|status|down)(?:\s?\|\s?[\w-]+)*\s?\)/
const stopFunction = /^(?:function )?(?:\w+_)?stop ?\(\)/
const removal = /^(?:pre-|post-)?down |\bip (?:-\w+ )*[ar]\w* (?:del|flush)|\bifconfig .* down\b/

/**
 * The lines of a script or of a file with settings. Simple variables have their values, and the part for `stop` is missing.
 * It does not run the script, so it does not know which conditions hold.
 */
export function listLines(text: string, path: string): Line[] {
  const variables = new Map<string, string>()
  const lines: Line[] = []
  let end: RegExp | undefined
  let begun = ''
  let room: number = mostExpanded
  const expand = (whole: string, braced?: string, bare = ''): string => {
    const value: string = (room > 0 ? variables.get(braced ?? bare) : undefined) ?? whole
    room -= value.length
    return value
  }
  for (const [at, raw] of text.split('\n').entries()) {
    const joined: string = `${begun}${raw.trimEnd()}`.slice(0, longestLine)
    begun = joined.endsWith('\\') ? joined.slice(0, -1) : ''
    if (begun !== '') continue
    const plain: string = joined
      .replace(/\s+/g, ' ')
      .replace(/(?:^| )#.*|^ ?;(?!;).*/, '')
      .replace(/["']/g, '')
      .trim()
    end ??= stopBranch.test(plain) ? /;;|^esac/ : stopFunction.test(plain) ? /(?:^|; )\}$/ : undefined
    if (end !== undefined) {
      if (end.test(plain)) end = undefined
      continue
    }
    const line: string = plain.replace(/\$\{(\w+)\}|\$(\w+)/g, expand).slice(0, longestLine)
    const [, name, value = ''] = /^(?:export |local |readonly )?(\w+)=([^;]{0,200})$/.exec(line) ?? []
    if (name !== undefined) variables.set(name, value)
    if (line !== '' && !removal.test(line)) lines.push({ text: line, place: `${path}:${at + 1}` })
  }
  return lines
}

const prefix = /^(?:if|then|else|elif|do|!|exec|nohup|sudo|env|(?:pre-|post-)?up|\w+=.*)$/
const shell = /^(?:\/usr)?(?:\/bin\/)?(?:ba|da|k|z)?sh$/
/** They do not run their arguments, and read no settings from them. */
const passive = /^(?:\[\[?|test|echo|printf|logger|ls|cp|mv|rm|ln|touch|mkdir|chmod|chown)$/

/** Each command of a line, as its words from the program on. */
export function listCommands({ text }: Pick<Line, 'text'>): string[][] {
  return text.split(/[;&|()`]/).flatMap(command => {
    const words: string[] = command.split(' ').filter(Boolean)
    const at: number = words.findIndex(word => !prefix.test(word))
    return at < 0 ? [] : [words.slice(at)]
  })
}

export function listReferences(line: Line): Reference[] {
  return listCommands(line).flatMap(([program = '', ...words]): Reference[] => {
    if (passive.test(program) || /^(?:stop|status)$/.test(words.at(-1) ?? '')) return []
    if (program === 'service') return [{ name: `/etc/init.d/${words[0]}`, use: 'program', line }]
    const script = shell.test(program) ? words.find(word => !word.startsWith('-')) : undefined
    const isCommand: boolean = words.some(word => /^-\w*c$/.test(word))
    const paths: string[] = words
      .filter((word, at) => word !== script && !words[at - 1]?.endsWith('>'))
      .flatMap(word => /^(?:<|[\w-]+=)?(\/.+)/.exec(word)?.[1] ?? [])
    return [
      { name: script ?? program, use: script === undefined || isCommand ? 'program' : 'shell', line },
      ...paths.map((name): Reference => ({ name, use: 'argument', line })),
    ]
  })
}

/** The line starts this service or program. */
export function startsService(line: Line, service: string): boolean {
  const name: string = service.replace(/\.service$/, '')
  if (!line.text.includes(name)) return false
  const isIt = (word: string): boolean => word.replace(/^.*\/|\.service$/g, '') === name
  return listCommands(line).some(([program = '', ...words]) => {
    if (isIt(program)) return !words.some(word => /^(?:stop|status|reload|-[tv])$/.test(word))
    const isManager = /(?:^|\/)(?:systemctl|service|rc-service|docker|podman)$/.test(program)
    const starts = words.some(word => /^(?:start|restart|reload-or-restart|--now|\$.*)$/.test(word))
    return isManager && starts && words.some(isIt)
  })
}
