import type { Remedies } from '../../../core/remedy.ts'
import { compareServers } from '../remedy-steps.ts'
import type { serviceRules } from '../rules.ts'

const page = {
  run: 'curl -si -m 10 http://VIP:PORT/',
  text: 'It shows the headers and the page that clients get.',
} as const

const log = {
  run: 'journalctl -u SERVICE -n 50',
  text: 'Run this on the real server. It shows the error of the application.',
} as const

/** The VIP answers, but not as expected. */
export const answerRemedies = {
  status: {
    means:
      'The service answers with an error. Users see the error, although a TCP_CHECK of the directors succeeds.',
    confirm: [compareServers, page, log],
    fix: [
      {
        text: 'For 5xx on one real server, fix its application. On all of them, check what they share: usually the database.',
      },
      {
        text: 'For 4xx, the page was removed, or the check uses a wrong path (-u), name (-H) or password.',
      },
      {
        text: 'Use HTTP_GET with this page in keepalived.conf: then the directors remove such a real server.',
      },
    ],
  },
  redirect: {
    means: 'The page redirects to an invalid URL or in a circle. Users do not get the page.',
    confirm: [
      { run: 'curl -sIL -m 10 http://VIP:PORT/', text: 'It shows each redirect with its Location header.' },
      compareServers,
    ],
    fix: [
      {
        text: 'For a circle, check the settings of the application: it may not know its own name, or that a proxy handles TLS.',
      },
      { text: 'If the redirect is correct, add -f follow, or check the page it leads to.' },
    ],
  },
  content: {
    means: 'The service answers with another page than expected. Users see the wrong page.',
    confirm: [page, compareServers],
    fix: [
      { text: 'If one real server differs, it may have an old version or its own data.' },
      { text: 'If all differ, look for an error page with status 200, or for a missing database.' },
      { text: 'If the page was changed on purpose, change -s, -r or -d of the check.' },
    ],
  },
  size: {
    means: 'The page is smaller or larger than usual. Often it is an error page, or a list without an end.',
    confirm: [page, compareServers],
    fix: [
      { text: 'Find out what the page lacks or repeats, and fix the application.' },
      { text: 'If the page was changed on purpose, change -m of the check.' },
    ],
  },
  'document-age': {
    means: 'The page is old, or its age is unknown. Probably the job that updates it does not run.',
    confirm: [
      { run: 'curl -sI -m 10 http://VIP:PORT/', text: 'Compare the headers Last-Modified and Date.' },
      compareServers,
      { run: 'date', text: 'Run this on each real server. Its clock must be right.' },
    ],
    fix: [
      { text: 'Start the job that updates the page: a cron job, a timer, or a copy from another host.' },
      { text: 'If only one real server has an old page, add it to the hosts that get the copy.' },
    ],
  },
  mismatch: {
    means:
      'The service sends another text than expected. Another service may use the port, or the service refuses clients.',
    confirm: [
      {
        run: 'check_vip_service --tcp -H VIP -p PORT -e 220',
        text: 'Replace 220 by the expected text. It shows the answer.',
      },
      {
        run: 'ss -lntp sport = :PORT',
        text: 'Run this on each real server. It shows which process listens on the port.',
      },
    ],
    fix: [
      {
        text: 'If the service refuses clients (too many connections, maintenance), fix the reason it gives.',
      },
      { text: 'If a new version sends another text, change -e of the check.' },
    ],
  },
  slow: {
    means: 'Users wait for the service longer than the thresholds allow.',
    confirm: [
      compareServers,
      {
        run: 'vmstat 1 5',
        text: 'Run this on the slow real server. It shows the load of CPU, memory and disk.',
      },
      {
        run: 'ss -lnt sport = :PORT',
        text: 'Run this on the real servers. If Recv-Q is above 0, connections are waiting for the service.',
      },
    ],
    fix: [
      {
        text: 'If one real server is slow, check its disk and its other processes, or give it a lower weight.',
      },
      {
        text: 'If all are slow, check the database behind them and whether a real server is down. Or add a real server.',
      },
    ],
    never: 'Do not remove slow real servers: the others become slower.',
  },
} as const satisfies Partial<Remedies<typeof serviceRules>>
