import fc from 'fast-check'

const surrogates = { first: 0xd800, count: 0x800 }

/** Any code point, as `unit: 'binary'` of fast-check. That one needs two seconds to build its table. */
export const anyCharacter: fc.Arbitrary<string> = fc
  .oneof(fc.nat(0xff), fc.nat(0x10ffff - surrogates.count))
  .map(code => String.fromCodePoint(code < surrogates.first ? code : code + surrogates.count))
