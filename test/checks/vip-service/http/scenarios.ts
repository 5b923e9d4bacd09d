import type { HttpAttempt, ResponseSearchResults } from '../../../../lib/checks/shared/requests/facts.ts'
import { inspect } from '../../../../lib/host/findings/action.ts'
import { failure } from '../../../../lib/host/probes/outcome.ts'
import type { Scenario, Scenarios } from '../../../support/scenario.ts'
import { connection, page, refused, secured, status, trouble, vip } from '../attempts.ts'

type Expected = Pick<Scenario, 'rules' | 'names' | 'hints'>

/** One request through the VIP, and its verdict. */
function ask(
  attempt: HttpAttempt,
  argv: readonly string[],
  state: Scenario['state'],
  expected: Expected = {},
): Scenario {
  return { argv: ['-I', vip, ...argv], facts: { vip: [attempt], realServers: [] }, state, ...expected }
}

const endpoint = `${vip}:80`
const searched = (found: Partial<ResponseSearchResults>): Partial<HttpAttempt> => ({
  searched: { headers: [], strings: [], notStrings: [], ...found },
})
const moved = status(301, 'Moved', { headers: [['location', '/a|b']] })

const statuses: Scenarios = {
  '200 OK': ask(page(), [], 'OK', { names: [endpoint, '200 OK', '0.100 s', '74 bytes'] }),
  '-E: the time of each step': ask(page({ connection: secured(300) }), ['-S', '-E'], 'OK'),
  'a sloppy answer': ask(page({ flaws: ['line-ends', 'folded'] }), ['--strict'], 'WARNING', {
    rules: ['sloppy-http'],
    names: [endpoint, 'CR LF'],
  }),
  'HTTP/2 is expected': ask(page(), ['--http-version', '2'], 'WARNING', {
    rules: ['http-version'],
    names: [endpoint, 'HTTP/1.1'],
  }),
  'the server does not expect the PROXY protocol': ask(
    status(400, 'Bad Request'),
    ['--haproxy-protocol'],
    'WARNING',
    {
      rules: ['status'],
      hints: ['--haproxy-protocol'],
    },
  ),
  '404 Not Found': ask(status(404, 'Not Found'), [], 'WARNING', {
    rules: ['status'],
    names: [endpoint, '404 Not Found'],
  }),
  '503 Busy': ask(status(503, 'Busy'), [], 'CRITICAL', { rules: ['status'], names: ['503 Busy'] }),
  'a status that does not exist': ask(status(999, ''), [], 'CRITICAL', { rules: ['status'], names: ['999'] }),
  '404 is expected': ask(status(404, 'Not Found'), ['-e', '404'], 'OK', { names: ['404 Not Found'] }),
  'one of two expected texts': ask(status(401, 'Who'), ['-e', '200,401 Who'], 'OK'),
  '200 is not expected': ask(page(), ['-e', '404,410'], 'CRITICAL', {
    rules: ['status'],
    names: ['200 OK', "'404'", "'410'"],
  }),
  'HTTP/1.0 is expected': ask(page(), ['-e', 'HTTP/1.0'], 'CRITICAL', {
    rules: ['status'],
    names: ["'HTTP/1.0'"],
  }),
  'unknown words in the status line are not shown': ask(status(500, 'a|b=1 <b>'), ['-e', '200'], 'CRITICAL', {
    rules: ['status'],
    names: ['answers 500, expected'],
  }),
  'a request without TLS to a port with TLS': ask(
    status(400, 'Bad Request', {
      excerpt: '<center>The plain HTTP request was sent to HTTPS port</center>',
    }),
    [],
    'WARNING',
    { rules: ['status'], hints: ['add -S'] },
  ),
  'the host name comes before the address': ask(page(), ['-H', 'www.example.com'], 'OK', {
    names: [`www.example.com at ${endpoint}`],
  }),
  'an IPv6 address is named once': {
    argv: ['-H', '2001:db8::10'],
    facts: { vip: [page({ endpoint: '[2001:db8::10]:80' })], realServers: [] },
    state: 'OK',
    names: ['[2001:db8::10]:80'],
  },
}

