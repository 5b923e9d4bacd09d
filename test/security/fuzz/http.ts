import { findCharset } from '../../../lib/host/requests/http/charset.ts'
import type { HttpViolation } from '../../../lib/host/requests/http/parse/flaws.ts'
import { FrameWatcher } from '../../../lib/host/requests/http/parse/frames.ts'
import { type ResponseListener, ResponseParser } from '../../../lib/host/requests/http/parse/response.ts'
import { properAnswers, sloppyAnswers } from '../../support/http-answers.ts'
import type { Target } from './target.ts'

/** Parses an answer that comes in parts of this size, and ends with the connection. */
export function readAnswer(text: string, size = text.length) {
  const seen = { status: 0, body: '', isComplete: false, problem: '' }
  const flaws = new Set<HttpViolation>()
  const listener: ResponseListener = {
    onHead: ({ status }) => Object.assign(seen, { status }).status > 0,
    onBody: piece => Object.assign(seen, { body: seen.body + piece.toString('latin1') }).body !== '',
    onEnd: () => Object.assign(seen, { isComplete: true }),
    onLimit: problem => Object.assign(seen, { problem }),
    onProblem: problem => Object.assign(seen, { problem }),
  }
  const parser = new ResponseParser(listener, { lines: 400, bytes: 65_536 }, flaws)
  const bytes = Buffer.from(text, 'latin1')
  for (let at = 0; at < bytes.length; at += size) parser.add(bytes.subarray(at, at + size))
  parser.finish()
  return { ...seen, flaws: [...flaws] }
}

const http2Answer = '\0\0\0\x04\0\0\0\0\0\0\0\x01\x01\x04\0\0\0\x01\x88\0\0\x02\0\x01\0\0\0\x01ok'

export const httpAnswer: Target = {
  name: 'answer of a web server',
  group: 'http',
  seeds: [...properAnswers, ...sloppyAnswers.map(([, text]) => text), http2Answer],
  run(input) {
    new FrameWatcher().add(Buffer.from(input, 'latin1'))
    findCharset({ headers: [['content-type', input]], body: Buffer.from(input, 'latin1') })
    const [whole, split] = [readAnswer(input), readAnswer(input, 7)]
    if (whole.isComplete !== split.isComplete || whole.body !== split.body)
      throw new Error('the result depends on the size of the packets')
  },
}
