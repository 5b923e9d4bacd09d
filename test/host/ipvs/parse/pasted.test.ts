import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parseTable } from '../../../../lib/host/ipvs/parse/parse-table.ts'
import { removePasted } from '../../../../lib/host/ipvs/parse/pasted.ts'
import { decodeSavedText } from '../../../../lib/plugin/text/saved-text.ts'

const read = (saved: string | Buffer) => parseTable(removePasted(decodeSavedText(Buffer.from(saved))))

describe.each([
  ['list', 'ipvsadm -L -n'],
  ['save', 'ipvsadm-save -n'],
  ['proc', 'cat /proc/net/ip_vs'],
])('a saved %s', (name, command) => {
  const clean = readFileSync(new URL(`../../../fixtures/ipvs/running/${name}.txt`, import.meta.url), 'utf8')

  test.each<[string, string | Buffer]>([
    ['UTF-16', Buffer.from(`\ufeff${clean.replaceAll('\n', '\r\n')}`, 'utf16le')],
    ['empty lines', `\n${clean.replaceAll('\n', ' \n\n')}  `],
    ['an indentation', clean.replace(/^/gm, '    ')],
    ['single blanks', clean.replace(/ +/g, ' ')],
    ['tabs', clean.replace(/ +/g, '\t')],
    ['no-break spaces', clean.replaceAll(' ', '\u00a0')],
    ['prompts of Debian', `root@lvs1:~# ${command}\n${clean}root@lvs1:~# `],
    ['colours', `\x1b[01;32ma@lvs1\x1b[00m:~$ ${command}\n${clean}`],
    ['prompts of Red Hat', `[a@lvs1 ~]$ sudo ${command}\n[sudo] password for a:\n${clean}[a@lvs1 ~]$\n`],
  ])('with %s is the same table', (_, saved) => {
    expect(read(saved)).toEqual({ table: parseTable(clean).table })
  })

  test.each([
    ['a filter', `root@lvs1:~# ${command} | head\n${clean}`],
    ['a cut line', clean.slice(0, -2)],
    ['a prompt alone', `root@lvs1:~# ${command}\nroot@lvs1:~# `],
  ])('with %s is refused', (_, saved) => {
    expect(read(saved).problem).toBeDefined()
  })
})
