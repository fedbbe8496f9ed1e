/**
 * Size limits of notes and commands. They affect the results of the replicated state machine, so changing one needs a new format
 * version (command-codec.ts). Lengths are in UTF-16 units unless the name says bytes.
 */

/** Limit on the text that one command inserts or creates, in UTF-8 bytes. */
export const bodyBytesMax = 8 * 1024 * 1024
/** For messages to the user. */
export const bodyMaxLabel = `${bodyBytesMax / 2 ** 20} MiB`
/**
 * Limit on a note's text, in UTF-8 bytes. Far above `bodyBytesMax`, so that large offline edits from several devices can be
 * merged without refusing any of them.
 */
export const mergedBodyBytesMax = 4 * bodyBytesMax
export const mergedBodyMaxLabel = `${mergedBodyBytesMax / 2 ** 20} MiB`
export const titleLengthMax = 200
export const tagLengthMax = 100
/** Limit per command, and on the tags that a user can give one note. */
export const tagsMax = 100
/** The state machine's limit. Concurrent additions from several devices may exceed `tagsMax` together. */
export const mergedTagsMax = 1000
export const pathLengthMax = 1024
/** Nested notebooks are joined with `/`, like a path. */
export const notebookLengthMax = pathLengthMax
/** Applies to every field value, including those of unknown fields. */
export const fieldLengthMax = 4096
/** Size of the change set that a note keeps about its last imported file, so that the command fits in one entry. */
export const importChangesLengthMax = 8_000
/** Sections (kept, replaced) of one change set. */
export const sectionsMax = 100_000
/** Limits on `note.recent`: the number of changes, and their inserted plus removed text. */
export const recentChangesMax = 64
export const recentLengthMax = 65_536
/** Limits on a note's open conflict records: their number, and the total size of their changes. The oldest are dropped. */
export const conflictRecordsMax = 32
export const conflictRecordsLengthMax = 262_144
/** Limit on one conflict record's changes. For a longer edit, it holds only the revisions. */
export const conflictRecordLengthMax = 65_536
/** Renames that the state remembers. A device that was offline for more of them keeps the oldest names. */
export const renamesMax = 500
/** An entry of the log carries at most this much of a command, in bytes; longer commands travel in parts. */
export const entryBytesMax = 64 * 1024
/** A command at its longest, in bytes: 8 MiB of text, the structure of `sectionsMax` sections, and a conflict record. */
export const commandBytesMax = bodyBytesMax + 3 * 1024 * 1024
export const partsMax = commandBytesMax / entryBytesMax
/** Limits on a bundle: the bytes of its commands, and its parts. It has at least one part for each command. */
export const bundleBytesMax = 48 * 1024 * 1024
export const bundlePartsMax = 32_768
