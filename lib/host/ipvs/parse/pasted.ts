import { toAscii } from '@lvs/plugin/text'

/** Matches colour codes. script(1) and the logs of terminals keep those of a prompt. */
const colours = /\x1b\[[\d;]{0,20}m/g
/** Matches a shell prompt: `#`, `root@lvs1:~#`, `[admin@lvs1 ~]$` or `lvs1:~ #`. */
const prompt = String.raw`[ \t]{0,20}(?:\[[^\]\n]{1,200}\] ?|[\w.-]{1,64}[@:][^\s#$]{0,200} ?)?[#$]`
/** Matches only the commands that print the whole table. After a pipe or with `-t`, the rest would seem to be missing. */
const command = String.raw`(?:sudo )?(?:/[\w/]{1,30}/)?(?:ipvsadm(?:-save)?(?: +(?:-[LlSn]{1,3}|--(?:list|save|numeric|sort|nosort|tun-info))){0,4}|cat /proc/net/ip_vs)`
const firstPrompt = new RegExp(
  String.raw`^\s{0,200}${prompt} ?${command}[ \t]{0,200}(?:\n\[sudo\][^\n]{0,200})?(?=\n|$)`,
)
const lastPrompt = new RegExp(`^${prompt}$`)

/** Removes what a copy from a terminal or a web page adds to a table. The line numbers stay the same. */
export function removePasted(text: string): string {
  const table: string = toAscii(text, 'space')
    .replace(colours, '')
    .replace(firstPrompt, found => found.replace(/[^\n]/g, ''))
  const content: string = table.trimEnd()
  const last: number = content.lastIndexOf('\n') + 1
  if (last > 0 && lastPrompt.test(content.slice(last))) return content.slice(0, last)
  return table.includes('\n', content.length) ? `${content}\n` : table
}
