/** The reader of keepalived.conf would be half of the script of a small check, which only needs it for --config. */
import * as parser from '../../lib/checks/parsers/keepalived/read.ts'
import * as files from '../../lib/checks/probe/files/config-files.ts'

export const readConfigOf: typeof parser.readConfigOf = parser.readConfigOf
export const readConfigFiles: typeof files.readConfigFiles = files.readConfigFiles
