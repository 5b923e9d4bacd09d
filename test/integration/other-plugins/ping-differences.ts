import type { Difference } from './differences.ts'

export const pingDifferences: readonly Difference[] = [
  {
    why: 'Our check uses a threshold below 0.1 ms as it is written. check_icmp silently uses 0.1 ms.',
    cases: [
      ['nobody: -H 127.0.0.1 -w 0.0001,20% -c 500,60% -p 1', { check_icmp: 0 }, 1],
      ['nobody: -H 127.0.0.1 -w 0.0001,20% -c 0.0002,60% -p 1', { check_icmp: 0 }, 2],
    ],
  },
  {
    why: 'Our check rejects a -w that is looser than -c, because the warning would never appear. check_icmp silently changes the thresholds.',
    cases: [
      ['nobody: -H 127.0.0.1 -w 500,60% -c 100,20% -p 1', { check_icmp: 0 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,60% -c 500,20% -p 1', { check_icmp: 0 }, 3],
    ],
  },
  {
    why: 'Our check rejects a wrong call. The other plugins use another value, or none.',
    cases: [
      ['nobody: -H 127.0.0.1 -w foo -c bar -p 1', { check_icmp: 2 }, 3],
      ['nobody: -H 127.0.0.1 -w -1,20% -c 500,60% -p 1', { check_icmp: 0 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p 0', { check_icmp: 2 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p foo', { check_icmp: 2 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p 1 -t 0', { check_icmp: 0, check_ping: 0 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p', { check_icmp: 0 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p 1 -t foo', { check_icmp: 0, check_ping: 0 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p 1 --nonsense', { check_icmp: 2 }, 3],
      ['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p 1 -Q', { check_icmp: 0 }, 3],
    ],
  },
  {
    why: 'Our check rejects thresholds that are always reached.',
    cases: [
      ['nobody: -H 127.0.0.1 -w 0,0% -c 0,0% -p 1', { check_icmp: 2, check_ping: 2 }, 3],
      ['nobody: -H 127.0.0.1 -w 0,0% -c 500,60% -p 1', { check_ping: 1 }, 3],
      ['nobody: 127.0.0.1 0 0 0 0 -p 1', { check_ping: 2 }, 3],
    ],
  },
  {
    why: 'A threshold may lack the time, the loss or the percent sign, so the calls of check_icmp work too.',
    cases: [
      ['nobody: -H 127.0.0.1 -w 100,20 -c 500,60 -p 1', { check_ping: 3 }, 0],
      ['nobody: -H 127.0.0.1 -w 5% -c 10% -p 1', { check_ping: 3 }, 0],
      ['nobody: -H 127.0.0.1 -w 100 -c 500 -p 1', { check_ping: 3 }, 0],
    ],
  },
  {
    why: 'Our check accepts an interface as the source, so the call survives a change of its address. The check_icmp of Debian cannot find this address.',
    cases: [['nobody: -H 127.0.0.1 -n 1 -s lo', { check_icmp: 3 }, 0]],
  },
  {
    why: 'Thresholds are optional, with the defaults of check_icmp, so its calls work too.',
    cases: [['nobody: -H 127.0.0.1 -p 1', { check_ping: 3 }, 0]],
  },
  {
    why: 'Our check rejects a -t that is too short for the packets. Without -t, it takes the time that they need, up to 50 s. check_ping also overrides -t.',
    cases: [['nobody: -H 127.0.0.1 -w 100,20% -c 500,60% -p 3 -t 1', { check_ping: 0 }, 3]],
  },
  {
    why: 'Our check takes thresholds as plain numbers only if all four are there, as in HOST 20 60 100 500. check_ping also mixes them with -w and -c.',
    cases: [['nobody: 127.0.0.1 20 60 -w 100 -c 500 -p 1', { check_ping: 0 }, 3]],
  },
  {
    why: 'Our check judges each of several targets. check_ping is OK as soon as it has pinged one, whatever the thresholds are. If one target is enough, use -m 1.',
    cases: [['nobody: -H 127.0.0.1,127.0.0.2 -w 0.0001,20% -c 0.0002,60% -p 1', { check_ping: 0 }, 2]],
  },
]
