/**
 * Counts that stand in for times, because they do not depend on the machine.
 *
 * Those of script bytes and files are set once for each release, a tenth above the previous release's counts, and no commit in between
 * raises them. The others are a little above today's counts, and a commit that raises one gives the reason.
 */
export const budgets = {
  // The start of the main process
  /** Bytes of script that the desktop app's main process loads before it creates the window. */
  mainScriptBytesBeforeWindow: 315_000,
  /** The same until it has answered with the first rows and the last note. */
  mainScriptBytes: 2_913_000,
  /** The files that those bytes are in. */
  mainScriptFiles: 151,
  /** Files and folders of the data directory that a device reads or looks for until then, with 300 notes. */
  startFilesRead: 57,

  // The start of the window and of the phone
  /** The scripts that the window requests until it has the list and an editor, in English. */
  windowScriptBytes: 2_097_000,
  /** The phone's worker with all that it imports before it runs. */
  phoneWorkerScriptBytes: 1_812_000,

  // The installers
  /** The desktop app's `app.asar`. 9 MB of it read pictures. */
  archiveBytes: 40_700_000,

  // One key
  /** Components rendered until the key is saved. Each key of fast typing costs this. */
  keyComponentsAtOnce: 0,
  /** Components rendered until the window rests again, with the list, the badge and the word count. */
  keyComponents: 29,
  /** Messages in both directions until the key is saved: the push, its response and its step. */
  keyMessagesAtOnce: 3,
  /** Messages in both directions until the window rests again. An event that the device batches by time counts once. */
  keyMessages: 11,

  // Views after one edit
  /** Notes whose properties, links and tasks are taken from the cache of derived data again. */
  notesReadAfterEdit: 1,
  /** Of 40 notes, summed over a base, a Dataview query and a tasks query. Only the base's 8 rows on screen count today. */
  notesEvaluatedAfterProseEdit: 10,
  /** The same if the edit changes a property: each of the three also goes through all notes once. */
  notesEvaluatedAfterPropertyEdit: 132,
} as const
