import type { ProxyReader } from '#proxy/proxy.ts'
import { parseHaproxyConfig } from './config.ts'
import { observeHaproxy, readPortsTraffic } from './observe.ts'
import { listFollowing } from './sections.ts'
import { listHaproxySettings } from './settings.ts'
import { listNameFiles } from './websites.ts'

const maxLists: number = 100

/** Reads a running HAProxy: its command line, its files and its state. A process with `-c` only tests files, and is skipped. */
export const reader: ProxyReader = {
  readCommand: words => (words.includes('-c') ? undefined : { words, paths: listFollowing(words, '-f') }),
  findWorker: async ([newest]) => newest,
  async readConfig(paths, files) {
    const texts = new Map<string, string>()
    for (const path of paths)
      for (const file of (path.endsWith('.cfg') ? undefined : await files.list(path, '*.cfg')) ?? [path])
        texts.set(file, await files.read(file))
    const text: string = [...texts.values()].join('\n')
    const lists = new Map<string, string>()
    for (const path of listNameFiles(text).slice(0, maxLists)) {
      const list: string | undefined = await files.readList(path)
      if (list !== undefined) lists.set(path, list)
    }
    return {
      ...parseHaproxyConfig(text, lists),
      listSettings: () => listHaproxySettings(texts, lists),
      followsDns: /^[ \t]*(?:default-)?server[^#\n]*[ \t]resolvers[ \t]/m.test(text),
    }
  },
  formatTest: paths => ({ usual: ['-c', ...paths.flatMap(path => ['-f', path])], own: [] }),
  observe: observeHaproxy,
  readTraffic: readPortsTraffic,
}
