/**
 * Counts that stand in for times, because they do not depend on the machine. Each budget is a little above today's count.
 * A commit that raises one gives the reason. After making something cheaper, lower its budget.
 */
export const budgets = {
  // The start of the main process
  /** Bytes of script that the desktop app's main process loads before it creates the window. */
  mainScriptBytesBeforeWindow: 264_000,
  /** The same until it has answered with the first rows and the last note. */
  mainScriptBytes: 2_330_000,
  /** The files that those bytes are in. */
  mainScriptFiles: 116,
  /** Files and folders of the data directory that a device reads or looks for until then, with 300 notes. */
  startFilesRead: 46,

  // The start of the window and of the phone

  // One key

  // Views after one edit
} as const
