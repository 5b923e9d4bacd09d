import { inspect } from '#core/action.ts'
import type { Diagnostic } from '../diagnostic.ts'
import { looksLikeKeyword } from '../file/known-words.ts'
import { adviseForeign } from '../keywords/foreign.ts'
import type { Word } from '../tree.ts'
import { isNewer, newestVersion } from '../version.ts'

/** A keepalived that is newer than our tables may know this word. A known keyword and its typos are still mistakes. */
export function mayBeLaterKeyword({ text }: Word, version: string): boolean {
  return (
    isNewer(version, newestVersion) &&
    /^(?:[a-z][a-z\d]*(?:_[a-z\d]+)*|[A-Z][A-Z\d]*(?:_[A-Z\d]+)*)$/.test(text) &&
    !looksLikeKeyword(text, 2) &&
    adviseForeign(text) === undefined
  )
}

/** The word may be a password, so the sentence does not quote it. */
export function describeLaterKeyword({ mark }: Word, version: string): Diagnostic {
  return {
    rule: 'keyword-not-checked',
    text: `the check does not know this keyword, but keepalived ${version} may know it`,
    mark,
    hint: [inspect('To ask keepalived, add --keepalived-test')],
  }
}
