import { expect, test } from 'vitest'
import { findSecretLines } from '../../../../lib/host/keepalived-conf/file/secret-lines.ts'

test.each<[string, string, string[]]>([
  ['a correct block', 'authentication {\n  auth_type PASS\n  auth_pass x\n}\nfoo bar\n', ['x']],
  ['a misspelt keyword', 'x\n authentication {\n  auth_type PASS\n  auht_pas hunter2\n}\n', ['hunter2']],
  ['a missing blank before the password', 'authentication {\n  auth_phunter2\n}\n', ['auth_phunter2']],
  ['a brace on the next line', 'authentication\n{\n  two words\n}\n', ['two words']],
  ['no closing brace', 'authentication {\n  pw x\nvirtual_ipaddress {\n192.0.2.10\n}\n', ['pw x']],
  ['a block on one line', 'authentication { auth_pass x }\npriority 100', ['x']],
  ['a long block', `authentication {${'\nauth_type PASS'.repeat(50)}\nx\n}`, ['x']],
  [
    'keys',
    'auth_hmac {\n key 1 x\n active_key 1\n mode receive-only\n kye 2 y\n anti_replay time\n}\n',
    ['x', '2 y'],
  ],
  ['a continued script', 'misc_path "/bin/x \\\n a \\\n b"\nmisc_timeout 1', ['a', 'b']],
  ['no authentication block', 'pw x\n', []],
])('%s', (_, text, expected) => {
  const lines = text.split('\n')
  const secretIn = findSecretLines(lines)
  expect(
    lines.flatMap((line, at) => line.slice(secretIn(at)?.start ?? line.length, secretIn(at)?.end) || []),
  ).toEqual(expected)
})
