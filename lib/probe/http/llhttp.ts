/** Calls llhttp, the HTTP parser of undici. We do not use the client of undici: see docs/adr/0002-the-parser-of-undici.md. */
import code from 'undici/lib/llhttp/llhttp-wasm.js'
import { noBytes } from './bounded-bytes.ts'

/** Gets what the parser finds. A piece is a range of the bytes, and a text may come in several pieces. False stops the parser. */
export interface Listener {
  onPiece(kind: 'reason' | 'name' | 'value' | 'body', bytes: Buffer, start: number, end: number): boolean
  /** @param version `1.1` */
  onHeadersEnd(version: string, status: number): boolean
  onEnd(): boolean
}

/** The functions of llhttp.h. Parsers and texts are addresses in the memory. */
interface Library {
  readonly memory: { readonly buffer: ArrayBuffer }
  malloc(bytes: number): number
  llhttp_alloc(type: number): number
  llhttp_free(parser: number): void
  llhttp_execute(parser: number, bytes: number, length: number): number
  llhttp_finish(parser: number): number
  llhttp_get_http_major(parser: number): number
  llhttp_get_http_minor(parser: number): number
  llhttp_get_error_reason(parser: number): number
}

/** The types of Node lack it. */
declare const WebAssembly: {
  Module: new (code: Uint8Array) => object
  Instance: new (module: object, imports: object) => { readonly exports: Library }
}

const responses = 2
/** What a callback returns. */
const [goOn, hasNoBody, stop] = [0, 1, -1]
const inputBytes = 65_536

/** Only one parser runs at a time, so all share the library and its input. */
let current: { readonly listener: Listener; readonly bytes: Buffer } | undefined
const library = load()
const input = library.malloc(inputBytes)
let memory = Buffer.from(library.memory.buffer)

function load(): Library {
  const piece = (kind: Parameters<Listener['onPiece']>[0]) => (_: number, at: number, length: number) =>
    current?.listener.onPiece(kind, current.bytes, at - input, at - input + length) ? goOn : stop
  const env = {
    wasm_on_message_begin: () => goOn,
    wasm_on_url: () => goOn,
    wasm_on_status: piece('reason'),
    wasm_on_header_field: piece('name'),
    wasm_on_header_value: piece('value'),
    wasm_on_body: piece('body'),
    wasm_on_headers_complete: (parser: number, status: number) => {
      const version = `${library.llhttp_get_http_major(parser)}.${library.llhttp_get_http_minor(parser)}`
      if (!current?.listener.onHeadersEnd(version, status)) return stop
      return status < 200 ? hasNoBody : goOn
    },
    wasm_on_message_complete: () => (current?.listener.onEnd() ? goOn : stop),
  }
  return new WebAssembly.Instance(new WebAssembly.Module(code), { env }).exports
}

/** Parses the answers on one connection. */
export class ResponseParser {
  /** 0 after `close`. */
  #parser = library.llhttp_alloc(responses)
  readonly #listener: Listener

  constructor(listener: Listener) {
    this.#listener = listener
  }

  /** Returns the reason if the parser has stopped. */
  add(bytes: Buffer): string | undefined {
    if (this.#parser === 0) return 'closed'
    if (bytes.length > inputBytes)
      return this.add(bytes.subarray(0, inputBytes)) ?? this.add(bytes.subarray(inputBytes))
    // The old view is empty after the memory has grown.
    if (memory.length === 0) memory = Buffer.from(library.memory.buffer)
    memory.set(bytes, input)
    current = { listener: this.#listener, bytes }
    const error = library.llhttp_execute(this.#parser, input, bytes.length)
    current = undefined
    if (error === 0) return undefined
    const reason = library.llhttp_get_error_reason(this.#parser)
    return memory.toString('latin1', reason, memory.indexOf(0, reason))
  }

  /** The connection has ended, and with it a body that has no length. */
  finish(): void {
    if (this.#parser === 0) return
    current = { listener: this.#listener, bytes: noBytes }
    library.llhttp_finish(this.#parser)
    current = undefined
  }

  close(): void {
    library.llhttp_free(this.#parser)
    this.#parser = 0
  }
}
