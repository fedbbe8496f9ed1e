/** How much of one note is listed. The text stays whole, and search, renames and attachments see all of it. */

export const noteTasksMax = 50_000
/** Distinct ones. */
export const noteTagsMax = 10_000
/** Dataview's inline fields. */
export const noteFieldsMax = 50_000
/** Also how many links are held in memory at a time. */
export const noteLinksMax = 100_000

/** In UTF-16 units. A text that is no longer can pass only the limit of tags. */
export const uncutLengthMax = 4 * noteFieldsMax - 1
