/** A trial follows the first fix of any look, or the advice for a healthy cluster. A failover follows. */
import type { Snapshot } from '../../../../lib/cluster/wire/snapshot.ts'
import { diagnoseFaults } from '../../../cluster/diagnose.ts'
import { type Console, type Followed, follow, type Reader, runFixes, type Task } from '../follow.ts'
import { listAdvice, type Questions } from './advice.ts'
import { listEdits } from './edits.ts'
import { failOver } from './failover.ts'
import { planFixes } from './plan.ts'

type User = Reader<() => Promise<unknown>>

/** It remembers its last look, because each run of `status` takes seconds. */
interface Session extends Console {
  look: Snapshot
}

export async function runTrial(
  snapshot: Snapshot,
  console: Console,
  user: User,
  questions?: Questions,
): Promise<Followed> {
  const session: Session = {
    ...console,
    look: snapshot,
    async askStatus() {
      session.look = await console.askStatus()
      return session.look
    },
  }
  const isHealthy: boolean = diagnoseFaults(snapshot).causes.length === 0
  const followed: Followed = await (isHealthy ? tryAdvice(session, questions) : tryFixes(session, user))
  if (!isFixed(followed)) return followed
  const { hasFailed, note } = await failOver(session.look, console)
  return {
    ...followed,
    outcome: hasFailed ? 'failed' : followed.outcome,
    note: [note, followed.note].filter(Boolean).join('; '),
  }
}

export function isFixed({ outcome }: Followed): boolean {
  return outcome === 'fixed' || outcome === 'fixed by hand'
}

export function listCommands(tasks: readonly Task[]): string[] {
  return tasks.flatMap(({ command }) => command ?? [])
}

/** @param done the commands of earlier rounds */
async function tryFixes(session: Session, user: User, done: readonly string[] = []): Promise<Followed> {
  const { tasks, unfixed, mayGoOn } = planFixes(session.look, session.names, user)
  if (tasks.length === 0) return follow(session.look, session, user)
  const affecting = unfixed.find(({ hurtsUsers }) => hurtsUsers)
  if (affecting !== undefined)
    return {
      outcome: 'not tried',
      note: `${affecting.cause.rule} hurts the clients, but has no fix to paste`,
    }
  const remains: string[] = [...(user.remains ?? []), ...unfixed.map(({ cause }) => cause.rule)]
  const commands: string[] = [...done, ...listCommands(tasks)]
  const followed: Followed = { ...(await runFixes(tasks, session, { ...user, remains })), commands }
  if (isFixed(followed) || !mayGoOn) return followed
  const next: string[] = listCommands(planFixes(session.look, session.names, user).tasks)
  return next.some(each => !commands.includes(each)) ? tryFixes(session, user, commands) : followed
}

/** One fix may uncover the next advice. But no advice may come twice. */
async function tryAdvice(session: Session, questions: Questions | undefined): Promise<Followed> {
  const done: Task[] = []
  let followed: Followed = { outcome: 'not tried', note: 'no advice has a command or a known edit' }
  do {
    const tasks: Task[] = [
      ...(await listAdvice(session.look, session.names, questions)),
      ...(await listEdits(session)),
    ]
    const [first] = tasks
    if (first === undefined) break
    if (done.some(({ line }) => line === first.line))
      return { ...followed, outcome: 'failed', note: `this advice remains: ${first.line}` }
    done.push(...tasks)
    followed = { ...(await runFixes(tasks, session, {})), commands: listCommands(done) }
  } while (isFixed(followed))
  return followed
}
