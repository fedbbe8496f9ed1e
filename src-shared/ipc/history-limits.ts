/** The longest selection whose origin is traced, in UTF-16 units. */
export const tracedLengthMax = 100_000
