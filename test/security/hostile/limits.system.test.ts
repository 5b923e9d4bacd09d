import { brotliCompressSync, constants, gzipSync, zstdCompressSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { runBinary } from '../../support/binary.ts'
import { makeIdentity } from '../../support/certificate.ts'
import { need } from '../../support/need.ts'
import { startTcp } from '../../support/tcp-server.ts'
import { makeDirectory } from '../../support/temporary.ts'

/** Runs a built check, and measures its highest use of memory. */
async function measure(name: string, argv: readonly string[]) {
  const run = await runBinary(name, argv, { inside: ['time', '-qf', '%M'], seconds: 85 })
  return { ...run, megabytes: Number(run.stderr) / 1024 }
}

/** On a busy machine, the usual time limit would end a check before the limit of a size does. */
const longLimit = ['-t', '80']

const repeat = (count: number, make: (at: number) => string) =>
  Array.from({ length: count }, (_, at) => make(at + 1)).join('\n')

need('binaries', 'time')('hostile configurations', () => {
  test.each([
    ['a long sequence', `~SEQ(i,1,400000) bogus $i ${'a'.repeat(900)}`, 'too large'],
    ['many words', `~SEQ(i,1,400000) ${'a '.repeat(450)}`, 'too large'],
    ['many braces', `~SEQ(i,1,400000) ${'{}'.repeat(450)}`, 'too large'],
    ['many definitions', `$e=\n~SEQ(i,1,400000) ${'${e}'.repeat(200)}`, 'too large'],
    ['many blanks', `authentication {\n}\n${' '.repeat(120_000)}x`, 'bytes'],
    [
      'a large group in many virtual servers',
      `virtual_server_group g {\n${repeat(3000, at => `192.0.2.10 ${at}`)}\n}\n${repeat(2000, at => `virtual_server group g {\nlb_algo rr\nlb_kind NAT\nprotocol TCP\nreal_server 192.0.2.21 ${at} {\n}\n}`)}`,
      'defined twice',
    ],
  ])('%s', { timeout: 90_000 }, async (_, text, expected) => {
    using folder = makeDirectory()
    const { stdout, megabytes } = await measure('check_keepalived_config', [
      folder.write('keepalived.conf', text),
      ...['--output', 'json', ...longLimit],
    ])
    expect(Buffer.byteLength(stdout)).toBeLessThan(65_536)
    expect(JSON.stringify(JSON.parse(stdout).finding).includes(expected), stdout.slice(0, 400)).toBe(true)
    expect(megabytes).toBeLessThan(200)
  })

  test('the block in which the check stops reading is not broken', async () => {
    using folder = makeDirectory()
    const text = 'global_defs {\n  notification_email {\n    ~SEQ(i,1,400000) a${i}@example.com\n  }\n}\n'
    const { stdout } = await measure('check_keepalived_config', [
      folder.write('keepalived.conf', text),
      ...longLimit,
    ])
    expect(stdout).toMatch(/^KEEPALIVED CONFIG UNKNOWN .* too large/)
  })

  test('ranges of 200 million addresses, on a real server', async () => {
    using folder = makeDirectory()
    const group = `virtual_server_group g {\n${repeat(3000, at => `2001:db8:${at}::1-ffff 80`)}\n}`
    const text = `${group}\nvirtual_server group g {\nlb_kind DR\nprotocol TCP\nreal_server 2001:db8::21 80 {\n}\n}\n`
    const { stdout } = await measure('check_lvs_realserver', [
      '--config',
      folder.write('keepalived.conf', text),
      ...longLimit,
    ])
    expect(stdout).toContain('has no real server with an address of this host')
  })

  test.each([
    ['templates: { host: ["a\\n  check_command evil"] }', 'one line'],
    [`cluster: ${'['.repeat(50_000)}`, 'nested too deeply'],
    [`${'- '.repeat(50_000)}a`, 'nested too deeply'],
    [`a: [&a [], ${'*a,'.repeat(50_000)}]`, 'anchors and aliases'],
    [`a: [${','.repeat(3_000_000)}]`, 'too many settings'],
    ['monitoring: &a [*a]', 'expected a text'],
  ])('site file %#', async (text, expected) => {
    using folder = makeDirectory()
    const { stdout, stderr } = await runBinary('lvs-checks', [
      'objects',
      'nagios',
      '--site',
      folder.write('site.yaml', text),
    ])
    expect(stdout + stderr).toContain(expected)
  })
})

need('binaries', 'time')('the memory for 200 connections to a hostile web server', () => {
  const zeros = Buffer.alloc(20e6)
  const params = { [constants.BROTLI_PARAM_LGWIN]: 24, [constants.BROTLI_PARAM_QUALITY]: 2 }
  const ok = 'HTTP/1.1 200 OK\r\n'
  const packed = (name: string, body: Buffer) =>
    `${ok}Content-Encoding: ${name}\r\nContent-Length: ${body.length}\r\n\r\n${body.toString('latin1')}`
  test.each([
    ['chunks of one byte', `${ok}Transfer-Encoding: chunked\r\n\r\n`, '1\r\nx\r\n', '-s'],
    ['an endless page', `${ok}\r\n`, 'x', '-s'],
    ['an endless page for a pattern', `${ok}\r\n`, '\xff', '-r'],
    ['endless early hints', '', 'HTTP/1.1 103 Early Hints\r\n\r\n', '-s'],
    ['many headers', `${ok}${'a:\r\n'.repeat(60_000)}\r\n`, 'x', '-s'],
    ['long headers', `${ok}${`a:${'b'.repeat(160)}\r\n`.repeat(99)}\r\n`, 'x', '-s'],
    ['blanks in a header', `${ok}a:`, ' ', '-s'],
    ['many trailers', `${ok}Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n0\r\n`, 'a:\r\n', '-s'],
    ['gzip', packed('gzip', gzipSync(zeros)), '', '-s'],
    [
      'zstd',
      packed('zstd', zstdCompressSync(zeros, { params: { [constants.ZSTD_c_windowLog]: 23 } })),
      '',
      '-s',
    ],
    ['Brotli', packed('br', brotliCompressSync(zeros, { params })), '', '-s'],
  ])('%s', async (_, head, part, option) => {
    const parts = Buffer.from(part.repeat(60_000), 'latin1')
    await using server = await startTcp(socket => {
      const send = (error?: Error | null) =>
        error || part === '' || socket.write(parts, failed => setImmediate(send, failed))
      socket.once('data', () => socket.write(head, 'latin1', send))
    })
    const argv = [
      '-I',
      server.host,
      '-p',
      `${server.port}`,
      '--connections',
      '200',
      '-t',
      '2',
      option,
      'hello',
    ]
    const { stdout, megabytes } = await measure('check_vip_service', argv)
    expect(stdout).toMatch(/^VIP SERVICE (?:CRITICAL|UNKNOWN) - (?!internal)/)
    expect(megabytes).toBeLessThan(150)
  })

  test('a certificate of an unknown issuer', async () => {
    const identity = makeIdentity({ name: 'stranger', from: -1, until: 1 })
    await using server = await startTcp(socket => socket.resume(), { tls: { identity } })
    const argv = ['-S', '-I', server.host, '-p', `${server.port}`, '--connections', '200', '-t', '20']
    const { stdout, megabytes } = await measure('check_vip_service', argv)
    expect(stdout).toContain('self-signed')
    expect(megabytes).toBeLessThan(150)
  })
})

need('binaries', 'time')('a thousand real servers', () => {
  const askAll = ({ host, port }: { host: string; port: number }, seconds: number) => {
    const servers = Array.from({ length: 1000 }, () => `--realserver=${host}`)
    return measure('check_vip_service', ['-I', host, '-p', `${port}`, '-t', `${seconds}`, ...servers])
  }

  test('with long headers are all asked', async () => {
    const answer = `HTTP/1.1 200 OK\r\n${`a:${'b'.repeat(160)}\r\n`.repeat(99)}\r\n${'x'.repeat(100_000)}`
    await using server = await startTcp(socket => socket.once('data', () => socket.end(answer)))
    const { stdout, megabytes } = await askAll(server, 60)
    expect(stdout).toMatch(/^VIP SERVICE OK .* all 1000 real servers answer/)
    expect(megabytes).toBeLessThan(150)
  })

  test('do not fail only because their turn has not come', async () => {
    await using server = await startTcp(socket => socket.resume())
    const { stdout } = await askAll(server, 3)
    expect(stdout).toContain('the first 99 real servers fail')
    expect(stdout).toContain('no time to ask 901 more real servers')
  })
})
