// For NODE_OPTIONS. npm packs with level 9 and has no setting for it: that takes about 25 s for our program.
const zlib = require('node:zlib')

zlib.Gzip = class extends zlib.Gzip {
  constructor(options) {
    super({ ...options, level: 0 })
  }
}
