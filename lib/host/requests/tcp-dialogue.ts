import { type Deadline, raceDeadline } from '@lvs/plugin'
import { type Failure, type Outcome, success } from '#probes/outcome.ts'
import type { Connection } from './connection-facts.ts'
import { closedSilently, explainSocketError, noAnswer } from './socket-error.ts'

/** The maximum number of bytes that are kept of one response. */
const maxAnswer = 4_000

/**
 * Waits for a line, sends the next one, and so on, as SMTP requires. Returns the beginning of each response.
 * There are fewer responses than expected if the server closes the connection or stops responding.
 */
export async function runLineDialogue(
  { socket, facts }: Connection,
  lines: readonly string[],
  deadline: Deadline,
): Promise<Outcome<readonly string[]>> {
  const answers: string[] = []
  let answer = ''
  const finish = (problem: Failure) => (answers.length > 0 ? success(answers) : problem)
  return raceDeadline<Outcome<readonly string[]>>(
    deadline,
    () => finish(noAnswer(deadline, facts)),
    settle => {
      const end = (problem: Failure) => settle(finish(problem))

      socket.on('data', (part: Buffer) => {
        answer = (answer + part.toString('latin1')).slice(0, maxAnswer)
        if (!answer.includes('\n')) return
        const line = lines[answers.length]
        answers.push(answer)
        answer = ''
        if (line === undefined) settle(success(answers))
        else socket.write(line)
      })
      socket.once('error', error => end(explainSocketError(error, deadline, facts)))
      socket.once('close', () => end(closedSilently(facts)))
    },
  )
}