const redirects: Scenarios = {
  'a redirect, -f warning': ask(moved, ['-f', 'warning'], 'WARNING', {
    rules: ['redirect'],
    names: ["'/…'"],
  }),
  'a redirect, -f critical': ask(moved, ['-f', 'critical'], 'CRITICAL', { rules: ['redirect'] }),
  'a redirect, -f ok': ask(moved, ['-f', 'ok'], 'OK', { names: ['301 Moved'] }),
  'a redirect, by default': ask(moved, [], 'OK'),
  'a redirect that only -e accepts': ask(moved, ['-f', 'critical', '-e', 'HTTP'], 'CRITICAL', {
    rules: ['redirect'],
  }),
  '304 is not a redirect': ask(status(304, 'Not Modified'), ['-f', 'critical'], 'OK'),
  'a redirect without a place': ask(status(302, 'Found'), ['-f', 'follow'], 'CRITICAL', {
    rules: ['redirect'],
    names: ['302 Found'],
  }),
  'redirects in a circle': ask(
    status(302, 'Found', { redirectProblem: 'redirects in a circle, back to http://x/' }),
    ['-f', 'follow'],
    'CRITICAL',
    { rules: ['redirect'], names: ['http://x/'] },
  ),
  'a redirect that was followed': ask(
    page({ hops: [{ status: 301, to: 'https://www.example.com/' }] }),
    ['-f', 'follow'],
    'OK',
    { names: ['200 OK', 'https://www.example.com/'] },
  ),
}

const contents: Scenarios = {
  'a text is missing': ask(page(searched({ strings: [{ text: 'shop', found: false }] })), [], 'CRITICAL', {
    rules: ['content'],
    names: ["'shop'"],
  }),
  'a text is found': ask(page(searched({ strings: [{ text: 'shop', found: true }] })), [], 'OK'),
  'a text may be in the part that was not read': ask(
    page({ bodyCut: true, ...searched({ strings: [{ text: 'shop', found: false }] }) }),
    [],
    'UNKNOWN',
    { rules: ['content'], names: ["'shop'", '4194304 bytes'], hints: ['--max-body'] },
  ),
  'a text that must not be there': ask(
    page(searched({ notStrings: [{ text: 'closed', found: true }] })),
    [],
    'CRITICAL',
    { rules: ['content'], names: ["'closed'"] },
  ),
  'a header is missing': ask(
    page(searched({ headers: [{ text: 'x-node', found: false }] })),
    [],
    'CRITICAL',
    {
      rules: ['content'],
      names: ["'x-node'"],
    },
  ),
  'no match': ask(page(searched({ pattern: { text: '[0-9]', found: false } })), ['-r', '[0-9]'], 'CRITICAL', {
    rules: ['content'],
    names: ["'[0-9]'"],
  }),
  'an unexpected match': ask(
    page(searched({ pattern: { text: '[0-9]', found: true } })),
    ['-r', '[0-9]', '--invert-regex'],
    'CRITICAL',
    { rules: ['content'], names: ["'[0-9]'"] },
  ),
  'no match, as expected': ask(
    page(searched({ pattern: { text: '[0-9]', found: false } })),
    ['-r', '[0-9]', '--invert-regex'],
    'OK',
  ),
  'the pattern takes too long': ask(
    page(
      searched({
        pattern: { text: '(a+)+', found: false, problem: 'the pattern did not finish within 50 ms' },
      }),
    ),
    ['-r', '(a+)+'],
    'UNKNOWN',
    { rules: ['content'], names: ['50 ms'], hints: ['pattern'] },
  ),
  'a page that cannot be unpacked cannot be searched': ask(
    page({
      decodeProblem: 'the body is not valid gzip',
      ...searched({ strings: [{ text: 'shop', found: true }] }),
    }),
    [],
    'CRITICAL',
    { rules: ['content'], names: ['gzip'] },
  ),
  'a page that cannot be unpacked, without a search': ask(
    page({ decodeProblem: 'the body is not valid gzip' }),
    [],
    'OK',
  ),
  'two problems with the content': ask(
    page(
      searched({ strings: [{ text: 'shop', found: false }], notStrings: [{ text: 'closed', found: true }] }),
    ),
    [],
    'CRITICAL',
    { rules: ['content', 'content'], names: ["'shop'"] },
  ),
}

