import { expect, test } from 'vitest'
import { conceal } from '../../../lib/host/keepalived-conf/file/conceal.ts'
import { showLine } from '../../../lib/host/keepalived-conf/file/lines.ts'
import { linesOf, readFiles } from '../../../lib/host/keepalived-conf/read-config.ts'
import { clean } from '../../../lib/plugin/text/text.ts'
import { configFiles } from '../../support/keepalived-config.ts'

const config = `vrrp_script проверка {
    script "/etc/keepalived/prüfen.sh ключ"
}
vrrp_instance 主实例 {
    interface eth0
    virtual_router_id 51
    priority 100
    authentication {
        auth_type PASS
        auth_pass 密码密码
    }
    virtual_ipaddress {
        192.0.2.10/32
    }
    track_script {
        проверка
    }
    @директор 优先级 100
}
`
const read = (text: string) => readFiles(configFiles(text, { configId: 'директор' }))

test('names, paths and conditions are text', () => {
  const { model, parsed } = read(config).read
  expect(model.instances).toMatchObject([{ name: '主实例', trackScripts: [{ value: 'проверка' }] }])
  expect(model.scripts[0]?.words).toEqual(['/etc/keepalived/prüfen.sh', 'ключ'])
  expect(Object.fromEntries(parsed.conditions)).toEqual({ '@директор': true })
})

test('a message shows the word as it is written, and carets below it', () => {
  const whole = read(config)
  const [found] = whole.diagnostics.filter(({ text }) => text.includes('优先级'))
  expect(found?.text).toBe("unknown keyword '优先级' in vrrp_instance 主实例: keepalived ignores this line")
  expect(found?.mark && showLine(found.mark, linesOf([whole]))).toEqual([
    '  @директор 优先级 100',
    '            ^^^^^^',
  ])
})

test('a password is cut in bytes, like keepalived cuts it, and stays hidden', () => {
  const whole = read(config)
  const [{ authentication } = {}] = whole.read.model.instances
  expect(clean(authentication?.password ?? '')).toBe('密码\\xe5\\xaf')
  const lines = linesOf([whole])
  expect(
    conceal(
      {
        rule: '',
        text: "unknown keyword '密码密码' at the top level",
        mark: { file: '/etc/keepalived/keepalived.conf', line: 10, column: 1, length: 1 },
      },
      lines,
    ).text,
  ).not.toMatch(/密|码/)
  expect(
    showLine({ file: '/etc/keepalived/keepalived.conf', line: 10, column: 9, length: 9 }, lines)[0],
  ).toBe('  auth_pass ********')
})
