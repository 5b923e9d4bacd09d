/** Remote procedure calls that can be aborted, between two threads or processes of `lvs-checks serve`. */

import type { Signal } from '@lvs/plugin'

/** Functions that the other thread or process may call. The signal ends them early. */
type RemoteFunctions = Record<string, (signal: Signal, ...asked: never[]) => Promise<unknown>>

/** Calls the functions that the other thread offers. */
export interface Channel<Theirs extends RemoteFunctions> {
  call<Name extends keyof Theirs & string>(
    name: Name,
    ...asked: Parameters<Theirs[Name]>
  ): ReturnType<Theirs[Name]>
  /** Call this when the other thread has ended: it aborts the calls from that thread, and rejects the calls to it. */
  close(reason: unknown): void
}

interface ThreadPort {
  postMessage(message: Message): void
  on(event: 'message', listener: (message: Message) => void): unknown
}

type Message =
  | { readonly kind: 'call'; readonly id: number; readonly name: string; readonly asked: unknown[] }
  | { readonly kind: 'abort' | 'return' | 'throw'; readonly id: number; readonly value?: unknown }

export function openChannel<Theirs extends RemoteFunctions>(
  port: ThreadPort,
  ours: RemoteFunctions,
): Channel<Theirs> {
  const outgoing = new Map<number, PromiseWithResolvers<unknown>>()
  const incoming = new Map<number, AbortController>()
  let lastId = 0

  const answer = async (id: number, name: string, asked: unknown[]) => {
    const controller = new AbortController()
    incoming.set(id, controller)
    try {
      port.postMessage({
        kind: 'return',
        id,
        value: await ours[name]?.(controller.signal, ...(asked as never[])),
      })
    } catch (error) {
      port.postMessage({ kind: 'throw', id, value: error })
    }
    incoming.delete(id)
  }
  port.on('message', message => {
    if (message.kind === 'call') void answer(message.id, message.name, message.asked)
    else if (message.kind === 'abort') incoming.get(message.id)?.abort()
    else outgoing.get(message.id)?.[message.kind === 'return' ? 'resolve' : 'reject'](message.value)
  })

  const call = (name: string, signal: Signal, ...asked: unknown[]) => {
    const id = ++lastId
    const reply = Promise.withResolvers<unknown>()
    const abort = () => port.postMessage({ kind: 'abort', id })
    outgoing.set(id, reply)
    port.postMessage({ kind: 'call', id, name, asked })
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort)
    return reply.promise.finally(() => {
      outgoing.delete(id)
      signal.removeEventListener('abort', abort)
    })
  }
  return {
    call: call as unknown as Channel<Theirs>['call'],
    close(reason) {
      for (const controller of incoming.values()) controller.abort()
      for (const { reject } of outgoing.values()) reject(reason)
    },
  }
}