const dated = (modified: string, date = 'Sun, 06 Nov 1994 08:49:37 GMT') =>
  page({
    headers: [
      ['last-modified', modified],
      ['date', date],
    ],
  })

const figures: Scenarios = {
  'a page that is too small': ask(page(), ['-m', '100'], 'WARNING', {
    rules: ['size'],
    names: ['74 bytes', '100 bytes'],
  }),
  'a page that is too large': ask(page(), ['-m', '1:50'], 'WARNING', {
    rules: ['size'],
    names: ['74 bytes', '50 bytes'],
  }),
  'a page of the expected size': ask(page(), ['-m', '74:74'], 'OK'),
  'a young page': ask(dated('Sun, 06 Nov 1994 08:39:37 GMT'), ['-M', '10m'], 'OK'),
  'an old page': ask(dated('Sun, 06 Nov 1994 07:49:37 GMT'), ['-M', '10m'], 'CRITICAL', {
    rules: ['document-age'],
    names: ['3600 s', '600 s'],
  }),
  'a page from the future': ask(dated('Sun, 06 Nov 1994 08:50:37 GMT'), ['-M', '10m'], 'CRITICAL', {
    rules: ['document-age'],
    names: ['60 s'],
  }),
  'a page without a date': ask(page(), ['-M', '10m'], 'CRITICAL', {
    rules: ['document-age'],
    names: ['Last-Modified'],
  }),
  'a page with an invalid date': ask(
    dated('Sun, 06 Nov 1994 08:39:37 GMT', 'today'),
    ['-M', '10m'],
    'CRITICAL',
    { rules: ['document-age'], names: ['Date'] },
  ),
  'a slow answer': ask(page({ totalMs: 2_500 }), ['-w', '2', '-c', '5'], 'WARNING', {
    rules: ['slow'],
    names: ['2.500 s', '2 s'],
  }),
  'an answer that is too slow': ask(page({ totalMs: 6_000 }), ['-w', '2', '-c', '5'], 'CRITICAL', {
    rules: ['slow'],
    names: ['6.000 s', '5 s'],
  }),
  'a suspiciously fast answer': ask(page({ totalMs: 1 }), ['-w', '0.01:'], 'WARNING', {
    rules: ['slow'],
    names: ['0.001 s', '0.01 s'],
  }),
  'a slow 503': ask(status(503, 'Busy', { totalMs: 2_500 }), ['-w', '2'], 'CRITICAL', {
    rules: ['status', 'slow'],
    names: ['503 Busy'],
  }),
}

const days = ['-C', '30,14']
const both = [...days, '--continue-after-certificate']
const expires: Expected = { rules: ['certificate-expires'], names: ['www.example.com', '2026-12-01'] }

