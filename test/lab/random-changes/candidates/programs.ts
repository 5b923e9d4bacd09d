/** Mutations of the files and the limits of the programs that run on a host. */
import { basename } from 'node:path'
import { quoteWord } from '../../../../lib/plugin/text/shell-word.ts'
import type { Daemon } from '../../topologies/shop/testbed.ts'
import type { Kind, Mutation } from '../change.ts'
import { varyWord } from './values.ts'

export type Ask = (script: string) => Promise<string>

/** The owner of a process may change its soft limits, also in a container without CAP_SYS_RESOURCE. */
const prlimit: string =
  '/usr/bin/setpriv --reuid $(ps -o uid= $pid) --regid $(ps -o gid= $pid) --clear-groups prlimit --pid $pid'

export async function mutateDaemon(
  ask: Ask,
  { name, files, reload, stop, start }: Daemon,
): Promise<Mutation[]> {
  const limits: string = await ask(`pid=$(pgrep -ox ${name}); ${prlimit} --raw --noheadings -o RESOURCE,SOFT`)
  const limit = (resource: string, value: string): string =>
    `for pid in $(pgrep -x ${name}); do ${prlimit} --${resource.toLowerCase()}=${value}: || :; done`
  return [
    ...(await mutateFiles(ask, name === 'keepalived' ? name : 'proxy', files, reload)),
    // A low limit of memory or time only kills the process, and the limit is gone with it.
    ...[...limits.matchAll(/^(NOFILE|NPROC|MEMLOCK|LOCKS) (\S+)/gm)].flatMap(([, resource = '', old = '']) =>
      ['8', '16', '1000'].map(
        (value): Mutation => ({
          kind: 'program',
          setting: `${resource} of ${name}`,
          title: `limit ${resource} of ${name} from ${old} to ${value}`,
          cause: limit(resource, value),
          repair: limit(resource, old),
          namedBy: [[resource], [name, 'limit', value], [name, 'files', value]],
        }),
      ),
    ),
    {
      kind: 'program',
      setting: name,
      title: `stop ${name}`,
      cause: stop,
      repair: start,
      namedBy: ['not running', 'stopped', 'listener'].map(phrase => [name, phrase]),
    },
  ]
}

/** Each line can disappear, and each value can change or disappear. */
export async function mutateFiles(ask: Ask, kind: Kind, files: string, reload: string): Promise<Mutation[]> {
  const text: string = await ask(`grep -Hn . ${files}`)
  const lines = [...text.matchAll(/^([^:\n]+):(\d+):([ \t]*)([^\s#}'].*?)(;| \{|)(?: +#.*)?$/gm)].map(
    ([, file = '', number = '', indent = '', content = '', end = '']) => ({
      file,
      number,
      indent,
      words: content.split(/\s+/),
      end,
    }),
  )
  return lines.flatMap(({ file, number, indent, words, end }) => {
    const [keyword = ''] = words
    const place: string = `${basename(file)}:${number}`
    const copy: string = `/run/before-${basename(file)}`
    const edit = (changed: readonly string[], phrases: readonly string[]): Mutation => {
      const line: string = changed.join(' ')
      const script: string =
        line === '' ? `${number}d` : `${number}s|.*|${indent}${line.replace(/[\\|&]/g, '\\$&')}${end}|`
      return {
        kind,
        setting: /^\d/.test(keyword) ? 'address' : keyword,
        title: `${place} from "${words.join(' ')}" to "${line}"`,
        cause: `cp ${file} ${copy}\nsed -i ${quoteWord(script)} ${file}\n${reload}`,
        repair: `cp ${copy} ${file}\n${reload}`,
        // A keyword such as `server` is also a word of many sentences.
        namedBy: [[place], keyword.includes('_') ? [keyword] : phrases],
      }
    }
    const edits: Mutation[] = words.flatMap((word, at) => {
      if (at === 0)
        return /^\d/.test(word) ? varyWord(word).map(other => edit(words.with(0, other), [other])) : []
      const siblings: string[] = lines.flatMap(each => (each.words[0] === keyword && each.words[at]) || [])
      const others: string[] = [...new Set([...varyWord(word), ...siblings])].filter(each => each !== word)
      return [
        ...others.map(other => edit(words.with(at, other), [keyword, other])),
        ...(at > 1 ? [edit(words.toSpliced(at, 1), [keyword, word, basename(file)])] : []),
      ]
    })
    return end === ' {' ? edits : [...edits, edit([], [keyword, basename(file)])]
  })
}
