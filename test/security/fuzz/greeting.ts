import { replyToGreeting } from '../../../lib/host/requests/greeting/greeting.ts'
import type { GreetingReply } from '../../../lib/host/requests/greeting/turn.ts'
import { greetings, mysqlAnswers } from '../../support/greetings.ts'
import type { Target } from './target.ts'

/** Separates the turns of a server. */
const pause = '\n--\n'

export const greeting: Target = {
  name: 'greeting of a server',
  group: 'greeting',
  seeds: [
    ...Object.values(greetings),
    ...Object.values(mysqlAnswers).map(answer => [greetings.mysql, answer, mysqlAnswers.denied].join(pause)),
  ],
  run(input) {
    let reply: GreetingReply | undefined = replyToGreeting
    for (const heard of input.split(pause)) {
      const turn: ReturnType<GreetingReply> = reply?.(Buffer.from(heard.slice(0, 4_096), 'latin1'))
      if ((turn?.send?.length ?? 0) > 100) throw new Error('the server has chosen the size of our answer')
      reply = turn?.next
    }
  },
}
