/** Migrates the response of an agent. The documented upgrade begins with the monitoring host, so it reads those of the last release. */

import type { Json } from './json.ts'

/** Converts the unpacked response of an agent. A current one stays as it is. */
export function migrateAnswer(answer: Json): unknown {
  const migrated: Json = editList(answer, 'reports', migrateReport)
  // Up to 0.14.0, the response about the next boot has a second list of facts.
  if (!Array.isArray(answer?.filter) || !Array.isArray(answer.facts)) return migrated
  return { ...migrated, facts: [...answer.facts, ...answer.filter] }
}

/** Up to 0.14.0, the subject of a gap is in `title`, and a command with a redirection is in `terminalCommand`. */
function migrateReport(report: Json): Json {
  const withSubjects: Json = editList(report, 'unchecked', gap => moveKey(gap, 'title', 'subject'))
  return editList(withSubjects, 'problems', problem =>
    editList(problem, 'actions', action => moveKey(action, 'terminalCommand', 'command')),
  )
}

function editList(owner: Json, key: string, edit: (item: Json) => Json): Json {
  return Array.isArray(owner?.[key]) ? { ...owner, [key]: owner[key].map(edit) } : owner
}

function moveKey(owner: Json, from: string, to: string): Json {
  return owner?.[from] === undefined ? owner : { ...owner, [to]: owner[from] }
}
