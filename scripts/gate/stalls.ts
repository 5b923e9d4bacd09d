/** A stall of the machine can excuse a test. That must never be silent, so the gate repeats these lines at its end. */

const prefix: string = 'stall: '

export function noteStall(text: string, details?: string): void {
  process.stdout.write(`\n${prefix}${text}\n${details === undefined ? '' : `${details}\n`}`)
}

export function findStalls(output: string): string[] {
  return output.split('\n').filter(line => line.startsWith(prefix))
}
