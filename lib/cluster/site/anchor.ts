/**
 * The anchor of a check, or of one of its rules, in docs/rules.md. The `notes_url` of a service leads there.
 * @param subject the name of a check, or an order of work: `director`, `real-server`, `vip`, `service`
 */
export function anchorOf(subject: string, rule?: string): string {
  return rule === undefined ? subject : `${subject}-${rule}`
}
