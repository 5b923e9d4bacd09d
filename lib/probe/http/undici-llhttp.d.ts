// The HTTP parser of undici, as WebAssembly. This variant runs on every processor.
declare module 'undici/lib/llhttp/llhttp-wasm.js' {
  const bytes: Uint8Array<ArrayBuffer>
  export default bytes
}
