import type { Step } from '../../../../core/remedy.ts'
import { fileRules } from '../../../../parsers/keepalived/rules/file.ts'
import { completeRemedies, log } from './steps.ts'

const showBytes = (text: string): Step => ({ run: 'od -c -N 64 FILE', text })
const showStrangeCharacters: Step = {
  run: "grep -nP '[^\\x00-\\x7F]' FILE",
  text: 'It shows all lines with characters beyond ASCII. In comments they do no harm.',
}
const removeByteOrderMark: Step = {
  run: "sed -i '1s/^\\xEF\\xBB\\xBF//' FILE",
  text: 'Remove the byte order mark. Set your editor to UTF-8 without it.',
}

const neverLoad =
  'Do not reload or restart keepalived before the file is correct: it would run with an empty configuration, and give up all VIPs and services.'

/** How to fix the bytes of a file. FILE is the one in the alarm. */
export const fileRemedies = completeRemedies(fileRules, {
  'utf-16': {
    means:
      'keepalived cannot read this file. It still runs with what it loaded before. At the next reload or start, this director loses everything in the file.',
    confirm: [showBytes('Every second byte is \\0, or the file starts with 377 376 or 376 377.')],
    fix: [
      {
        run: 'iconv -f UTF-16 -t UTF-8 -o FILE.new FILE',
        text: 'Convert the file. The alarm shows its encoding for -f: UTF-16, UTF-16LE or UTF-16BE.',
      },
      { run: 'cp FILE.new FILE', text: 'This keeps the owner and the mode of the file.' },
    ],
    never: neverLoad,
  },
  'not-text': {
    means:
      'This file is not a configuration. Perhaps somebody has copied a compressed backup to this place. At the next reload or start, this director loses everything that the file should contain.',
    confirm: [{ run: 'file FILE', text: 'It shows the type of the file.' }],
    fix: [
      {
        run: 'cp BACKUP FILE',
        text: 'Restore the last backup. If the backup is compressed, unpack it first: zcat BACKUP.',
      },
    ],
    never: neverLoad,
  },
  'nul-byte': {
    means: 'keepalived reads this line only up to the NUL byte. The rest has no effect, not even a brace.',
    confirm: [{ run: "grep -naP '\\x00' FILE", text: 'It shows the lines with a NUL byte.' }],
    fix: [
      {
        run: "sed -i 's/\\x00//g' FILE",
        text: 'Remove the NUL bytes. Then read the line: a failed disk or copy may have damaged more.',
      },
    ],
  },
  'byte-order-mark': {
    means:
      'The byte order mark makes the first keyword unknown, and its block is lost. If that is global_defs, this director runs with defaults, such as VRRP version 2. It may then not understand the other director.',
    confirm: [showBytes('The file starts with 357 273 277.')],
    fix: [removeByteOrderMark],
  },
  'byte-order-mark-alone': {
    means:
      'An editor on Windows has put a byte order mark at the start of the file. Nothing is lost yet, because a comment or an empty line follows. A keyword in this place would be lost.',
    confirm: [showBytes('The file starts with 357 273 277.')],
    fix: [removeByteOrderMark],
  },
  'carriage-return': {
    means:
      'keepalived reads lines that end in CR alone as one line. If the first of them is a comment, all of them are.',
    confirm: [{ run: 'cat -A FILE', text: 'Lines contain ^M before their end.' }],
    fix: [{ run: "sed -i 's/\\r\\+$//; s/\\r/\\n/g' FILE", text: 'Replace CR by line feeds.' }],
    never: neverLoad,
  },
  crlf: {
    means:
      'keepalived works. But scripts with CR LF fail, and so do programs that compare a value of this file: they find a CR after it.',
    confirm: [{ run: 'cat -A FILE', text: 'Lines end in ^M$.' }],
    fix: [
      { run: "sed -i 's/\\r$//' FILE", text: 'Remove the CR.' },
      'Check whether scripts were copied in the same way. A script with CR LF in its first line does not run.',
    ],
  },
  'foreign-space': {
    means:
      'keepalived takes this space for a letter. It ignores the line, or loses the block that begins here.',
    confirm: [showStrangeCharacters],
    fix: [
      {
        run: "sed -i 's/\\xC2\\xA0/ /g' FILE",
        text: 'Replace no-break spaces by normal ones. For another space, the alarm shows the command.',
      },
    ],
  },
  'invisible-character': {
    means:
      'The word looks right, but keepalived reads a different one. It ignores a keyword, or does not find a name.',
    confirm: [showStrangeCharacters],
    fix: [
      {
        run: "sed -i 's/\\xE2\\x80\\x8B//g' FILE",
        text: 'Remove zero width spaces. For another character, the alarm shows the command.',
      },
    ],
  },
  'typographic-character': {
    means:
      'A curly quote does not quote, and a long dash is not a minus. keepalived looks for a path that does not exist, or gives a script a wrong option.',
    confirm: [showStrangeCharacters],
    fix: 'Type the quote or dash again, or run the command in the alarm.',
  },
  'long-line': {
    means:
      'keepalived cuts the line after 1023 bytes and reads the rest as a new line. In this way, the rest of a comment becomes configuration.',
    confirm: [{ run: "grep -n '.\\{1024\\}' FILE", text: 'It shows the lines that are too long.' }],
    fix: 'Split the line. Each line of a comment needs its own #.',
  },
  'comment-in-word': {
    means:
      'keepalived reads the word only up to the # or !. A path leads to another page, and a password gets shorter: the directors may no longer understand each other.',
    confirm: [
      { run: "grep -n '[^[:space:]][#!]' FILE", text: 'It shows where a # or ! directly follows a word.' },
    ],
    fix: [
      'Put the whole word in double quotes: path "/a#b". Put a space before a real comment.',
      'Change an auth_pass on both directors, and reload both within seconds. As long as it differs, both are MASTER.',
    ],
    never:
      'Do not put a backslash before the character: the child processes of keepalived cut the word anyway.',
  },
  'main-executable': {
    means:
      'keepalived ignores an executable file. At the next reload or start, this director gives up all VIPs and services. The other director takes them over, if its own file is correct.',
    confirm: [
      { run: 'ls -l FILE', text: 'The mode contains an x.' },
      log('After a reload it contains: is not a regular non-executable file - skipping.'),
    ],
    fix: [{ run: 'chmod a-x FILE', text: 'Remove the permission to execute it.' }],
    never: neverLoad,
  },
})
