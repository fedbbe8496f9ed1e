/**
 * Counts that stand in for times, because they do not depend on the machine. Each budget is a little above today's count.
 * A commit that raises one gives the reason. After making something cheaper, lower its budget.
 */
export const budgets = {
  // The start of the main process

  // The start of the window and of the phone

  // One key

  // Views after one edit
} as const
