import { expect, test } from 'vitest'
import { parseTrackedScript } from '../../../lib/host/keepalived/scripts/tracked-script.ts'

test.each([
  ['systemctl stop keepalived', true],
  ['check || /usr/bin/systemctl --no-block stop keepalived.service', true],
  ['if [ $n -eq 0 ];then\n  /etc/init.d/keepalived stop\nfi', true],
  ['sudo service keepalived stop >/dev/null 2>&1', true],
  ['killall -9 keepalived', true],
  ['kill $(cat /run/keepalived.pid)', true],
  ['kill -9 `pidof keepalived`', true],
  ['kill -s TERM "$(< /var/run/keepalived.pid)"', true],
  ['file=/run/keepalived.pid\npid=$(cat "$file")\ncheck || kill "$pid"', true],
  ['pkill -F /run/keepalived.pid', true],
  ['pgrep -x keepalived | xargs kill', true],
  ['exec invoke-rc.d keepalived stop', true],
  ['pgrep -x keepalived | xargs kill -HUP', false],
  ['pid=$(pidof keepalived)\npid=$(pidof nginx)\nkill $pid', false],
  ['kill -0 $(cat /run/keepalived.pid)', false],
  ['echo "a | killall keepalived"', false],
  ['# systemctl stop keepalived', false],
  ['echo "run; systemctl stop keepalived"', false],
  ['killall -0 keepalived', false],
  ['pkill -HUP keepalived', false],
  ['systemctl stop keepalived-exporter', false],
])('%j stops keepalived: %s', (text, expected) => {
  expect(parseTrackedScript(text).stopsKeepalived !== undefined).toBe(expected)
})

const counting = 'n=$(ps -ef | grep nginx | grep -v grep | wc -l)\n'

test.each([
  ['pgrep nginx >/dev/null || exit 1', 'check_nginx.sh', true],
  ['pgrep nginx', 'check.sh', false],
  ['pgrep -x nginx', 'check_nginx.sh', false],
  ['pgrep haproxy', 'keepalived_check_haproxy', false],
  ['pgrep -f haproxy', 'keepalived_check_haproxy', true],
  ['pgrep nginx | grep -v $$', 'check_nginx.sh', false],
  ['ps aux | grep nginx', 'check.sh', true],
  ["ps aux | grep '[n]ginx'", 'check.sh', false],
  ["ps aux | grep -q '[n]ginx'", 'check_nginx.sh', true],
  ['ps aux | grep nginx | grep -v check', 'check_nginx.sh', false],
  [`${counting}[ $n -eq 0 ] && exit 1`, 'check_nginx.sh', true],
  [`${counting}[ $n -eq 0 ] && exit 1`, 'check.sh', false],
  [`${counting}[ $n -le 2 ] && exit 1`, 'check_nginx.sh', false],
  ["ps ax | grep -qw '[n]ginx'", 'check-nginx.sh', true],
  ["ps ax | grep -qw '[n]ginx'", 'check_nginx.sh', false],
  ['found=$(pgrep nginx)\n[ "$found" != "" ]', 'check_nginx.sh', true],
  ['found=$(pgrep nginx)\n[ "$found" != "" ]', 'check.sh', false],
  ['[ "$(pgrep -c nginx)" -gt 1 ]', 'check_nginx.sh', false],
])('%j in %s finds itself: %s', (text, file, expected) => {
  const own = { name: file.slice(0, 15), commandLine: `/etc/keepalived/${file}`, isInline: false }
  expect(parseTrackedScript(text, own).findsItself !== undefined).toBe(expected)
})

test.each([
  ['pgrep -f nginx', false],
  ['pgrep -f nginx || exit 1', true],
  ['ps aux | grep nginx | grep -v grep', false],
])('sh -c %j finds itself: %s', (text, expected) => {
  const own = { name: 'sh', commandLine: `/bin/sh -c ${text}`, isInline: true }
  expect(parseTrackedScript(text, own).findsItself !== undefined).toBe(expected)
})
