/**
 * Asks again and again until the answer is not undefined. A test reaches the time limit only if something is wrong.
 * @throws an error that names the missing event
 */
export async function until<T>(
  what: string,
  ask: () => Promise<T | undefined> | T | undefined,
  seconds = 10,
): Promise<T> {
  const began = Date.now()
  for (;;) {
    const answer = await ask()
    if (answer !== undefined) return answer
    const waitedMs = Date.now() - began
    if (waitedMs > seconds * 1000) throw new Error(`waited ${seconds} s in vain: ${what}`)
    // Many questions start a process or parse a status file. Without longer pauses, a long wait would occupy a processor.
    await new Promise(resolve => setTimeout(resolve, Math.min(250, Math.max(20, waitedMs / 20))))
  }
}
