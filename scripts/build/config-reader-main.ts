/** The reader of keepalived.conf would be half of the script of a small check, which only needs it for --config. */
import * as parser from '../../lib/checks/parsers/keepalived/read.ts'
import * as files from '../../lib/checks/probe/files/config-files.ts'
import * as rules from '../../lib/checks/probe/host/ipvs-rules.ts'
import * as notes from '../../lib/checks/runtime/config-notes.ts'

export const readConfigOf: typeof parser.readConfigOf = parser.readConfigOf
export const readConfigFiles: typeof files.readConfigFiles = files.readConfigFiles
export const readRulesModel: typeof rules.readRulesModel = rules.readRulesModel
export const addConfigNotes: typeof notes.addConfigNotes = notes.addConfigNotes
