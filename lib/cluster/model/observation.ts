/** Something that a run has seen, or the reason why it has not. Nobody gets the value without saying what holds if it is unknown. */
export class Observation<Value = boolean> {
  readonly #value: Value | undefined
  /** undefined if it is known. */
  readonly whyUnknown: string | undefined

  /** @param value undefined if it is unknown */
  constructor(value: Value | undefined, whyUnknown: string) {
    this.#value = value
    this.whyUnknown = value === undefined ? whyUnknown : undefined
  }

  or<const Other>(ifUnknown: Other): Value | Other {
    return this.#value ?? ifUnknown
  }
}
