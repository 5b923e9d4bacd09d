import { expect, test } from 'vitest'
import { need } from '../../support/need.ts'
import { runInSandbox } from './sandbox.ts'

const error = `$log -t Keepalived "(Line 9) Unknown keyword 'real_sever'"`
const flood = "seq -f 'Sending gratuitous ARP %g' 4500 | $log -t Keepalived"
const wait = '$log -t end end; until journalctl -qt end | grep -q end; do sleep 0.1; done'
const check = 'dist/check_lvs_director --config test/fixtures/keepalived/valid/dr-pair.conf -t 20'

need(
  'journald',
  'sudo',
  'nrpe',
  'binaries',
  'reachable',
)('the log', () => {
  test.each(['env', '$nagios'])('a local user can neither end an alarm nor make one (%s)', async user => {
    const output = await runInSandbox(`${error}
      $nagios $log -t Keepalived 'Starting Keepalived v2.2.7 (01/16,2022)'
      $nagios $log -t Keepalived_vrrp "Error exec-ing command '/bin/forged', error 2: No such file"
      ${wait}; ${user} ${check}`)
    expect(output).toContain('real_sever')
    expect(output).not.toContain('forged')
  })

  test('a flood does not hide an error. With sudo, the check cannot read on, and reports that', async () => {
    const output = await runInSandbox(`${error}; ${flood}; ${wait}; ${check}; echo SUDO; $nagios ${check}`)
    const [direct, bySudo] = output.split('SUDO')
    expect(direct).toContain('real_sever')
    expect(bySudo).toMatch(/UNKNOWN\] too many lines in the journal: the check has read only the last \d+ s/)
    expect(bySudo).not.toContain('within 15 min')
  })

  test('a file: no command gets a name with characters of the shell, its limits are reported, and it must be closed to others', async () => {
    const output = await runInSandbox(`start="$(date -Is) lvs1"; file=/run/syslog
      fill() { yes "$start cron[1]: a harmless line" | head -c $1 >>$file; echo >>$file; ${check} --log $file; echo NEXT; }
      echo "$start Keepalived_vrrp[9]: Error exec-ing command '/bin/x&id', error 2: No such file" >$file
      fill 6M; fill 12M; chmod o+w $file; fill 0`)
    const [flooded, tooLong, open] = output.split('NEXT')
    expect(flooded).toContain('the script … cannot start (No such file)')
    expect(flooded).not.toContain('x&id')
    expect(flooded).toContain('cannot tell who wrote a line')
    expect(tooLong).toContain('[UNKNOWN] too many lines in /run/syslog')
    expect(open).toContain('every user may write')
  })
})
