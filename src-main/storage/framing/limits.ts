import { entryBytesMax, mergedBodyBytesMax } from '../../../src-shared/notes/replicated/limits.ts'

/** A segment that has reached this size is closed and the next one begun. */
export const segmentBytesMax = 16 * 1024 * 1024
/** A start reads the whole log, so more segments than this are not kept for the spare snapshot alone. */
export const spareSegmentsMax = 2
/** Far above the largest command part, but small enough to hold in memory. */
export const recordBytesMax = 256 * entryBytesMax
/** A batch may be larger, but its buffer is then not reused. */
export const reusedBatchBytesMax = 4 * 1024 * 1024
/** After this many short writes of one batch the disk counts as full. */
export const logWriteTriesMax = 4
/** Delay from a durable batch to the unsynced write of the mark. More frequent writes would slow the log. */
export const markRideMs = 20
/** Quiet time after which the mark is made durable by fsyncs of its own. */
export const markIdleMs = 250
/** Under constant load the mark is synced after this many unsynced writes: every 2 seconds at full load. */
export const markRidesMax = 100
/** An aligned run of zeros of this size counts as a lost sector. Real sectors have 512 or 4096 bytes. */
export const tornSectorBytes = 64
/** Kept on the disk so that a torn tail can be quarantined when nothing else fits. */
export const reserveBytes = 64 * 1024
/** A smaller reserve would not free enough space for the writes at startup. */
export const reserveBytesMin = 4 * 1024
/** Copies of torn tails that are kept; the oldest goes first. */
export const quarantinedFilesMax = 8
/** Delay after startup until the spare snapshot is verified. */
export const spareCheckMs = 5_000
/** One record of a snapshot: a whole note with its history's chain. */
export const snapshotRecordBytesMax = 2 * mergedBodyBytesMax
/** UTF-8 bytes of a snapshot record's key. */
export const snapshotKeyBytesMax = 1024
/** Size of one snapshot write: small enough not to block the event loop. */
export const snapshotWriteBytes = 64 * 1024
