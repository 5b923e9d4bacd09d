/** Returns the directories that `olddir` names in a file of logrotate. A relative one is in the directory of the log. */
export function parseOldDirectories(text: string): readonly string[] {
  const found = text.matchAll(
    /^[ \t]{0,100}olddir[ \t=]{1,100}(?:"([^"\n]{1,1000})"|'([^'\n]{1,1000})'|(\S{1,1000}))/gm,
  )
  return [...found].map(([, double, single, plain]) => double ?? single ?? plain ?? '')
}
