/** The notes in a History that show whether keepalived runs. Agents send these words, so they must not change. */
export const logNotes = {
  boot: 'the host started',
  start: 'keepalived started',
  stop: 'keepalived stopped',
} as const
