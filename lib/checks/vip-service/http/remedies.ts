import type { Remedies } from '../../../core/remedy.ts'
import { compareServers } from '../remedy-steps.ts'
import type { httpRules } from './rules.ts'

const page = {
  run: 'curl -si -m 10 http://VIP:PORT/',
  text: 'It shows the headers and the page that clients get.',
} as const

const log = {
  run: 'journalctl -u SERVICE -n 50',
  text: 'Run this on the real server. It shows the error of the application.',
} as const

export const httpRemedies = {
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
  content: {
    means: 'The service answers with another page than expected. Users see the wrong page.',
    confirm: [page, compareServers],
    fix: [
      { text: 'If one real server differs, it may have an old version or its own data.' },
      { text: 'If all differ, look for an error page with status 200, or for a missing database.' },
      { text: 'If the page was changed on purpose, change -s, -r or -d of the check.' },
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
  'http-version': {
    means: 'The server answers only with HTTP/1. Browsers then use that version, but clients of gRPC fail.',
    confirm: [
      {
        run: 'curl -sI -m 10 --http2 https://VIP:PORT/',
        text: 'The first line shows the version. Without TLS, use --http2-prior-knowledge and http: instead.',
      },
      compareServers,
    ],
    fix: [
      {
        text: 'Turn on HTTP/2 on every real server: http2 in nginx, Protocols h2 in Apache, or alpn h2 in HAProxy.',
      },
      { text: 'If the service does not need HTTP/2, remove --http-version from the check.' },
    ],
  },
  'sloppy-http': {
    means:
      'The answer breaks a rule of HTTP. curl or browsers accept it, but a strict client or proxy may refuse it. Often a shell script writes the answer.',
    confirm: [
      {
        run: 'curl -s -m 10 --trace - http://VIP:PORT/',
        text: 'It shows each byte. Each header must end with 0d 0a, and so must the empty line after the headers.',
      },
      compareServers,
    ],
    fix: [
      { text: 'In a script, write the lines with printf instead of echo, and end each with \\r\\n.' },
      { text: 'If you cannot change the program, add --state sloppy-http=OK to the check.' },
    ],
  },
} as const satisfies Remedies<typeof httpRules>
