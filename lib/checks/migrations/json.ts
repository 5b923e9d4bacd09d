/** A value of an earlier format, before a schema has checked it. A migration leaves invalid parts to that schema. */
// biome-ignore lint/suspicious/noExplicitAny: the types of old formats are not kept
export type Json = any
