import { describe, expect, test } from 'vitest'
import type { PublishSettings } from '../../../../../lib/cluster/commands/objects/publish/publication.ts'
import { fix } from '../../../../../lib/host/findings/action.ts'
import { formatHint } from '../../../../../lib/plugin/result/action.ts'
import { contentOf, type LiveNagios, makeNagios, nagiosFilesOf, ownTemporary, run } from './support.ts'

describe('if Nagios does not read the directory', () => {
  const publish = (live: LiveNagios, settings: PublishSettings, main?: string) =>
    run({ ...nagiosFilesOf(live, { 'web.cfg': 'nonsense' }), main: main ?? live.main }, settings)

  test('the files are written, with the command to verify them, but not with --verify', async () => {
    using live = makeNagios()
    const main = live.write('other.cfg', 'cfg_file=base.cfg\n')
    const refused = await publish(live, { program: '/bin/true', verify: true }, main)
    expect(formatHint(refused.refused[0]?.hint)).toContain(`/bin/true -v ${main}`)
    expect(contentOf(live.folder)).toEqual({})
    expect(await publish(live, { program: '/bin/true' }, main)).toMatchObject({
      written: ['web.cfg'],
      verification: {
        kind: 'unverified',
        command: expect.stringContaining(`/bin/true -v ${main}`),
        hint: [fix('Let Nagios read this directory', `sed -i '$a cfg_dir=${live.folder}' ${main}`)],
      },
    })
  })

  test.each([
    ['/no/such/nagios4', undefined],
    ['/bin/true', '/no/such/nagios.cfg'],
  ])('%s -v %s is refused', async (program, main) => {
    using live = makeNagios()
    using temporary = ownTemporary()
    const report = await publish(live, { program }, main)
    expect(report.refused[0]?.message).toContain('/no/such/')
    expect(contentOf(live.folder)).toEqual({})
    expect(temporary.list()).toEqual([])
  })
})
