import { fix } from '@lvs/host/findings'
import { failure, type Outcome, type Probes, valueIfOk } from '@lvs/host/probes'
import type { IniFiles } from '@lvs/plugin/runner'
import { quote, quoteWord } from '@lvs/plugin/text'

/** Gives access to the files of --extra-opts through the probes of a check. */
export function openIniFiles(probes: Probes): IniFiles {
  return {
    readVariable: name => valueIfOk(probes.environment(name)) ?? '',
    find: path => probes.describeFile(path),
    read: (path, maxBytes) => readTrusted(path, maxBytes, probes),
  }
}

/**
 * Reads an options file. Under sudo, it refuses a file that the calling user may change: a sudo rule may allow one fixed
 * command line, and its user must not be able to add options through the file.
 */
async function readTrusted(file: string, maxBytes: number, probes: Probes): Promise<Outcome<Buffer>> {
  const caller = Number(valueIfOk(probes.environment('SUDO_UID')) ?? '')
  if (caller === 0 || process.geteuid?.() !== 0) {
    const content = await probes.readFile(file, maxBytes)
    // The privileged helper refuses the call if a user other than root may change the file.
    if (content.ok) probes.helper?.demandRoot(file)
    return content
  }
  const { readOpenFile, withFile } = await import('@lvs/host/files')
  return withFile(file, (descriptor, about) => {
    if (about.uid !== caller && (about.mode & 0o022) === 0)
      return readOpenFile(file, descriptor, about, maxBytes)
    return failure('denied', `the check runs with sudo, but the calling user may change ${quote(file)}`, [
      fix('Give the file to root', `chown root ${quoteWord(file)} && chmod go-w ${quoteWord(file)}`),
    ])
  })
}
