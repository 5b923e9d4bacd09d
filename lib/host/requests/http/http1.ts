import type { Socket } from 'node:net'
import { fix } from '#findings/action.ts'
import { releaseBuffer } from '#probes/force-gc.ts'
import type { HttpProtocolClient, HttpResponseCollector } from './answer.ts'
import { type ResponseListener, ResponseParser } from './parse/response.ts'
import { formatRequest, type HttpRequest } from './request.ts'

const tlsAlert = 0x15
/** The type, the flags and the stream of the first frame of HTTP/2: SETTINGS. */
const http2Settings = '\x04\0\0\0\0\0'

/** Sends the request with HTTP/1, and returns the client that parses the response into `answer`. */
export function startHttp1Request(
  asked: HttpRequest,
  answer: HttpResponseCollector,
  socket: Socket,
): HttpProtocolClient {
  let beginning: string | undefined
  const listener: ResponseListener = {
    onHead: head => answer.takeHead(head),
    onBody: piece => answer.addBody(piece),
    onEnd: () => {
      answer.isComplete = true
    },
    onLimit: limit => answer.exceed(limit),
    onProblem: (text, isOtherProtocol) => {
      if (!isOtherProtocol) answer.refuse(text)
      // A server that expects TLS may refuse a plain request like that.
      else if (beginning?.charCodeAt(0) === tlsAlert)
        answer.refuse('the answer is a TLS alert', [fix('This port speaks TLS: add -S')])
      else if (beginning?.endsWith(http2Settings))
        answer.refuse('the answer is HTTP/2', [fix('This port speaks only HTTP/2: add --http-version 2')])
      else answer.refuse(text, [fix('Use -S if the port uses TLS, or --tcp for another protocol')])
    },
  }
  const parser = new ResponseParser(listener, answer.headLimits, answer.flaws)
  socket.write(formatRequest(asked), 'latin1')
  return {
    add: part => {
      beginning ??= part.toString('latin1', 0, 9)
      parser.add(part)
      releaseBuffer(part)
    },
    finish: () => parser.finish(),
  }
}
