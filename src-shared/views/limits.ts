/** A view spec is untrusted. These limits bound what reading and evaluating one may cost; docs/api.md lists them. */

/** How deeply the YAML may nest. */
export const yamlDepthMax = 64
/** Of the keys and list items of one view spec. */
export const basePartsMax = 5_000
/** Of one view. */
export const columnsMax = 100
export const sortKeysMax = 100
/** In UTF-16 units. */
export const expressionLengthMax = 5_000
/** How deeply an expression may nest, with the formulas that it uses. */
export const expressionDepthMax = 200
/** In UTF-16 units. */
export const patternLengthMax = 500
/** The instructions of a compiled pattern. A repetition such as `x{50}` counts fifty times. */
export const patternSizeMax = 2_000
/** Of one view: classes such as `\p{Script=Han}`, whose characters must be looked up. */
export const unicodeClassesMax = 32
/** Of one computed value: each item counts as one, and so do `charactersPerUnit` characters. */
export const valueSizeMax = 250_000
export const charactersPerUnit = 4
/** How deeply lists may nest. */
export const valueDepthMax = 32
/** For one row, or one summary. A step is an operation, or a unit of the size of a value that it reads or makes. */
export const rowStepsMax = 2_000_000
/** For a whole view. */
export const viewStepsMax = (fileCount: number): number => 10_000_000 + 1_000 * fileCount
/** Of all the cells of one response, in the units of `valueSizeMax`. */
export const resultSizeMax = 8_000_000
/** Of the rows that a Dataview query makes from tasks or with `FLATTEN`. */
export const queryRowsMax = 100_000