const certificates: Scenarios = {
  'a certificate for 40 days': ask(page({ connection: secured(40.5) }), days, 'OK', { names: ['40 days'] }),
  'a certificate for 20 days': ask(page({ connection: secured(20.5) }), days, 'WARNING', {
    ...expires,
    names: ['20 days', '30 days'],
  }),
  'a certificate for 10 days': ask(page({ connection: secured(10.5) }), days, 'CRITICAL', {
    ...expires,
    names: ['10 days', '14 days'],
  }),
  'a certificate for an hour, and no critical days': ask(
    page({ connection: secured(0.05) }),
    ['-C', '30'],
    'WARNING',
    { ...expires, names: ['1 hour', '30 days'] },
  ),
  'an expired certificate that was not verified': ask(
    page({ connection: secured(-3.5) }),
    ['-C', '30', '--no-verify'],
    'CRITICAL',
    { ...expires, names: ['3 days'] },
  ),
  'an expired certificate is reported once': ask(
    trouble('untrusted', 'certificate expired', { connection: secured(-3.5) }),
    days,
    'CRITICAL',
    { ...expires, names: ['3 days'] },
  ),
  'a self-signed certificate': ask(
    trouble('untrusted', 'certificate is self-signed', { connection: secured(40.5) }),
    days,
    'CRITICAL',
    { rules: ['certificate-untrusted'], names: [endpoint] },
  ),
  'a self-signed certificate that expires soon': ask(
    trouble('untrusted', 'certificate is self-signed', { connection: secured(20.5) }),
    days,
    'CRITICAL',
    { rules: ['certificate-untrusted', 'certificate-expires'] },
  ),
  'no connection, so no certificate': ask(refused, days, 'CRITICAL', { rules: ['refused'] }),
  'a 503 with a good certificate': ask(status(503, 'Busy', { connection: secured(40.5) }), both, 'CRITICAL', {
    rules: ['status'],
  }),
  'a good page with a certificate that expires soon': ask(
    page({ connection: secured(20.5) }),
    both,
    'WARNING',
    expires,
  ),
  'after a redirect, the certificate of the VIP is judged': ask(
    page({ connection, firstConnection: secured(20.5), hops: [{ status: 302, to: 'http://x/' }] }),
    [...both, '-f', 'follow'],
    'WARNING',
    expires,
  ),
}

const failures: Scenarios = {
  'no answer': ask(trouble('timeout', 'no answer within 10 s'), [], 'CRITICAL', {
    rules: ['no-answer'],
    names: [endpoint, '10 s'],
  }),
  'connection refused': ask(refused, [], 'CRITICAL', { rules: ['refused'], names: [endpoint] }),
  'no route to host': ask(trouble('unreachable', 'no route to host'), [], 'CRITICAL', {
    rules: ['unreachable'],
  }),
  'closed without an answer, on a port that usually speaks TLS': ask(
    trouble('closed', 'connection closed', { endpoint: `${vip}:8443`, connection }),
    ['-p', '8443'],
    'CRITICAL',
    { rules: ['broken-off'], hints: ['Port 8443 ', 'add -S'] },
  ),
  'the arguments of check_tcp, but without --tcp': {
    ...ask(trouble('closed', 'connection closed', { endpoint: `${vip}:5432`, connection }), [], 'CRITICAL', {
      rules: ['broken-off'],
      hints: ['port 5432 ', 'add --tcp'],
    }),
    argv: ['-H', vip, '-p', '5432', ''],
  },
  'connection closed too early': ask(
    trouble('closed', 'connection closed after 10 bytes of the body'),
    [],
    'CRITICAL',
    { rules: ['broken-off'], names: ['10 bytes'] },
  ),
  'another protocol': ask(trouble('malformed', 'the answer is not HTTP'), [], 'CRITICAL', {
    rules: ['malformed'],
  }),
  'the firewall of this host': ask(
    {
      ...refused,
      trouble: failure('denied', 'the firewall of this host drops the packets', [
        inspect('Run', 'nft list ruleset'),
      ]),
    },
    [],
    'UNKNOWN',
    { rules: ['cannot-ask'], hints: ['nft list ruleset'] },
  ),
  'a variable is not set': ask(trouble('missing', 'the variable is not set'), [], 'UNKNOWN', {
    rules: ['cannot-ask'],
  }),
  'a name without an address': ask(trouble('unresolved', 'the name has no address'), [], 'UNKNOWN', {
    rules: ['cannot-ask'],
  }),
  'a file cannot be read': {
    argv: ['-H', vip, '--auth-file', 'secret'],
    facts: { problem: failure('missing', 'cannot read secret: no such file'), vip: [], realServers: [] },
    state: 'UNKNOWN',
    rules: ['cannot-ask'],
    names: [endpoint, 'secret'],
  },
}

export const httpScenarios: Scenarios = {
  ...statuses,
  ...redirects,
  ...contents,
  ...figures,
  ...certificates,
  ...failures,
}
