/** The gate plays these scenarios of test/scenarios/lvs/, and `.ci/run --all` also plays the others. */
export const inGate: readonly string[] = [
  ...['keepalived-killed', 'split-brain', 'tracked-script-weak', 'ip-forward-off', 'vip-left-on-standby'],
  ...['pair-vrid', 'keyword-mistyped'],
  ...['service-stopped', 'removed-in-wrong-order', 'tunnel-rp-filter', 'nat-gateway-wrong'],
  ...['real-server-removed-by-hand', 'sorry-server-active', 'mark-rule-flushed', 'weight-changed-by-hand'],
  ...['real-server-answers-arp', 'stranger-answers-ndp'],
  ...['wrong-page', 'certificate-expired', 'ping-filtered-on-director'],
  'failover',
]
